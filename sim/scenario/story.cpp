#include "sim/scenario/story.h"

#include <algorithm>
#include <utility>

#include "engine/task/wait.h"

namespace sim::scenario {

using engine::EventKind;

namespace {

/// Who wrote the variable first between the read and the write of the goroutine that has just
/// written it; 0 if nobody did, or if that read lies very far back.
uint32_t overwritten_by(const engine::Event& write, const engine::World& world) {
  constexpr uint64_t kEventsBackMax = 8192;
  const uint64_t end = world.state().events();
  bool has_read = false;
  uint32_t between = 0;
  uint32_t victim = 0;
  world.trace().for_each(end - std::min(end, kEventsBackMax), end, [&](const auto& placed) {
    const engine::Event& event = placed.event;
    const bool writes = event.kind == EventKind::kWrite;
    if (event.subject != write.subject || (!writes && event.kind != EventKind::kRead)) return true;
    if (event.aux == write.aux) {
      if (writes) victim = between;
      has_read = !writes;
      between = 0;
    } else if (writes && has_read && between == 0) {
      between = event.aux;
    }
    return true;
  });
  return victim;
}

}  // namespace

bool disturbs_story(std::string_view input) {
  return !input.starts_with("run-next ");
}

// What happened in one step, in the terms that triggers speak of.
struct StoryFollower::Facts {
  const engine::Run& run;
  const engine::EventNames& names;
  uint64_t position = 0;
  engine::Instant now = {};
  bool at_end = false;
  bool deadlock = false;
  bool panic = false;
  bool cluster_changed = false;
  bool lost_packet = false;
  std::string printed = {};  // lines of output that this step completed or added to
  struct TaskEvent {
    std::string name;
    GoroutineEvent event;
    std::string wait_reason;
  };
  std::vector<TaskEvent> tasks = {};
  std::vector<std::string> dead_nodes = {};
  std::vector<engine::Event> writes = {};
  // Whom the trigger that was asked last is about.
  std::string who = {};
  std::string other = {};

