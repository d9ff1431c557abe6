#include "web/run/query.h"

#include <algorithm>

#include "sim/text/ascii.h"

namespace web {
Query::Query(std::string_view text) {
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
    term.text = sim::text::lowered(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    if (!term.text.empty()) terms_.push_back(std::move(term));
  }
}

bool Query::matches(std::string_view sentence) const {
  const std::string text = sim::text::lowered(sentence);
  return std::all_of(terms_.begin(), terms_.end(), [&](const Term& term) {
    return (text.find(term.text) != std::string::npos) != term.is_unwanted;
  });
}

}  // namespace web
