// engine/world/value_log.h: the values that events were about, as text, for people to look at.
//
// An event says that a goroutine read a variable or sent on a channel; this log says what. It lies
// outside the arena and is no part of the hash, so keeping it changes no history. It goes by the
// numbers of events: what is run again is known already, and is not written again.
// Not kept: values of types without text, the rest of a long text, the oldest beyond the budget.

#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace engine {

/// What an event says of values. Either is empty where there is none, or none is known.
struct EventValues {
  std::string_view taken;  // read, received, or replaced by an atomic operation
  std::string_view given;  // written, sent, a new variable's first; at its end a goroutine's name
};

class ValueLog {
 public:
  /// An event's values are noted in this order.
  enum class Role : uint8_t { kTaken, kGiven };
  static constexpr size_t kTextBytesMax = 48;

  /// Keeps at most about `budget_bytes`; the oldest half is dropped when it is exceeded. 0: off.
  explicit ValueLog(size_t budget_bytes = 0) : budget_bytes_(budget_bytes) {}

  [[nodiscard]] bool on() const { return budget_bytes_ != 0; }
  /// Whether that value comes after all that were noted.
  [[nodiscard]] bool is_new(uint64_t event, Role role) const;
  /// REQUIRES: is_new(); outside any scope.
  void append(uint64_t event, Role role, std::string_view text);

  /// The texts are valid until the world moves.
  [[nodiscard]] EventValues of(uint64_t event) const;
  /// The past of a branch that shares the events before number `event`.
  [[nodiscard]] ValueLog fork(uint64_t event) const;
  [[nodiscard]] size_t bytes() const { return text_.size() + entries_.size() * sizeof(Entry); }

 private:
  struct Entry {
    uint64_t key = 0;  // event and role
    uint32_t offset = 0;
    uint32_t bytes = 0;
  };
  [[nodiscard]] size_t count_before(uint64_t key) const;
  void drop_half();

  size_t budget_bytes_;
  std::vector<Entry> entries_;  // by key
  std::string text_;
};

/// Notes a value of the event that was emitted last. `describe(text, value)` runs outside the
/// world's scope, and only if the value is new. REQUIRES: an open scope whose world keeps values.
void log_value(ValueLog::Role role, const void* value, void (*describe)(std::string&, const void*));

}  // namespace engine