  bool operator()(const OnStart&) const { return position == 0; }
  bool operator()(const OnEnd&) const { return at_end; }
  bool operator()(const OnDeadlock&) const { return deadlock; }
  bool operator()(const OnPanic&) const { return panic; }
  bool operator()(const AtStep& at) const { return position >= at.step; }
  bool operator()(const AtInstant& at) const { return now.ns >= at.at_ns; }
  bool operator()(const OnPrint& print) const {
    return printed.find(print.text) != std::string::npos;
  }
  bool operator()(const OnGoroutine& on) {
    for (const TaskEvent& task : tasks) {
      if (task.event != on.event || !name_matches(on.name, task.name)) continue;
      if (on.wait_reason.empty() || on.wait_reason == task.wait_reason) who = task.name;
    }
    return !who.empty();
  }
  bool operator()(const OnClusterChange&) const { return cluster_changed; }
  bool operator()(const OnLostPacket&) const { return lost_packet; }
  bool operator()(const OnLostUpdate& on) {
    for (const engine::Event& write : writes) {
      if (!name_matches(on.variable, names.object(write.subject))) continue;
      const uint32_t victim = overwritten_by(write, run.world());
      if (victim == 0) continue;
      who = names.task(write.aux);
      other = names.task(victim);
    }
    return !who.empty();
  }
  bool operator()(const OnNodeDeath& death) const {
    return std::any_of(dead_nodes.begin(), dead_nodes.end(),
                       [&](const std::string& node) { return name_matches(death.node, node); });
  }
};

StoryFollower::StoryFollower(const Scenario& scenario) : scenario_(&scenario), readings_(scenario) {
  choose_what_to_read();
}

StoryFollower::StoryFollower(const RunSpec& spec) : StoryFollower(spec.scenario) {
  spec_ = &spec;
}

// Only what a step still to come asks for is gathered: this runs after every step.
void StoryFollower::choose_what_to_read() {
  reads_tasks_ = reads_output_ = reads_cluster_ = false;
  for (size_t i = next_; i < scenario_->story.size(); ++i) {
    const Trigger& when = scenario_->story[i].when;
    reads_tasks_ = reads_tasks_ || std::holds_alternative<OnGoroutine>(when);
    reads_output_ = reads_output_ || std::holds_alternative<OnPrint>(when);
    reads_cluster_ = reads_cluster_ || std::holds_alternative<OnClusterChange>(when);
  }
}

void StoryFollower::look(const engine::Run& run, const engine::EventNames& names,
                         std::span<const engine::Input> inputs) {
  steps_ = run.steps();
  for (const engine::Input& input : inputs) {
    if (input.step == 0 || input.step > steps_) continue;
    if (disturbs_story(input.text)) next_ = scenario_->story.size();
  }
  if (is_complete()) return;
  const engine::World& world = run.world();
  readings_.catch_up(run);
  Facts facts{run, names};
  facts.position = run.steps();
  facts.now = run.now();
  facts.at_end = run.end() != engine::RunEnd::kNotYet;
  world.trace().read_on(
      read_to_, [&](const engine::TraceLog::Placed& placed) { note(placed.event, names, facts); });
  if (reads_cluster_) {
    const int64_t revision = readings_.cluster(run).revision();
    facts.cluster_changed = std::exchange(revision_, revision) != revision;
  }
  if (reads_output_) {
    world.output().for_each_of(facts.position, [&](const engine::OutputLog::Chunk&,
                                                   std::string_view text) { line_ += text; });
    facts.printed = line_;
    const size_t last_line = line_.rfind('\n');
    if (last_line != std::string::npos) line_.erase(0, last_line + 1);
  }
  const std::vector<StoryStep>& story = scenario_->story;
  // One position has one step, and the last one belongs to the story's end.
  for (size_t i = next_; facts.at_end && i < story.size(); ++i) {
    const bool ends = std::holds_alternative<OnEnd>(story[i].when) ||
                      std::holds_alternative<OnDeadlock>(story[i].when) ||
                      std::holds_alternative<OnPanic>(story[i].when);
    if (ends && tell(i, run, facts)) return;
  }
  for (size_t i = next_; i < story.size(); ++i) {
    if (tell(i, run, facts)) return;
  }
}

bool StoryFollower::tell(size_t index, const engine::Run& run, Facts& facts) {
  const StoryStep& step = scenario_->story[index];
  facts.who.clear();
  facts.other.clear();
  if (!std::visit(facts, step.when)) return false;
  const Scope scope = [&](std::string_view name) -> Result<Value, std::string> {
    std::optional<Value> value = readings_.find(name == step.name ? "now" : name, run);
    if (!value) value = find(name, facts);
    if (!value) return std::string("there is no such value");
    return *std::move(value);
  };
  if (!condition_holds(step.condition, scope)) return false;
  StoryPlace place;
  place.say = choose_version(step.say, scope);
  if (place.say.empty()) return false;
  place.story_step = index;
  place.position = facts.position;
  place.at = facts.now;
  place.solution = solve(scope);
  place.ask = choose_version(step.ask, scope);
  for (std::vector<Saying> answer : step.answers) {
    // What has come true already is no question any more.
    const std::string condition = std::exchange(answer[0].condition, {});
    if (!condition.empty() && condition_holds(condition, scope)) place.ask.clear();
    if (place.answers.emplace_back(choose_version(answer, scope)).empty()) place.ask.clear();
  }
  if (place.ask.empty()) place.answers.clear();
  for (Experiment experiment : step.experiments) {
    if (!changes_something(experiment) || !condition_holds(experiment.condition, scope)) continue;
    experiment.say = choose_version(experiment.say, scope);
    if (!experiment.say.empty()) place.experiments.push_back(std::move(experiment));
  }
  places_.push_back(std::move(place));
  next_ = index + 1;
  choose_what_to_read();
  return true;
}

std::optional<Value> StoryFollower::find(std::string_view name, const Facts& facts) const {
  if (name == "who" || name == "other") {
    const std::string& task = name == "who" ? facts.who : facts.other;
    return task.empty() ? Value() : Value{Value::Kind::kText, 0, task};
  }
  if (name == "policy" || name == "seed") {
    if (spec_ == nullptr) return Value();
    if (name == "policy") return Value::of_word(engine::policy_name(spec_->policy));
    return Value::of_word(std::to_string(spec_->seed));
  }
  for (const StoryPlace& place : places_) {
    if (scenario_->story[place.story_step].name != name) continue;
    return Value{Value::Kind::kDuration, place.at.ns};
  }
  if (std::ranges::count(scenario_->story, name, &StoryStep::name) > 0) return Value();
  return std::nullopt;
}

// Only the last question is open, until one of its answers has come true.
std::optional<Solution> StoryFollower::solve(const Scope& scope) const {
  size_t after = places_.size();
  while (after > 0 && places_[after - 1].answers.empty() && !places_[after - 1].solution) --after;
  if (after == 0) return std::nullopt;
  const StoryPlace& asked = places_[after - 1];
  const StoryStep& step = scenario_->story[asked.story_step];
  for (size_t i = 0; i < asked.answers.size(); ++i) {
    const std::string& condition = step.answers[i][0].condition;
    if (condition.empty() || !condition_holds(condition, scope)) continue;
    return Solution{after - 1, i, choose_version(step.truth, scope)};
  }
  return std::nullopt;
}

bool StoryFollower::changes_something(const Experiment& experiment) const {
  for (const Knob& knob : scenario_->knobs) {
    for (const auto& [name, value] : experiment.knobs) {
      if (name == knob.name && value != knob_text(knob.value)) return true;
    }
  }
  return spec_ == nullptr || experiment.seeds > 0 ||
         experiment.policy.value_or(spec_->policy) != spec_->policy ||
         experiment.seed.value_or(spec_->seed) != spec_->seed;
}

void StoryFollower::note(const engine::Event& event, const engine::EventNames& names,
                         Facts& facts) const {
  const auto add = [&](GoroutineEvent kind, std::string_view reason) {
    if (reads_tasks_) facts.tasks.push_back({names.task(event.subject), kind, std::string(reason)});
  };
  switch (event.kind) {
    case EventKind::kSpawn:
      add(GoroutineEvent::starts, {});
      break;
    case EventKind::kPark:
      add(GoroutineEvent::blocks,
          engine::wait_reason_text(static_cast<engine::WaitReason>(event.aux)));
      break;
    case EventKind::kSleep:
      add(GoroutineEvent::blocks, engine::wait_reason_text(engine::WaitReason::kSleep));
      break;
    case EventKind::kTaskEnd:
      add(GoroutineEvent::ends, {});
      break;
    case EventKind::kQuiescence:
      facts.deadlock = true;
      break;
    case EventKind::kPanic:
      facts.panic = true;
      break;
    case EventKind::kWrite:
      facts.writes.push_back(event);
      break;
    case EventKind::kPacketDrop:
      facts.lost_packet = true;
      break;
    case EventKind::kNodeCrash: {
      // Machines are numbered from 1 in the order of the file.
      const std::vector<Node>& nodes = scenario_->topology.nodes;
      if (event.subject <= nodes.size()) facts.dead_nodes.push_back(nodes[event.subject - 1].name);
      break;
    }
    default:
      break;
  }
}

StoryFollower StoryFollower::until(const engine::TraceLog::Place& place) const {
  StoryFollower past(*scenario_);
  past.spec_ = spec_;
  for (const StoryPlace& known : places_) {
    if (known.position > place.step) break;
    past.places_.push_back(known);
    past.next_ = known.story_step + 1;
  }
  past.steps_ = place.step;
  past.read_to_ = place;
  past.choose_what_to_read();
  return past;
}

std::vector<StoryPlace> locate_story(const RunSpec& spec, uint64_t max_steps) {
  engine::WorldOptions world;
  world.trace_budget_bytes = size_t{4} << 20;
  const auto run = start(spec, world);
  engine::EventNames names;
  names.learn(run->world());
  StoryFollower follower(spec);
  do {
    names.learn_new(run->world());
    follower.look(*run, names);
  } while (!follower.is_complete() && run->steps() < max_steps && run->step());
  return follower.places();
}

}  // namespace sim::scenario
