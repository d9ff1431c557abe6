// sim/scenario/outcome.h: how a run came out, in a number and a few plain words.
//
// Concept: a scenario's `result` says what counts. Without one, the verdict is put into words.
// Does not: need the story or the trace, so a run may have gone by at full speed.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/task/run.h"
#include "sim/scenario/scenario.h"

namespace sim::scenario {

struct Outcome {
  /// A program failed, an invariant does not hold, or the result's `fails_if` does. A run that met
  /// a limit has not failed.
  bool has_failed = false;
  /// The result's value, if it is known; a duration in milliseconds.
  std::optional<int64_t> number;
  /// `Counter: 7, not 10`. Words that are not the scenario's own are English.
  std::string words;
};

/// REQUIRES: the run has ended; `scenario` has the knobs that it was started with.
[[nodiscard]] Outcome outcome_of(const Scenario& scenario, const engine::Run& run,
                                 std::string_view language = "en");

}  // namespace sim::scenario
