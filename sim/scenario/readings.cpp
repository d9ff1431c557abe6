#include "sim/scenario/readings.h"

#include <algorithm>

#include "engine/task/report.h"
#include "engine/view/view.h"
#include "sim/scenario/session.h"
#include "sim/text/ascii.h"

namespace sim::scenario::readings {
namespace {

constexpr size_t kLineBytesMax = 1024;  // what is read of a line

/// Takes `part`, which has no star, off the front of `line`.
bool take_part(std::string_view part, std::string_view& line, std::string_view& word) {
  std::string_view rest = line;
  while (!part.empty()) {
    size_t size = rest.starts_with(part[0]) ? 1 : 0;
    if (part.starts_with("{}")) {
      part.remove_prefix(1);
      word = rest.substr(0, rest.find_first_of(" ," + std::string(part.substr(1, 1))));
      size = word.size();
    } else if (part[0] == ' ') {
      size = std::min(rest.find_first_not_of(' '), rest.size());
    }
    if (size == 0) return false;
    part.remove_prefix(1);
    rest.remove_prefix(size);
  }
  line = rest;
  return true;
}

Value read_world(const Reading& reading, const engine::World& world) {
  const engine::WorldView view = engine::look(world);
  if (reading.kind == Reading::Kind::kVariable) {
    for (const engine::SharedView& variable : view.variables) {
      if (name_matches(reading.pattern, variable.name)) return Value::of_word(variable.value);
    }
    return {};
  }
  Value count{Value::Kind::kNumber};
  for (const engine::GoroutineView& task : view.goroutines) {
    const bool is_so = reading.state.empty() || reading.state == task.status;
    if (is_so && name_matches(reading.pattern, task.name)) ++count.number;
  }
  return count;
}

Value count_pods(const Reading& reading, const k8s::view::ClusterView& cluster) {
  static_assert(std::size(kPodStates) == k8s::view::kPodLooks);
  const bool names_node = reading.pattern.find(" on ") != std::string::npos;
  Value count{Value::Kind::kNumber};
  for (const auto& [key, pod] : cluster.pods()) {
    const std::string_view state = kPodStates[static_cast<size_t>(pod.look)];
    if (!reading.state.empty() && reading.state != state) continue;
    const std::string name = names_node ? pod.name + " on " + pod.node : pod.name;
    if (name_matches(reading.pattern, name)) ++count.number;
  }
  return count;
}

}  // namespace
}  // namespace sim::scenario::readings

namespace sim::scenario {

std::string_view verdict_word(const Scenario& scenario, const engine::Run& run) {
  const std::vector<engine::ProcessFailure> failed = engine::failures(run.world());
  if (!failed.empty()) return failed[0].message == engine::kDeadlockMessage ? "deadlock" : "panic";
  if (run.end() == engine::RunEnd::kNotYet) return "running";
  const Verdict verdict = judge(scenario, run);
  if (verdict.kind == VerdictKind::kInvariantFailed) return "wrong";
  return verdict.kind == VerdictKind::kHeld && verdict.not_judged.empty() ? "ok" : "limit";
}

std::optional<std::string_view> word_in_line(std::string_view pattern, std::string_view line) {
  std::string_view word;
  for (const std::string_view part : text::split(pattern, '*')) {
    while (!readings::take_part(part, line, word)) {
      if (line.empty()) return std::nullopt;
      line.remove_prefix(1);
    }
  }
  return word;
}

Readings::Readings(const Scenario& scenario) : scenario_(&scenario) {
  for (const NamedValue& value : scenario.values) {
    const bool counts = value.reading.kind == Reading::Kind::kCount;
    printed_.push_back({counts ? Value::Kind::kNumber : Value::Kind::kUnknown});
  }
}

void Readings::catch_up(const engine::Run& run) {
  if (printed_.empty()) return;
  const auto read = [this](const engine::OutputLog::Chunk& chunk, std::string_view text) {
    if (chunk.step <= steps_ || !engine::is_terminal(chunk.stream)) return;
    for (const char letter : text) {
      if (letter == '\n') {
        read_line();
      } else if (line_.size() < readings::kLineBytesMax) {
        line_ += letter;
      }
    }
  };
  if (run.steps() == steps_ + 1) {
    run.world().output().for_each_of(run.steps(), read);
  } else {
    run.world().output().for_each_until(run.steps(), read);
  }
  steps_ = run.steps();
}

void Readings::read_line() {
  using Sort = Reading::Kind;
  for (size_t i = 0; i < printed_.size(); ++i) {
    const Reading& reading = scenario_->values[i].reading;
    Value& value = printed_[i];
    const bool is_known = value.kind != Value::Kind::kUnknown;
    if (!reading.is_of_output() || (reading.kind == Sort::kFirst && is_known)) continue;
    const auto word = word_in_line(reading.pattern, line_);
    if (!word) continue;
    Value found = Value::of_word(*word);
    if (reading.kind == Sort::kCount) {
      ++value.number;
    } else if (reading.kind != Sort::kMost || !is_known || found.number > value.number) {
      value = std::move(found);
    }
  }
  line_.clear();
}

const k8s::view::ClusterView& Readings::cluster(const engine::Run& run) const {
  if (cluster_ == nullptr) cluster_ = std::make_unique<k8s::view::ClusterView>();
  cluster_->catch_up(run.world());
  return *cluster_;
}

std::optional<Value> Readings::find(std::string_view name, const engine::Run& run) const {
  for (const Knob& knob : scenario_->knobs) {
    if (knob.name == name) return Value::of_knob(knob);
  }
  for (size_t i = 0; i < printed_.size(); ++i) {
    const auto& [known, reading] = scenario_->values[i];
    if (known != name) continue;
    if (reading.kind == Reading::Kind::kPods) return readings::count_pods(reading, cluster(run));
    return reading.is_of_output() ? printed_[i] : readings::read_world(reading, run.world());
  }
  if (name == "now") return Value{Value::Kind::kDuration, run.now().ns};
  if (name == "verdict") return Value::of_word(verdict_word(*scenario_, run));
  return std::nullopt;
}

}  // namespace sim::scenario
