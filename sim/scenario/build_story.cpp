#include "sim/scenario/build_story.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/scenario/readings.h"
#include "sim/scenario/wording.h"

namespace sim::scenario::story_builder {
namespace {

using Tree = yaml::Node;

std::span<const Tree> children_of(const Tree& parent, std::string_view key) {
  const Tree* const found = parent.find(key);
  return found == nullptr ? std::span<const Tree>() : std::span<const Tree>(found->children);
}

/// Whether the file has texts only, and nothing that follows a run. There, a `${...}` that means
/// nothing is text like any other.
bool is_plain(const Tree& root) {
  for (const Tree& step : children_of(root, "story")) {
    for (const Tree& part : step.children) {
      const std::string& key = part.key;
      if (key != "when" && key != "look" && key != "say" && key != "ask") return false;
      if (part.kind == yaml::Kind::sequence) return false;
    }
  }
  return root.find("values") == nullptr && root.find("result") == nullptr;
}

class Reader {
 public:
  Reader(const Tree& root, Scenario& scenario, const ReportProblem& report)
      : root_(root), out_(scenario), report_(report), is_plain_(is_plain(root)) {}

  void read();

 private:
  void declare(std::string_view name, Value sample);
  void declare_own(const std::string& name, Place at, Value sample);
  [[nodiscard]] Scope scope() const;
  std::string expression(const Tree& parent, std::string_view key);
  void add_version(const Tree& tree, bool is_item, std::vector<Saying>& out);
  std::vector<Saying> text(const Tree& parent, std::string_view key);
  std::vector<Saying> fixed_text(const Tree& parent, std::string_view key);
  Experiment experiment(const Tree& tree);
  StoryStep step(const Tree& tree);

