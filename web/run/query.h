// web/run/query.h: which events some words mean.
//
// All words must occur in the sentence that says what an event is, in any order and case; -word
// must not; "two words" in quotes belong together. Spellings of one thing find each other
// (DEADLINE_EXCEEDED and DeadlineExceeded, cancelled and CANCEL), a number is no part of a longer
// one, and words of the page's language are looked for in the sentence's translation.

#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace web {

class Query {
 public:
  Query() = default;
  explicit Query(std::string_view text);

  [[nodiscard]] bool empty() const { return terms_.empty(); }
  [[nodiscard]] bool matches(std::string_view sentence) const;

 private:
  struct Term {
    std::string text;
    bool is_unwanted = false;
  };
  std::vector<Term> terms_;
  bool is_translated_ = false;
};

}  // namespace web
