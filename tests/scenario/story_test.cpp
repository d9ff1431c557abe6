// Stories that follow the run, outcomes, and what a link's hash covers.

#include "sim/scenario/story.h"

#include <catch_amalgamated.hpp>

#include "sim/scenario/gallery.h"
#include "sim/scenario/open.h"
#include "sim/scenario/outcome.h"

namespace story_test {
namespace {

using namespace sim::scenario;
using Catch::Matchers::ContainsSubstring;

const std::string kCounter = R"(title: T
workloads: [{image: "orrery/go-mutex:1"}]
knobs: {GOROUTINES: {default: 10, max: 20}, LOCKED: {default: false}}
)";

RunSpec spec_of(std::string_view text, engine::Policy policy = engine::Policy::kFifo) {
  const Parsed parsed = parse("s.yaml", text);
  if (!parsed.ok()) FAIL(format_problems(parsed.error()));
  RunSpec spec;
  spec.scenario = parsed.value();
  spec.policy = policy;
  spec.seed = 3;  // with which the random policy loses an update
  return spec;
}

Outcome outcome(const RunSpec& spec) {
  const auto run = start(spec);
  run->run();
  return outcome_of(spec.scenario, *run);
}

/// Every name is unknown.
std::string computed(const std::string& expression) {
  const Scope scope = [](std::string_view) -> Result<Value, std::string> { return Value(); };
  const Filled filled = fill_holes({"en", "${" + expression + "}"}, scope);
  return !filled.mistake.empty() ? filled.mistake : filled.is_known ? filled.text : "unknown";
}

}  // namespace

TEST_CASE("expressions count, compare and round for people") {
  const std::pair<std::string, std::string> cases[] = {
      {"1 + 2 * 3 - 4 - 1", "2"},
      {"(1 + 2)*3==9", "true"},
      {"not 1 > 2 and 'a' != 'b' or false", "true"},
      {"2 <= 2 and 2 >= 2 and not 2 < 2 and not 3 <= 2", "true"},
      {"376400ms - 30s", "5 min 46 s"},
      {"3s / 2", "1.5 s"},
      {"1s / 100ms", "10"},
      {"310848us", "311 ms"},
      {"x + 1", "unknown"},
      {"x < 1 or x >= 1", "false"},
      {"not x", "true"},
      {"1 / 0", "unknown"},
      {"9223372036854775807 * 2", "unknown"},
      {"1s + 1", "a duration + a number has no meaning"},
      {"(1", "expected ), found the end"},
      {"'a", "a quote is not closed"},
      {std::string(1000, '('), "it is nested more than 32 deep"},
  };
  for (const auto& [expression, value] : cases) CHECK(computed(expression) == value);
}

TEST_CASE("a pattern takes one word of a line") {
  CHECK(word_in_line("failed {}", "load: failed   11, so far") == "11");
  CHECK(word_in_line("(KiB) * {}.", "memory (KiB)   684.0   4824.0") == "4824");
  CHECK(word_in_line("{}: 1", "mail: 1") == "mail");
  CHECK_FALSE(word_in_line("failed {}", "11 failed"));
}

TEST_CASE("a story says what happened in this run, and answers its question by it") {
  const std::string text = kCounter + R"(
values: {total: 'last "Counter: {}"', counter: variable counter}
story:
  - when: start
    say: [{en: "${total} is not known yet"}, {if: LOCKED, en: locked}, {zh: "z", en: "${policy}"}]
    ask: How many?
    answers: [{en: all, if: total == GOROUTINES}, {en: fewer, if: total < GOROUTINES}]
    truth: "${total}"
  - {when: update of counter is lost, say: "${who != other and counter > 0}"}
  - {when: end, say: over, try: [{say: shuffle, policy: random}]}
)";
  const std::vector<StoryPlace> calm = locate_story(spec_of(text));
  REQUIRE(calm.size() == 2);
  CHECK(calm[0].say == std::vector<Saying>{{"en", "fifo"}, {"zh", "z"}});
  CHECK(calm[1].solution.value().right == 0);
  CHECK(calm[1].solution.value().truth.at(0).text == "10");
  CHECK(calm[1].experiments.size() == 1);

  const std::vector<StoryPlace> wild = locate_story(spec_of(text, engine::Policy::kRandom));
  REQUIRE(wild.size() == 3);
  CHECK(wild[1].say[0].text == "true");
  CHECK_FALSE(wild[1].solution);
  CHECK(wild[2].solution.value().right == 1);
  CHECK(wild[2].experiments.empty());
}

