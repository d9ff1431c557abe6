// engine/sync/values.h: the values in channels and variables as text, for views and the value log.
//
// A type has a text if append_operand() takes it. Where no values are kept, noting one costs a test
// of a pointer; for a type without text it costs nothing.

#pragma once

#include <string>

#include "engine/task/print.h"
#include "engine/world/here.h"
#include "engine/world/value_log.h"

namespace engine::detail {

template <class T>
concept HasText = requires(std::string& out, const T& value) { append_operand(out, value); };

/// Appends the operand, or a word for what has no text.
template <class T>
void append_value(std::string& out, const T& value) {
  if constexpr (HasText<T>) {
    append_operand(out, value);
  } else {
    out += "value";
  }
}

template <class T>
void note_value([[maybe_unused]] ValueLog::Role role, [[maybe_unused]] const T& value) {
  if constexpr (HasText<T>) {
    if (t_here.values == nullptr) [[likely]]
      return;
    log_value(role, &value, [](std::string& out, const void* erased) {
      append_operand(out, *static_cast<const T*>(erased));
    });
  }
}

/// The event that was emitted last has read, received or replaced `value`.
template <class T>
void note_taken(const T& value) {
  note_value(ValueLog::Role::kTaken, value);
}

/// It has written or sent `value`.
template <class T>
void note_given(const T& value) {
  note_value(ValueLog::Role::kGiven, value);
}

}  // namespace engine::detail
