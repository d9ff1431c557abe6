// sim/scenario/readings.h: the values that a scenario names, read off a run.
//
// Promises: only reads; output is read once, as long as it is asked after each step.
// Does not: know what the run's log has dropped of its output, or the names of a story's steps.

#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/task/run.h"
#include "sim/k8s/view/cluster_view.h"
#include "sim/scenario/expression.h"

namespace sim::scenario {

/// What `verdict` can be.
inline constexpr std::string_view kVerdictWords[] = {"running",  "ok",    "wrong",
                                                     "deadlock", "panic", "limit"};
/// One of them: `wrong` if a line that an invariant wants was not printed.
[[nodiscard]] std::string_view verdict_word(const Scenario& scenario, const engine::Run& run);

/// The word at the `{}` of `pattern`, if `line` contains the pattern; empty if it has no `{}`. A
/// `*` stands for any text, a space for one or more. A word ends before a space, a comma or the
/// sign that follows the `{}`.
[[nodiscard]] std::optional<std::string_view> word_in_line(std::string_view pattern,
                                                           std::string_view line);

class Readings {
 public:
  /// `scenario` must outlive it.
  explicit Readings(const Scenario& scenario);

  /// Reads what was printed since the last call. REQUIRES: the run has only moved forward.
  void catch_up(const engine::Run& run);
  /// A knob, one of the scenario's values, `now` or `verdict`; nothing if it is none of them.
  [[nodiscard]] std::optional<Value> find(std::string_view name, const engine::Run& run) const;
  /// The cluster as it is now; it costs nothing until it is asked for.
  [[nodiscard]] const k8s::view::ClusterView& cluster(const engine::Run& run) const;

 private:
  void read_line();

  const Scenario* scenario_;
  std::vector<Value> printed_;  // for each of the scenario's values
  std::string line_;            // that has not ended yet
  uint64_t steps_ = 0;
  mutable std::unique_ptr<k8s::view::ClusterView> cluster_;
};

}  // namespace sim::scenario
