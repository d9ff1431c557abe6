#include "web/run/query.h"

#include <algorithm>

#include "sim/text/ascii.h"
#include "web/run/captions.h"

namespace web {
namespace {

std::string plainly(std::string_view words) {
  constexpr std::pair<std::string_view, std::string_view> kSpellings[] = {
      {"_", ""},
      {"cancelled", "cancel"},
      {"canceled", "cancel"},
      {"timed out", "timeout"},
      {"retries", "retry"},
      {"retransmission", "sent again"},
      {"retransmit", "sent again"}};
  std::string text = sim::text::lowered(words);
  for (const auto& [other, plain] : kSpellings) {
    for (size_t at = 0; (at = text.find(other, at)) != std::string::npos;)
      text.replace(at, other.size(), plain);
  }
  return text;
}

/// 503 is not in 15030, 1.503s or 2,503.
bool has_term(std::string_view text, std::string_view term) {
  const bool is_number = std::ranges::all_of(term, sim::text::is_digit);
  // Places before the first wrap around, and so lie behind the last.
  const auto is_digit_at = [&](size_t at) {
    return at < text.size() && sim::text::is_digit(text[at]);
  };
  const auto goes_on = [&](size_t at, size_t beyond) {
    return is_digit_at(at) || (is_digit_at(beyond) && (text[at] == '.' || text[at] == ','));
  };
  for (size_t at = 0; (at = text.find(term, at)) != std::string_view::npos; ++at) {
    const size_t end = at + term.size();
    const bool has_unit = end < text.size() && text[end] >= 'a' && text[end] <= 'z';
    if (!is_number || !(has_unit || goes_on(at - 1, at - 2) || goes_on(end, end + 1))) return true;
  }
  return false;
}

}  // namespace

Query::Query(std::string_view text)
    : is_translated_(std::ranges::any_of(text, [](char c) { return (c & 0x80) != 0; })) {
  while (!text.empty()) {
    if (text.front() == ' ') {
      text.remove_prefix(1);
      continue;
    }
    Term term;
    term.is_unwanted = text.front() == '-' && text.size() > 1;
    if (term.is_unwanted) text.remove_prefix(1);
    const bool is_quoted = text.front() == '"';
    if (is_quoted) text.remove_prefix(1);
    const size_t end = std::min(text.find(is_quoted ? '"' : ' '), text.size());
    term.text = plainly(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (!term.text.empty()) terms_.push_back(std::move(term));
  }
}

bool Query::matches(std::string_view sentence) const {
  const std::string text = plainly(is_translated_ ? tr_parts(sentence) : sentence);
  return std::all_of(terms_.begin(), terms_.end(), [&](const Term& term) {
    return has_term(text, term.text) != term.is_unwanted;
  });
}

}  // namespace web
