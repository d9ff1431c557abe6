#include "engine/timeline/timeline.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/world/check.h"

namespace engine {

Timeline::Timeline(Run& run, const TimelineOptions& options) : run_(run), options_(options) {
  ENGINE_CHECK(run.steps() == 0 && options.spacing > 0);
  Branch first;
  first.end = run.end();
  first.spacing = options.spacing;
  branches_.push_back(std::move(first));
  base_ = Snapshot::take(run_.world().arena(), {});
  active().marks.push_back({0, run_.now(), run_.world().state().events(), base_});
}

void Timeline::schedule(std::vector<Input> inputs) {
  ENGINE_CHECK(position() == 0 && known_end() == 0);
  const auto timed = std::stable_partition(inputs.begin(), inputs.end(),
                                           [](const Input& input) { return input.step != 0; });
  active().awaiting.assign(std::make_move_iterator(timed), std::make_move_iterator(inputs.end()));
  inputs.erase(timed, inputs.end());
  active().inputs = std::move(inputs);
  std::stable_sort(active().inputs.begin(), active().inputs.end(),
                   [](const Input& a, const Input& b) { return a.step < b.step; });
  sort_awaiting(active());
}

void Timeline::sort_awaiting(Branch& branch) {
  std::stable_sort(
      branch.awaiting.begin(), branch.awaiting.end(),
      [](const Input& a, const Input& b) { return a.at == b.at ? a.step < b.step : a.at < b.at; });
}

bool Timeline::apply(const Input& input) {
  const bool found = run_.apply(input.text, input.at);
  Branch& branch = active();
  const bool known = std::any_of(branch.missed.begin(), branch.missed.end(),
                                 [&](const Input& m) { return m.step == input.step; });
  if (!found && !known) branch.missed.push_back(input);
  return found;
}

size_t Timeline::next_input() const {
  const std::vector<Input>& inputs = branches_[active_].inputs;
  const auto next =
      std::lower_bound(inputs.begin(), inputs.end(), position() + 1,
                       [](const Input& input, uint64_t step) { return input.step < step; });
  return static_cast<size_t>(next - inputs.begin());
}

bool Timeline::awaited_is_next() const {
  const Branch& branch = branches_[active_];
  if (position() != branch.known_end || branch.awaiting.empty()) return false;
  const Input& input = branch.awaiting.front();
  const Instant next = run_.next_instant();
  const bool has_its_step = input.step != 0 && input.step <= position() + 1 && input.at <= next;
  return input.at <= run_.until() && (has_its_step || input.at < next);
}

Instant Timeline::next_instant() const {
  const Branch& branch = branches_[active_];
  const size_t laid_down = next_input();
  if (laid_down < branch.inputs.size() && branch.inputs[laid_down].step == position() + 1) {
    return branch.inputs[laid_down].at;
  }
  if (awaited_is_next()) return branch.awaiting.front().at;
  const bool is_over = position() == branch.known_end && branch.end != RunEnd::kNotYet;
  return is_over ? kEndOfTime : run_.next_instant();
}

bool Timeline::forward() {
  Branch& branch = active();
  const uint64_t next = position() + 1;
  const auto laid_down = branch.inputs.begin() + static_cast<std::ptrdiff_t>(next_input());
  if (laid_down != branch.inputs.end() && laid_down->step == next) {
    apply(*laid_down);
  } else if (awaited_is_next()) {
    Input input = std::move(branch.awaiting.front());
    branch.awaiting.erase(branch.awaiting.begin());
    input.step = next;
    apply(input);
    branch.inputs.insert(laid_down, std::move(input));
  } else if (!run_.step()) {
    branch.end = run_.end();
    return false;
  }
  if (position() > branch.known_end) {
    branch.known_end = position();
    branch.end = branch.awaiting.empty() ? run_.end() : RunEnd::kNotYet;
    mark_if_due();
  }
  return true;
}

uint64_t Timeline::seek(uint64_t target) {
  Branch& branch = active();
  const auto after =
      std::upper_bound(branch.marks.begin(), branch.marks.end(), target,
                       [](uint64_t wanted, const Mark& mark) { return wanted < mark.position; });
  const Mark& nearest = *(after - 1);
  if (target < position() || nearest.position > position()) restore(nearest);
  while (position() < target && forward()) {
  }
  return position();
}

void Timeline::restore(const Mark& mark) {
  mark.snapshot.restore(run_.world().arena());
  base_ = mark.snapshot;
}

void Timeline::mark_if_due() {
  Branch& branch = active();
  Arena& arena = run_.world().arena();
  // Comparing a large world takes longer than running a few steps of it.
  const uint64_t spacing = std::max<uint64_t>(branch.spacing, arena.used_bytes() / kPageBytes / 16);
  if (position() - branch.marks.back().position < spacing) return;
  base_ = Snapshot::take(arena, base_);
  branch.marks.push_back({position(), run_.now(), run_.world().state().events(), base_});
  if (snapshot_bytes() > options_.budget_bytes) thin(branch);
}

void Timeline::thin(Branch& branch) {
  while (snapshot_bytes() > options_.budget_bytes && branch.marks.size() > 2) {
    branch.spacing *= 2;
    std::vector<Mark> kept;
    for (size_t i = 0; i < branch.marks.size(); i += 2) {
      kept.push_back(std::move(branch.marks[i]));
      if (i > 0) kept.back().snapshot.rebase(kept[kept.size() - 2].snapshot);
    }
    branch.marks = std::move(kept);
  }
}

bool Timeline::intervene(const std::string& text) {
  if (position() < known_end()) fork(text);
  Branch& branch = active();
  // Inputs that were laid down for later steps now come by their instants, like those of a fork.
  await_inputs_after(position(), branch.inputs, branch);
  const Input input{position() + 1, run_.now(), text};
  const bool found = apply(input);
  branch.inputs.push_back(input);
  branch.known_end = position();
  branch.end = branch.awaiting.empty() ? run_.end() : RunEnd::kNotYet;
  return found;
}

void Timeline::try_out(const std::string& text, const std::function<bool()>& goes_on,
                       const std::function<void()>& look) {
  const uint32_t branch = active_;
  const uint64_t from = position();
  const Instant until = run_.until();
  fork(text);
  run_.set_until(kEndOfTime);
  run_.apply(text, run_.now());
  while (goes_on() && run_.step()) {
  }
  look();
  run_.set_until(until);
  switch_to(branch, from);
  branches_.pop_back();
}

void Timeline::prolong(Instant until) {
  ENGINE_CHECK(until >= run_.until());
  run_.set_until(until);
  for (Branch& branch : branches_) {
    if (branch.end == RunEnd::kUntil) branch.end = RunEnd::kNotYet;
  }
}

// Moves the inputs of steps after `step` to those that `branch` awaits, which stay ordered.
void Timeline::await_inputs_after(uint64_t step, std::vector<Input>& inputs, Branch& branch) {
  const auto later = std::find_if(inputs.begin(), inputs.end(),
                                  [step](const Input& input) { return input.step > step; });
  branch.awaiting.insert(branch.awaiting.begin(), later, inputs.end());
  inputs.erase(later, inputs.end());
  sort_awaiting(branch);
}

std::vector<Input> Timeline::all_inputs() const {
  std::vector<Input> all = inputs();
  for (Input input : branches_[active_].awaiting) {
    input.step = 0;
    all.push_back(std::move(input));
  }
  return all;
}

void Timeline::seek_instant(Instant at) {
  const std::vector<Mark>& marks = active().marks;
  const auto after = std::upper_bound(marks.begin() + 1, marks.end(), at,
                                      [](Instant i, const Mark& mark) { return i < mark.at; });
  seek((after - 1)->position);
  while (position() < known_end() && next_instant() <= at) forward();
}

void Timeline::change_inputs(std::vector<Input> inputs, const std::string& cause) {
  const std::vector<Input> old = all_inputs();
  const auto is_in = [](const std::vector<Input>& all, const Input& input) {
    return std::find(all.begin(), all.end(), input) != all.end();
  };
  uint64_t shared = known_end();
  for (const Input& input : old) {
    if (input.step != 0 && !is_in(inputs, input)) shared = std::min(shared, input.step - 1);
  }
  for (const Input& input : inputs) {
    if (input.step != 0 || is_in(old, input)) continue;
    seek_instant(input.at);
    shared = std::min(shared, position());
  }
  if (shared < known_end()) {
    seek(shared);
    fork(cause);
  }
  Branch& branch = active();
  const auto later = std::stable_partition(
      inputs.begin(), inputs.end(),
      [shared](const Input& input) { return input.step != 0 && input.step <= shared; });
  branch.awaiting.assign(std::make_move_iterator(later), std::make_move_iterator(inputs.end()));
  sort_awaiting(branch);
  inputs.erase(later, inputs.end());
  branch.inputs = std::move(inputs);
  if (!branch.awaiting.empty()) {
    branch.end = RunEnd::kNotYet;
  } else if (position() == branch.known_end) {
    branch.end = run_.end();
  }
}

// The active branch keeps its future; a new one starts from here with the same past.
void Timeline::fork(const std::string& cause) {
  World& world = run_.world();
  const uint64_t here_now = position();
  Branch child;
  child.info = {static_cast<uint32_t>(branches_.size()), active_, here_now, here_now, cause};
  child.known_end = here_now;
  Branch& parent = active();
  child.spacing = parent.spacing;
  for (const Mark& mark : parent.marks) {
    if (mark.position <= here_now) child.marks.push_back(mark);
  }
  child.inputs = parent.inputs;
  child.awaiting = parent.awaiting;
  await_inputs_after(here_now, child.inputs, child);
  for (const Input& input : parent.missed) {
    if (input.step <= here_now) child.missed.push_back(input);
  }
  const WorldState& state = world.state();
  Logs shared{world.trace().fork(state.events()), world.output().fork(here_now, state.output_bytes),
              world.choice_log().fork(state.choices_taken)};
  parent.logs = take_logs();
  put_logs(std::move(shared));
  branches_.push_back(std::move(child));
  active_ = static_cast<uint32_t>(branches_.size()) - 1;
}

const TraceLog& Timeline::trace(uint32_t branch) const {
  const std::optional<Logs>& logs = branches_[branch].logs;
  return logs ? logs->trace : run_.world().trace();
}

const OutputLog& Timeline::output(uint32_t branch) const {
  const std::optional<Logs>& logs = branches_[branch].logs;
  return logs ? logs->output : run_.world().output();
}

Timeline::Logs Timeline::take_logs() {
  World& world = run_.world();
  return {std::move(world.trace()), std::move(world.output()), std::move(world.choice_log())};
}

void Timeline::put_logs(Logs logs) {
  World& world = run_.world();
  world.trace() = std::move(logs.trace);
  world.output() = std::move(logs.output);
  world.choice_log() = std::move(logs.choices);
}

void Timeline::switch_to(uint32_t branch, uint64_t target) {
  ENGINE_CHECK(branch < branches_.size());
  if (branch != active_) {
    active().logs = take_logs();
    active_ = branch;
    put_logs(*std::exchange(active().logs, std::nullopt));
    // The world is at a state of the other branch: only a snapshot of this one is common ground.
    restore(active().marks.front());
  }
  seek(target);
}

std::vector<Timeline::BranchInfo> Timeline::branches() const {
  std::vector<BranchInfo> infos;
  for (const Branch& branch : branches_) {
    infos.push_back(branch.info);
    infos.back().known_end = branch.known_end;
  }
  return infos;
}

std::vector<uint64_t> Timeline::snapshot_positions() const {
  std::vector<uint64_t> positions;
  for (const Mark& mark : branches_[active_].marks) positions.push_back(mark.position);
  return positions;
}

size_t Timeline::snapshot_bytes() const {
  size_t bytes = 0;
  for (const Mark& mark : branches_[active_].marks) bytes += mark.snapshot.own_bytes();
  return bytes;
}

}  // namespace engine
