#include "sim/cli/inputs.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/net/inputs.h"

namespace sim::cli {

void input_option(Options& options, std::vector<std::string>& texts) {
  options.values("--input", texts,
                 R"(Do something at an instant: "30s crash node-1", "1m run cp kubectl get pods")");
  std::string table = "Inputs:";
  for (const net::InputVerb& verb : net::input_verbs()) {
    if (verb.help.empty()) continue;
    table += fmt::format("\n  {:37} {}", fmt::format("{} {}", verb.name, verb.words), verb.help);
  }
  options.footer(table);
}

Timed read_inputs(std::string_view verb, const std::vector<std::string>& texts,
                  const scenario::Scenario& scenario) {
  Timed out;
  for (const std::string& text : texts) {
    const size_t space = text.find(' ');
    const int64_t at = read_duration_ns("--input", text.substr(0, space));
    const std::string input = space == std::string::npos ? std::string() : text.substr(space + 1);
    std::string expected;
    if (!scenario::understands_input(input, expected)) {
      throw UsageError(fmt::format("{}: --input: expected a time and one of {}, found \"{}\"", verb,
                                   expected, text));
    }
    const std::string problem = scenario::input_problem(scenario, input);
    if (!problem.empty()) {
      throw UsageError(fmt::format("{}: --input: \"{}\": {}", verb, text, problem));
    }
    out.push_back({0, engine::Instant{at}, input});
  }
  std::stable_sort(out.begin(), out.end(),
                   [](const engine::Input& a, const engine::Input& b) { return a.at < b.at; });
  return out;
}

// The next timed input gets the next step if nothing else comes before it; also where all is quiet.
void InputFeed::lay_down_due() {
  if (next_timed_ == timed_.size()) return;
  const engine::Input& input = timed_[next_timed_];
  if (input.at > run_.until() || run_.next_instant() <= input.at) return;
  const engine::RunEnd end = run_.end();
  if (end == engine::RunEnd::kArenaLimit || end == engine::RunEnd::kMaxSteps) return;
  laid_down_.push_back({run_.steps() + 1, input.at, input.text});
  ++next_timed_;
}

bool InputFeed::step() {
  lay_down_due();
  const engine::Input* const input = next();
  if (input != nullptr && input->step == run_.steps() + 1) {
    ++next_;
    if (!run_.apply(input->text, input->at)) {
      missed_ += fmt::format("input `{}` at step {} found no target\n", input->text, input->step);
    }
    return true;
  }
  if (run_.step()) return true;
  for (; next_timed_ < timed_.size(); ++next_timed_) {
    missed_ += fmt::format("input `{}`: the run ended before its time\n", timed_[next_timed_].text);
  }
  return false;
}

void InputFeed::run() {
  while (next_timed_ < timed_.size() || next() != nullptr) {
    if (!step()) return;
  }
  run_.run();
}

}  // namespace sim::cli