TEST_CASE("mistakes in a story are refused with place and reason") {
  const std::pair<std::string, std::string> cases[] = {
      {"if: LOCKD", "there is no value \"LOCKD\" (did you mean \"LOCKED\"?)"},
      {"if: policy == 'randm'", "expected one of fifo, random, pct, go"},
      {"if: now > 5", "a duration cannot be compared with a number"},
      {"if: seed = 5", "found \"=\""},
      {"name: LOCKED", "means something else already"},
      {"name: a, ask: '${b}'", "there is no value \"b\""},
      {"name: a, ask: '${a'", "a ${ has no }"},
      {"mark: '${now}'", "the same in every run"},
      {"ask: {en: a, if: LOCKED}", "in a list of versions"},
      {"answers: [{en: a, if: LOCKED}, {en: b}]", "answers need the key \"ask\""},
      {"ask: q, answers: [{en: a}, {en: b}]", "no answer has the key \"if\""},
      {"truth: t", "truth needs the key \"answers\""},
      {"try: [{say: t}]", "an experiment changes something"},
      {"try: [{say: t, set: {GOROUTINES: 21}}]", "at most 20"},
      {"try: [{say: t, seed: 1, seeds: 2}]", "found both"},
  };
  for (const auto& [keys, reason] : cases) {
    CAPTURE(keys);
    const Parsed parsed = parse("s.yaml", kCounter + "story: [{when: end, say: s, " + keys + "}]");
    REQUIRE_FALSE(parsed.ok());
    CHECK(parsed.error()[0].line == 4);
    CHECK(parsed.error()[0].column > 28);
    CHECK_THAT(parsed.error()[0].message, ContainsSubstring(reason));
  }
  CHECK_FALSE(parse("s.yaml", kCounter + "values: {a: 'last \"no hole\"'}").ok());
  CHECK_FALSE(parse("s.yaml", kCounter + "values: {a: pods web in redy}").ok());
}

TEST_CASE("a story of texts alone may have a hole that means nothing") {
  const RunSpec spec = spec_of(kCounter + "story: [{when: start, say: 'echo ${HOME} ${'}]");
  CHECK(locate_story(spec).at(0).say[0].text == "echo ${HOME} ${");
}

TEST_CASE("an outcome is said in plain words") {
  const std::string checked = kCounter + "invariants: ['prints \"Counter: ${GOROUTINES}\"']";
  CHECK(outcome(spec_of(checked)).words == "Nothing went wrong");
  const Outcome lost = outcome(spec_of(checked, engine::Policy::kRandom));
  CHECK(lost.has_failed);

  const std::string named = kCounter + R"(values: {total: 'last "Counter: {}"'}
result: {value: total, fails_if: total < 10, say: "Counter: ${total}, not 10"})";
  CHECK(outcome(spec_of(named)).number == 10);
  CHECK_FALSE(outcome(spec_of(named)).has_failed);
  const Outcome counted = outcome(spec_of(named, engine::Policy::kRandom));
  CHECK(counted.has_failed);
  CHECK(counted.words == lost.words);

  CHECK(outcome(spec_of(find_in_gallery("go/deadlock")->text)).words.starts_with("Deadlock"));
  RunSpec cut = spec_of(checked);
  cut.max_steps = 2;
  CHECK(outcome(cut).words == "Stopped before its end");
}

