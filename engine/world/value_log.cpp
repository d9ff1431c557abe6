#include "engine/world/value_log.h"

#include <algorithm>
#include <cstddef>

#include "engine/world/world.h"

namespace engine {
namespace value_log {
namespace {

uint64_t key_of(uint64_t event, ValueLog::Role role) {
  return event * 2 + static_cast<uint64_t>(role);
}

bool continues_a_letter(char byte) {
  constexpr unsigned kHighBits = 0xC0;
  constexpr unsigned kContinuation = 0x80;
  return (static_cast<unsigned char>(byte) & kHighBits) == kContinuation;
}

}  // namespace
}  // namespace value_log

bool ValueLog::is_new(uint64_t event, Role role) const {
  return entries_.empty() || entries_.back().key < value_log::key_of(event, role);
}

void ValueLog::append(uint64_t event, Role role, std::string_view text) {
  if (bytes() > budget_bytes_) drop_half();
  if (text.empty()) text = "\"\"";
  size_t kept = std::min(text.size(), kTextBytesMax);
  while (kept > 0 && kept < text.size() && value_log::continues_a_letter(text[kept])) --kept;
  const size_t offset = text_.size();
  text_.append(text.substr(0, kept));
  if (kept < text.size()) text_ += "...";
  entries_.push_back({value_log::key_of(event, role), static_cast<uint32_t>(offset),
                      static_cast<uint32_t>(text_.size() - offset)});
}

void ValueLog::drop_half() {
  entries_.erase(entries_.begin(), entries_.begin() + static_cast<ptrdiff_t>(entries_.size() / 2));
  const uint32_t cut = entries_.front().offset;
  text_.erase(0, cut);
  for (Entry& entry : entries_) entry.offset -= cut;
}

size_t ValueLog::count_before(uint64_t key) const {
  return static_cast<size_t>(std::ranges::lower_bound(entries_, key, {}, &Entry::key) -
                             entries_.begin());
}

EventValues ValueLog::of(uint64_t event) const {
  const uint64_t taken = value_log::key_of(event, Role::kTaken);
  const uint64_t given = value_log::key_of(event, Role::kGiven);
  EventValues values;
  for (size_t i = count_before(taken); i < entries_.size() && entries_[i].key <= given; ++i) {
    const Entry& entry = entries_[i];
    (entry.key == taken ? values.taken : values.given) =
        std::string_view(text_).substr(entry.offset, entry.bytes);
  }
  return values;
}

ValueLog ValueLog::fork(uint64_t event) const {
  ValueLog copy(budget_bytes_);
  const size_t shared = count_before(value_log::key_of(event, Role::kTaken));
  copy.entries_.assign(entries_.begin(), entries_.begin() + static_cast<ptrdiff_t>(shared));
  copy.text_ = text_.substr(0, shared < entries_.size() ? entries_[shared].offset : text_.size());
  return copy;
}

void log_value(ValueLog::Role role, const void* value,
               void (*describe)(std::string&, const void*)) {
  ValueLog& log = *t_here.values;
  const uint64_t event = here().events() - 1;
  if (here().muted || !log.is_new(event, role)) return;
  const OutsideScope outside;
  std::string text;
  describe(text, value);
  log.append(event, role, text);
}

}  // namespace engine
