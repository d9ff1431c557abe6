// sim/scenario/expression.h: the conditions of a story, and what stands in the holes of its texts.
//
// Concept: `not LOCKED and total < GOROUTINES`, `now - dies`. A value may be unknown, as a number
// that has not been printed yet is. What is computed from it is unknown, too: as a condition it
// does not hold, and a text that needs it is not said.
// Promises: any text gives a value or a mistake; overflow and division by zero give unknown.
// Does not: know what names stand for, or have fractions.

#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario.h"

namespace sim::scenario {

struct Value {
  enum class Kind : uint8_t { kUnknown, kTruth, kNumber, kDuration, kText };
  Kind kind = Kind::kUnknown;
  int64_t number = 0;  // nanoseconds of a duration; 1 for true
  std::string text = {};
  /// If not empty, the only texts that it can be: to compare it with another one is a mistake.
  std::vector<std::string> choices = {};

  /// A number or a duration if the word is one, or else text.
  static Value of_word(std::string_view word);
  static Value of_knob(const Knob& knob);
  /// All holds but what is unknown, false or the number 0.
  [[nodiscard]] bool holds() const;
};

/// The value of a name, or why there is no such name.
using Scope = std::function<Result<Value, std::string>(std::string_view name)>;

/// The value of an expression, or its first mistake.
[[nodiscard]] Result<Value, std::string> evaluate(std::string_view expression, const Scope& scope);

/// An empty condition holds.
[[nodiscard]] bool condition_holds(std::string_view condition, const Scope& scope);

struct Filled {
  std::string text;
  bool is_known = true;  // every hole's value
  std::string mistake;   // of the first hole that has one; such holes stay as they are
};
/// The text with the value of each `${EXPRESSION}` in its place. Durations are rounded for people.
[[nodiscard]] Filled fill_holes(const Saying& saying, const Scope& scope);

/// The first version of a text whose condition holds and whose values are known, filled in, in all
/// its languages. Empty if there is none.
[[nodiscard]] std::vector<Saying> choose_version(const std::vector<Saying>& versions,
                                                 const Scope& scope);

}  // namespace sim::scenario