TEST_CASE("opening gives what was asked for, or says which part is wrong") {
  const std::string text = kCounter + "policy: pct";
  const auto own =
      open(Request{.name = "a.yaml", .text = text, .knobs = {"GOROUTINES=3"}, .seed = 5});
  REQUIRE(own.ok());
  CHECK(own.value().policy == engine::Policy::kPct);
  CHECK(own.value().seed == 5);
  CHECK(knob_text(own.value().scenario.knobs[0].value) == "3");
  const auto refusal = [](const Request& request) { return open(request).error(); };
  CHECK(refusal({"mutex"}).message ==
        "there is no scenario \"mutex\" (did you mean \"go/mutex\"?)");
  CHECK(refusal({"a.yaml", ""}).part == Refusal::Part::kText);
  CHECK(refusal({.name = "go/mutex", .knobs = {"LOCKED=7"}}).part == Refusal::Part::kKnob);
  CHECK(refusal({.name = "go/mutex", .inputs = {{1, {}, "dance"}}}).part == Refusal::Part::kInput);
}

TEST_CASE("the identity covers what runs and nothing else") {
  const Scenario plain = spec_of(kCounter).scenario;
  const std::string told = "# A comment\nabout: A\nrank: 1\nstory: [{when: end, say: s}]\n";
  CHECK(has_identity(spec_of(told + kCounter).scenario, plain.identity));
  CHECK_FALSE(has_identity(spec_of(kCounter + "until: 1s").scenario, plain.identity));
  std::string locked = kCounter;
  locked.replace(locked.find("false"), 5, "true");
  CHECK_FALSE(has_identity(spec_of(locked).scenario, plain.identity));
  CHECK(has_identity(plain, identity_hash(kCounter)));
}

TEST_CASE("released scenarios run what they ran when links had the hash of a whole file") {
  const std::pair<std::string_view, uint64_t> released[] = {
      {"docker/cpu-throttle", 0xbd78b36f728acc2e},
      {"docker/layers", 0x739d95654fb13df3},
      {"docker/oom-kill", 0x1b5a32135029bd1d},
      {"edge/offline", 0xa0635bb649920ce9},
      {"go/channel", 0xfef16356db380dcc},
      {"go/cond", 0x21f7ac3def1fed78},
      {"go/context", 0x20ef8395f2a35504},
      {"go/deadlock", 0x01b45d8ce133dfe6},
      {"go/dining-philosophers", 0x43589d427f6bae5d},
      {"go/errgroup", 0xe15a8f9c8eb67ba2},
      {"go/mutex", 0xf67ea0b49f6a36e5},
      {"go/pipeline", 0xe412c181d516f86c},
      {"go/prime-sieve", 0x3037849e3e78ebb6},
      {"go/rate-limit", 0x6c2b56a432dd5f4f},
      {"go/rwmutex", 0xa752b17359e25b9e},
      {"go/select", 0x2f8a70a796660c68},
      {"go/threads-vs-goroutines", 0x4b340f117ed8bb07},
      {"go/waitgroup", 0x01301f5588af0d41},
      {"go/worker-pool", 0x3c9074c76b542ede},
      {"grpc/deadlines", 0x50277ec29b4ab0b4},
      {"grpc/greeter", 0xd6fb29e32d4fe16d},
      {"grpc/streaming", 0x67c38d04e81f5826},
      {"http2/multiplexing", 0xeed8a3022a278ae7},
      {"k8s/autoscale", 0x73dc6350255cefb7},
      {"k8s/crash-loop", 0xde395242bbf502fb},
      {"k8s/drain-with-pdb", 0x2ca95a3ba91ad199},
      {"k8s/high-availability", 0x1a0a1d92dfbd087f},
      {"k8s/list-pods", 0x59b4edfd3b5ddfeb},
      {"k8s/rolling-update", 0x33446943a8b57aa8},
      {"k8s/scale", 0x098e71fcf336994c},
      {"k8s/scheduler-xray", 0x05ff6c37f90aa00a},
      {"k8s/self-healing", 0xb89be1ba7716735c},
      {"net/http-hello", 0x412f1098e58d994d},
      {"net/mtls", 0xa3ad86b07f906155},
      {"net/packet-loss", 0x783bc3a882372c7f},
  };
  for (const auto& [name, hash] : released) {
    CAPTURE(name);
    const std::string text(find_in_gallery(name).value().text);
    CHECK(has_identity(spec_of(text).scenario, hash));
    CHECK_FALSE(has_identity(spec_of(text + "policy: pct\n").scenario, hash));
  }
}

}  // namespace story_test