  const Tree& root_;
  Scenario& out_;
  const ReportProblem& report_;
  bool is_plain_;
  // The names that are known so far, each with a value of its kind.
  std::vector<std::string_view> names_;
  std::vector<Value> samples_;
};

void Reader::declare(std::string_view name, Value sample) {
  names_.push_back(name);
  samples_.push_back(std::move(sample));
}

void Reader::declare_own(const std::string& name, Place at, Value sample) {
  constexpr std::string_view kKept[] = {"and",    "or",  "not",   "true", "false",
                                        "policy", "who", "other", "seed"};
  if (std::ranges::count(names_, name) + std::ranges::count(kKept, name) > 0) {
    report_(at, fmt::format("the name {} means something else already", in_quotes(name)));
  }
  declare(name, std::move(sample));
}

Scope Reader::scope() const {
  return [this](std::string_view name) -> Result<Value, std::string> {
    const auto found = std::ranges::find(names_, name);
    if (found != names_.end()) return samples_[static_cast<size_t>(found - names_.begin())];
    constexpr size_t kShownMax = 24;
    const auto shown = std::span(names_).first(std::min(names_.size(), kShownMax));
    return fmt::format("there is no value {}{}; here are {}, and a text stands in quotes",
                       in_quotes(name), did_you_mean(name, shown), listed(shown));
  };
}

std::string Reader::expression(const Tree& parent, std::string_view key) {
  const Tree* const tree = parent.find(key);
  if (tree == nullptr) return {};
  const Result<Value, std::string> value = evaluate(tree->text, scope());
  if (!value.ok()) report_(tree->at, fmt::format("{}: {}", key, value.error()));
  return tree->text;
}

void Reader::add_version(const Tree& tree, bool is_item, std::vector<Saying>& out) {
  const auto add = [&](const std::string& language, const Tree& words) {
    out.push_back({language, words.text});
    if (is_plain_) return;
    std::string mistake = fill_holes(out.back(), scope()).mistake;
    if (!mistake.empty()) report_(words.at, std::move(mistake));
  };
  add("en", tree.kind == yaml::Kind::scalar ? tree : *tree.find("en"));
  if (is_item) out.back().condition = expression(tree, "if");
  for (const Tree& words : tree.children) {
    if (words.key == "if" && !is_item) {
      report_(words.key_at, "the key \"if\" belongs to a step, or to a text in a list of versions");
    }
    if (words.key != "en" && words.key != "if") add(words.key, words);
  }
}

std::vector<Saying> Reader::text(const Tree& parent, std::string_view key) {
  std::vector<Saying> out;
  const Tree* const tree = parent.find(key);
  if (tree == nullptr) return out;
  if (tree->kind == yaml::Kind::sequence) {
    for (const Tree& version : tree->children) add_version(version, true, out);
  } else {
    add_version(*tree, false, out);
  }
  return out;
}

std::vector<Saying> Reader::fixed_text(const Tree& parent, std::string_view key) {
  std::vector<Saying> out = text(parent, key);
  for (const Saying& saying : out) {
    if (saying.text.find("${") == std::string::npos) continue;
    report_(parent.find(key)->at, fmt::format("a {} is the same in every run: no ${{...}}", key));
    break;
  }
  return out;
}

Experiment Reader::experiment(const Tree& tree) {
  Experiment out;
  out.condition = expression(tree, "if");
  out.say = text(tree, "say");
  Scenario trial;
  trial.knobs = out_.knobs;
  for (const Tree& setting : children_of(tree, "set")) {
    out.knobs.emplace_back(setting.key, setting.text);
    if (auto mistake = set_knob(trial, setting.key + "=" + setting.text)) {
      report_(setting.key_at, *std::move(mistake));
    }
  }
  if (const Tree* policy = tree.find("policy")) out.policy = engine::policy_named(policy->text);
  if (const Tree* seed = tree.find("seed")) {
    out.seed = static_cast<uint64_t>(yaml::to_integer(*seed).value_or(0));
  }
  if (const Tree* seeds = tree.find("seeds")) {
    out.seeds = static_cast<uint32_t>(yaml::to_integer(*seeds).value_or(0));
    if (out.seed) report_(seeds->key_at, "expected seed or seeds, found both");
  }
  if (out.knobs.empty() && !out.policy && !out.seed && out.seeds == 0) {
    report_(tree.at, "an experiment changes something: expected set, policy, seed or seeds");
  }
  return out;
}

StoryStep Reader::step(const Tree& tree) {
  StoryStep out;
  if (auto when = parse_trigger(tree.find("when")->text)) out.when = std::move(when.value());
  if (const Tree* look = tree.find("look")) {
    if (auto target = parse_look(look->text)) out.look = std::move(target.value());
  }
  if (const Tree* name = tree.find("name")) out.name = name->text;
  out.condition = expression(tree, "if");
  out.mark = fixed_text(tree, "mark");
  out.say = text(tree, "say");
  out.ask = text(tree, "ask");
  for (const Tree& answer : children_of(tree, "answers")) {
    add_version(answer, true, out.answers.emplace_back());
  }
  out.truth = text(tree, "truth");
  for (const Tree& one : children_of(tree, "try")) out.experiments.push_back(experiment(one));

  if (const Tree* answers = tree.find("answers")) {
    const auto can_be_right = [](const auto& answer) { return !answer[0].condition.empty(); };
    if (out.ask.empty()) report_(answers->key_at, "answers need the key \"ask\"");
    if (std::ranges::none_of(out.answers, can_be_right)) {
      report_(answers->key_at, "no answer has the key \"if\", which says when it has come true");
    }
  } else if (const Tree* truth = tree.find("truth")) {
    report_(truth->key_at, "truth needs the key \"answers\"");
  }
  return out;
}

void Reader::read() {
  out_.promise = fixed_text(root_, "promise");
  for (const Knob& knob : out_.knobs) declare(knob.name, Value::of_knob(knob));
  const Value time{Value::Kind::kDuration, 1};
  const Value number{Value::Kind::kNumber, 1};
  declare("now", time);
  declare("verdict",
          {Value::Kind::kText, 0, "ok", {std::begin(kVerdictWords), std::end(kVerdictWords)}});
  for (const Tree& tree : children_of(root_, "values")) {
    const Result<Reading, std::string> reading = parse_reading(tree.text);
    if (!reading.ok()) continue;  // the schema has refused it
    out_.values.push_back({tree.key, reading.value()});
    declare_own(tree.key, tree.key_at, {});
  }
  if (const Tree* result = root_.find("result")) {
    out_.result = {expression(*result, "value"), expression(*result, "fails_if"),
                   text(*result, "say")};
  }

  // These are known only to who follows a run from its start.
  Value policy{Value::Kind::kText};
  for (const engine::Policy one : engine::policies()) {
    policy.choices.emplace_back(engine::policy_name(one));
  }
  declare("policy", std::move(policy));
  declare("seed", number);
  declare("who", {Value::Kind::kText});
  declare("other", {Value::Kind::kText});
  for (const Tree& tree : children_of(root_, "story")) {
    if (const Tree* name = tree.find("name")) declare_own(name->text, name->at, time);
  }
  for (const Tree& tree : children_of(root_, "story")) out_.story.push_back(step(tree));
}

}  // namespace
}  // namespace sim::scenario::story_builder

void sim::scenario::build_story(const yaml::Node& root, Scenario& scenario,
                                const ReportProblem& report) {
  story_builder::Reader(root, scenario, report).read();
}
