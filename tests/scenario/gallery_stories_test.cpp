// The stories of the gallery, walked as they are, with each knob turned, under each policy and
// through the experiments that they offer. With ORRERY_STORIES=PATTERN, those of that name are
// walked alone and printed, to be read.

#include <fmt/format.h>
#include <catch_amalgamated.hpp>

#include <algorithm>
#include <cstdlib>
#include <set>

#include "sim/scenario/gallery.h"
#include "sim/scenario/story.h"

namespace gallery_stories_test {
namespace {

using namespace sim::scenario;

constexpr size_t kSayLettersMax = 180;  // two lines on a laptop, five on a phone
constexpr size_t kButtonLettersMax = 22;
constexpr uint64_t kStepsMax = 400'000;

const char* const kPrinted = std::getenv("ORRERY_STORIES");

std::string english(const std::vector<Saying>& text) {
  return std::string(in_language(text, "en"));
}

std::string label_of(const RunSpec& spec) {
  std::string label =
      fmt::format("{} {} seed {}", spec.scenario.name, engine::policy_name(spec.policy), spec.seed);
  for (const Knob& knob : spec.scenario.knobs) {
    if (knob.value != knob.default_value) label += " " + knob.name + "=" + knob_text(knob.value);
  }
  return label;
}

void print(const RunSpec& spec, const std::vector<StoryPlace>& places) {
  fmt::print("# {}\n", label_of(spec));
  for (const StoryPlace& place : places) {
    fmt::print("{} {}ms: {}", place.position, place.at.ns / 1'000'000, english(place.say));
    if (const auto& solved = place.solution) {
      fmt::print(" [{}; {}]", english(places[solved->asked_at].answers[solved->right]),
                 english(solved->truth));
    }
    fmt::print(" {}\n", english(place.ask));
  }
}

std::vector<StoryPlace> walk(const RunSpec& spec) {
  INFO(label_of(spec));
  std::vector<StoryPlace> places = locate_story(spec, kStepsMax);
  if (kPrinted != nullptr) print(spec, places);
  CHECK(places.size() >= 2);
  int open_questions = 0;
  for (const StoryPlace& place : places) {
    INFO(english(place.say));
    CHECK(english(place.say).size() <= kSayLettersMax);
    CHECK(in_language(place.say, "zh") != english(place.say));
    for (const Saying& saying : place.say) CHECK(saying.text.find("${") == std::string::npos);
    for (const Experiment& one : place.experiments) {
      CHECK(english(one.say).size() <= kButtonLettersMax);
    }
    open_questions += (place.answers.empty() ? 0 : 1) - (place.solution ? 1 : 0);
  }
  CHECK(open_questions == 0);
  return places;
}

RunSpec with_knob(RunSpec spec, const std::string& name, const std::string& value) {
  REQUIRE_FALSE(set_knob(spec.scenario, name + "=" + value));
  return spec;
}

/// The ends of a knob's range, as far as a test can wait for them.
std::vector<KnobValue> values_of(const Knob& knob) {
  if (!knob.one_of.empty()) return knob.one_of;
  if (const auto* number = std::get_if<int64_t>(&knob.value)) {
    return {*knob.min, std::min(*knob.max, *number * 3 + 2)};
  }
  if (std::holds_alternative<bool>(knob.value)) return {true, false};
  return {std::string("Ada")};
}

std::vector<RunSpec> variations_of(const RunSpec& plain) {
  std::vector<RunSpec> specs = {plain};
  for (const Knob& knob : plain.scenario.knobs) {
    for (const KnobValue& value : values_of(knob)) {
      specs.push_back(with_knob(plain, knob.name, knob_text(value)));
    }
  }
  // Clusters take long: other policies meet their defaults only.
  const size_t count = plain.scenario.kubernetes ? 1 : specs.size();
  for (size_t i = 0; i < count; ++i) {
    RunSpec other = specs[i];
    for (const engine::Policy policy : engine::policies()) {
      other.policy = policy;
      specs.push_back(other);
      ++other.seed;
    }
  }
  return specs;
}

/// Presses the button for as long as it offers another run. Each must have something new to say.
void follow_experiments(RunSpec spec, std::set<std::string>& walked) {
  std::set<std::string> told;
  while (true) {
    INFO(label_of(spec));
    REQUIRE(walked.insert(label_of(spec)).second);
    const std::vector<StoryPlace> places = walk(spec);
    CHECK(std::ranges::any_of(places, [](const auto& at) { return at.solution.has_value(); }));
    std::string all;
    for (const StoryPlace& at : places) all += english(at.say) + std::to_string(at.position);
    CHECK(told.insert(all).second);
    if (places.back().experiments.empty() || places.back().experiments[0].seeds > 0) return;
    const Experiment& next = places.back().experiments[0];
    for (const auto& [name, value] : next.knobs) spec = with_knob(spec, name, value);
    spec.policy = next.policy.value_or(spec.policy);
    spec.seed = next.seed.value_or(spec.seed);
  }
}

}  // namespace

TEST_CASE("each story is short, and answers what it asks, whatever is turned") {
  for (const GalleryEntry& entry : gallery()) {
    if (kPrinted != nullptr && !name_matches(kPrinted, entry.name)) continue;
    const Parsed parsed = parse(entry.file, entry.text);
    if (!parsed.ok()) FAIL(format_problems(parsed.error()));
    RunSpec plain;
    plain.scenario = parsed.value();
    if (plain.scenario.promise.empty()) continue;  // not written for the page
    plain.policy = plain.scenario.policy.value_or(plain.policy);
    std::set<std::string> walked;
    follow_experiments(plain, walked);
    for (const RunSpec& spec : variations_of(plain)) {
      if (walked.insert(label_of(spec)).second) walk(spec);
    }
  }
}

}  // namespace gallery_stories_test
