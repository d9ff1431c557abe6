#include "sim/scenario/outcome.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/scenario/readings.h"
#include "sim/text/ascii.h"

namespace sim::scenario::outcome {
namespace {

/// The line that an invariant misses, beside one that differs from it in the last word only.
std::string missing_line(const Scenario& scenario, const engine::Run& run) {
  std::string all;
  run.world().output().for_each_until(
      run.steps(), [&](const engine::OutputLog::Chunk& chunk, std::string_view text) {
        if (chunk.stream == engine::Stream::kStdout) all += text;
      });
  const std::vector<std::string_view> lines = text::split(all, '\n');
  for (const Invariant& invariant : scenario.invariants) {
    const auto* const prints = std::get_if<Prints>(&invariant);
    if (prints == nullptr) continue;
    const std::string wanted = with_knobs(prints->text, scenario.knobs);
    if (std::ranges::count(lines, wanted) > 0) continue;
    const size_t last_word = wanted.rfind(' ') + 1;
    for (const std::string_view line : lines) {
      if (last_word == 0 || line.rfind(' ') + 1 != last_word) continue;
      if (!line.starts_with(wanted.substr(0, last_word))) continue;
      return fmt::format("{}, not {}", line, wanted.substr(last_word));
    }
    return fmt::format("Never printed: {}", wanted);
  }
  return {};
}

}  // namespace
}  // namespace sim::scenario::outcome

namespace sim::scenario {

Outcome outcome_of(const Scenario& scenario, const engine::Run& run, std::string_view language) {
  const std::string_view verdict = verdict_word(scenario, run);
  if (verdict == "deadlock") return {true, {}, "Deadlock: all wait for ever"};
  if (verdict == "panic") {
    return {true, {}, "Crashed: " + engine::failures(run.world()).front().message};
  }
  if (verdict != "ok" && verdict != "wrong") return {false, {}, "Stopped before its end"};

  Readings readings(scenario);
  readings.catch_up(run);
  const Scope scope = [&](std::string_view name) -> Result<Value, std::string> {
    return readings.find(name, run).value_or(Value());
  };
  const NamedResult& result = scenario.result;
  Outcome out;
  out.has_failed =
      verdict == "wrong" || (!result.fails_if.empty() && condition_holds(result.fails_if, scope));
  if (const Result<Value, std::string> found = evaluate(result.value, scope)) {
    const Value& value = found.value();
    if (value.kind == Value::Kind::kNumber) out.number = value.number;
    if (value.kind == Value::Kind::kDuration) out.number = value.number / engine::kMillisecond.ns;
  }
  out.words = in_language(choose_version(result.say, scope), language);
  if (out.words.empty() && verdict == "wrong") out.words = outcome::missing_line(scenario, run);
  if (out.words.empty()) out.words = out.has_failed ? "It went wrong" : "Nothing went wrong";
  return out;
}

}  // namespace sim::scenario
