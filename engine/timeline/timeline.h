// engine/timeline/timeline.h: a run that can be stepped back.
//
// Concept: a Timeline drives a Run and remembers it: snapshots by step number, inputs, and (in the
// world's logs) events and output. Position p is the state after p steps. Seeking restores the
// nearest snapshot at or before p and runs forward; every replayed event is compared with the
// recorded one. Intervening in the past forks a branch: the old future stays, and one can switch
// back to it.
//
// Budget: snapshots are `spacing` steps apart; when they hold more than `budget_bytes` the spacing
// doubles and every second one goes. So memory is bounded, and a seek replays at most the spacing
// (in a large world a sixteenth of its pages, if that is more).

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/task/run.h"
#include "engine/world/snapshot.h"

namespace engine {

struct TimelineOptions {
  uint64_t spacing = 64;
  size_t budget_bytes = size_t{64} << 20;
};

/// An input with its place in the history: `step` is the number of the step that it takes; 0: that
/// is not known yet, and it comes when its instant does.
struct Input {
  uint64_t step = 0;
  Instant at;
  std::string text;
  bool operator==(const Input&) const = default;
};

class Timeline {
 public:
  /// `run` must not have taken a step yet, and is driven by nobody else.
  Timeline(Run& run, const TimelineOptions& options);

  /// The number of steps taken at the point in history that is shown now.
  [[nodiscard]] uint64_t position() const { return run_.steps(); }
  /// The furthest position known on this branch.
  [[nodiscard]] uint64_t known_end() const { return branches_[active_].known_end; }
  /// Whether the run ends at known_end(), and why.
  [[nodiscard]] RunEnd run_end() const { return branches_[active_].end; }

  /// The virtual time after the next step; kEndOfTime: none follows.
  [[nodiscard]] Instant next_instant() const;

  /// One step forward, through known history or beyond it. False at the run's end.
  bool forward();
  /// Goes to `position`, or to the run's end if that comes first. Returns where it is.
  uint64_t seek(uint64_t position);

  /// Applies an input here and now. At the end of known history it extends this branch; in the past
  /// it forks a new one, which keeps the later inputs of the old by their instants. False: no
  /// target.
  bool intervene(const std::string& text);
  /// Applies an input and runs on while `goes_on` says so, also past the time at which the run
  /// ends; then all is as it was before. `look` sees the world where that has led.
  void try_out(const std::string& text, const std::function<bool()>& goes_on,
               const std::function<void()>& look);
  /// Lets the run end at a later time, on all branches.
  void prolong(Instant until);
  /// Inputs to come, laid down before the run begins (from a saved run, or by their times).
  void schedule(std::vector<Input> inputs);
  /// Tells the active branch's history anew with `inputs` instead of all_inputs(): a branch forks
  /// after the last step that both share, and this is then the position. Later inputs keep their
  /// steps where the clock agrees, and come by their instants else. `cause` names the branch.
  void change_inputs(std::vector<Input> inputs, const std::string& cause);

  struct BranchInfo {
    uint32_t id = 0;
    uint32_t parent = 0;     // its own id for the first branch
    uint64_t forked_at = 0;  // the last position shared with the parent
    uint64_t known_end = 0;
    std::string cause;  // the input that forked it
  };
  [[nodiscard]] std::vector<BranchInfo> branches() const;
  [[nodiscard]] uint32_t active_branch() const { return active_; }
  /// What has been recorded on a branch, whether it is active or not.
  [[nodiscard]] const TraceLog& trace(uint32_t branch) const;
  [[nodiscard]] const OutputLog& output(uint32_t branch) const;
  /// Goes to `position` on another branch (or its end, if that comes first).
  void switch_to(uint32_t branch, uint64_t position);

  /// Inputs of the active branch in order, and those that found no target when they were applied.
  [[nodiscard]] const std::vector<Input>& inputs() const { return branches_[active_].inputs; }
  /// Those, and the ones whose time has not come yet, with step 0.
  [[nodiscard]] std::vector<Input> all_inputs() const;
  [[nodiscard]] const std::vector<Input>& missed() const { return branches_[active_].missed; }

  [[nodiscard]] std::vector<uint64_t> snapshot_positions() const;
  [[nodiscard]] size_t snapshot_bytes() const;
  [[nodiscard]] uint64_t spacing() const { return branches_[active_].spacing; }
  [[nodiscard]] const Run& run() const { return run_; }

 private:
  struct Mark {
    uint64_t position = 0;
    Instant at;
    uint64_t events = 0;
    Snapshot snapshot;
  };
  struct Logs {
    TraceLog trace;
    OutputLog output;
    ChoiceLog choices;
  };
  struct Branch {
    BranchInfo info;
    uint64_t known_end = 0;
    RunEnd end = RunEnd::kNotYet;
    uint64_t spacing = 0;
    std::vector<Mark> marks;    // by position, the first at 0
    std::vector<Input> inputs;  // by step; past known_end only if they were scheduled
    // By instant: to be stamped with a step when their time comes. A step is the one they had.
    std::vector<Input> awaiting;
    std::vector<Input> missed;
    // The world's logs, kept here while another branch is active.
    std::optional<Logs> logs;
  };

  [[nodiscard]] Branch& active() { return branches_[active_]; }
  bool apply(const Input& input);
  /// The place in the active branch's inputs of the first that is due after this position.
  [[nodiscard]] size_t next_input() const;
  /// Whether an input that comes by its instant takes the next step: the one that it had, or after
  /// all others of that instant.
  [[nodiscard]] bool awaited_is_next() const;
  /// Goes to the last known position at that instant.
  void seek_instant(Instant at);
  void mark_if_due();
  void thin(Branch& branch);
  void restore(const Mark& mark);
  void fork(const std::string& cause);
  static void await_inputs_after(uint64_t step, std::vector<Input>& inputs, Branch& branch);
  static void sort_awaiting(Branch& branch);
  Logs take_logs();
  void put_logs(Logs logs);

  Run& run_;
  TimelineOptions options_;
  std::vector<Branch> branches_;
  uint32_t active_ = 0;
  Snapshot base_;  // what the arena descends from
};

}  // namespace engine
