// sim/scenario/story.h: where the steps of a scenario's story belong in a history, and what they
// say there.
//
// Promises: a step speaks of the run as it is at the step's place. The story ends at the first
// input that disturbs it: its author has not seen what follows. Does not: show them, or run
// anything but in locate_story().

#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/task/run.h"
#include "engine/view/view.h"
#include "sim/scenario/readings.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/session.h"

namespace sim::scenario {

/// What has become of a question.
struct Solution {
  size_t asked_at = 0;  // index of the place that asked
  size_t right = 0;     // index of the answer that has come true
  /// What happened, if the story has more to say of it than that answer does.
  std::vector<Saying> truth;
};

/// Where a story step belongs in a history. Its texts are chosen and filled in.
struct StoryPlace {
  size_t story_step = 0;  // index in Scenario::story
  uint64_t position = 0;  // the state in which it appears
  engine::Instant at;
  std::vector<Saying> say;
  std::vector<Saying> ask;
  std::vector<std::vector<Saying>> answers;
  std::optional<Solution> solution;  // of an earlier question
  /// Those whose condition holds and that would change something.
  std::vector<Experiment> experiments;
};

/// Whether a story may be untrue after this input. To choose who runs next is only another
/// schedule, and a story has to be true of each.
[[nodiscard]] bool disturbs_story(std::string_view input);

/// Notes when each step of a story first applies, while the run moves on. A step is looked for from
/// where the one before it was found; one that never comes is passed over when a later one applies.
class StoryFollower {
 public:
  /// `scenario` must outlive it. Policy and seed are unknown to the story.
  explicit StoryFollower(const Scenario& scenario);
  /// `spec` must outlive it.
  explicit StoryFollower(const RunSpec& spec);

  /// REQUIRES: called before the first step and after each one; `names` knows the goroutines;
  /// `inputs` are those of this history.
  void look(const engine::Run& run, const engine::EventNames& names,
            std::span<const engine::Input> inputs = {});
  /// The position it has looked at last.
  [[nodiscard]] uint64_t steps() const { return steps_; }
  [[nodiscard]] const std::vector<StoryPlace>& places() const { return places_; }
  [[nodiscard]] bool is_complete() const { return next_ == scenario_->story.size(); }
  /// What a branch that forks at `place` knows of it.
  [[nodiscard]] StoryFollower until(const engine::TraceLog::Place& place) const;

 private:
  struct Facts;
  void note(const engine::Event& event, const engine::EventNames& names, Facts& facts) const;
  void choose_what_to_read();
  /// Gives the step its place here if it applies and has something to say.
  bool tell(size_t index, const engine::Run& run, Facts& facts);
  [[nodiscard]] std::optional<Value> find(std::string_view name, const Facts& facts) const;
  [[nodiscard]] std::optional<Solution> solve(const Scope& scope) const;
  [[nodiscard]] bool changes_something(const Experiment& experiment) const;

  const Scenario* scenario_;
  const RunSpec* spec_ = nullptr;
  Readings readings_;
  std::vector<StoryPlace> places_;
  size_t next_ = 0;
  uint64_t steps_ = 0;
  engine::TraceLog::Place read_to_;
  std::string line_;      // of output, that has not ended yet
  int64_t revision_ = 0;  // of the cluster's store
  bool reads_cluster_ = false;
  bool reads_tasks_ = false;
  bool reads_output_ = false;
};

/// Runs the spec, without its inputs, once on the side and follows its story, for no more than
/// `max_steps` steps.
std::vector<StoryPlace> locate_story(const RunSpec& spec, uint64_t max_steps = 200'000);

}  // namespace sim::scenario
