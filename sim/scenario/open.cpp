#include "sim/scenario/open.h"

#include <fmt/format.h>

#include "sim/scenario/gallery.h"
#include "sim/scenario/wording.h"

namespace sim::scenario::opening {
namespace {

// `mutex` for `go/mutex`; else what is spelt alike.
std::string guess_of(std::string_view name) {
  const std::string ending = fmt::format("/{}", name);
  std::vector<std::string_view> names;
  for (const GalleryEntry& known : gallery()) {
    if (known.name.ends_with(ending)) return fmt::format(" (did you mean \"{}\"?)", known.name);
    names.push_back(known.name);
  }
  return did_you_mean(name, names);
}

Refusal refusal_of(const std::vector<Problem>& problems) {
  std::string lines = format_problems(problems);
  lines.pop_back();
  return {Refusal::Part::kText, std::move(lines)};
}

}  // namespace
}  // namespace sim::scenario::opening

namespace sim::scenario {

Result<RunSpec, Refusal> open(const Request& request) {
  const std::optional<GalleryEntry> entry = find_in_gallery(request.name);
  if (!entry && !request.text) {
    return Refusal{Refusal::Part::kName, "there is no scenario " + in_quotes(request.name) +
                                             opening::guess_of(request.name)};
  }
  Parsed parsed =
      parse(entry ? entry->file : request.name, request.text ? *request.text : entry->text);
  if (!parsed) return opening::refusal_of(parsed.error());
  RunSpec spec;
  spec.scenario = std::move(parsed.value());
  spec.scenario.programs = request.programs;
  if (entry) spec.scenario.name = request.name;
  for (const std::string& setting : request.knobs) {
    if (auto mistake = set_knob(spec.scenario, setting)) {
      return Refusal{Refusal::Part::kKnob, *std::move(mistake)};
    }
  }
  // Only now: knobs stand in manifests.
  const std::vector<Problem> problems = problems_of(spec.scenario);
  if (!problems.empty()) return opening::refusal_of(problems);
  for (const engine::Input& input : request.inputs) {
    std::string expected;
    if (understands_input(input.text, expected)) continue;
    return Refusal{Refusal::Part::kInput,
                   fmt::format("expected {}, found {}", expected, in_quotes(input.text))};
  }
  spec.seed = request.seed;
  spec.policy = request.policy.value_or(spec.scenario.policy.value_or(engine::Policy::kFifo));
  spec.inputs = request.inputs;
  return spec;
}

}  // namespace sim::scenario
