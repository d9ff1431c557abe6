// `verify`: the contract that nothing but a run's identity decides its history, put to the test.
//
// Each scenario runs for each seed under the policies fifo and random, for the first seed under the
// others too, plainly and under every condition that must not matter: fresh memory filled with 0x00
// and with 0xA5, two base addresses, beside a second world that is stepped alternately, with and
// without the trace, with snapshots, and with random seeks back. Each is a process of its own: a
// program that keeps something outside of its world may end it by force. The inputs of a spec are
// timed ones here, without steps.

#include <fmt/format.h>

#if !defined(__EMSCRIPTEN__)
#include <sys/wait.h>
#include <unistd.h>
#endif

#include <algorithm>
#include <cerrno>
#include <nlohmann/json.hpp>
#include <thread>

#include "engine/timeline/timeline.h"
#include "sim/cli/cli.h"
#include "sim/cli/inputs.h"
#include "sim/cli/patience.h"
#include "sim/scenario/gallery.h"

namespace sim::cli {
namespace {

using scenario::RunSpec;

std::string run_plain(const RunSpec& spec, const engine::WorldOptions& world) {
  const auto run = scenario::start(spec, world);
  InputFeed(*run, spec.inputs).run();
  return scenario::summary_line(*run);
}

engine::WorldOptions filled_with(uint8_t fill) {
  engine::WorldOptions world;
  world.trace = engine::TraceLevel::kOff;
  world.arena.fill = fill;
  return world;
}

// The line that all others are compared with, and then one for each input that did nothing.
std::string run_filled_00(const RunSpec& spec) {
  const auto run = scenario::start(spec, filled_with(0x00));
  InputFeed feed(*run, spec.inputs);
  feed.run();
  return scenario::summary_line(*run) + "\n" + feed.take_missed();
}

std::string run_filled_a5(const RunSpec& spec) {
  return run_plain(spec, filled_with(0xA5));
}

std::string run_traced(const RunSpec& spec) {
  engine::WorldOptions world;
  world.trace_budget_bytes = size_t{4} << 20;
  return run_plain(spec, world);
}

// While the first world holds the platform's favourite place, the second one gets another.
std::string run_elsewhere(const RunSpec& spec) {
  engine::WorldOptions world;
  world.trace = engine::TraceLevel::kOff;
  const engine::World placeholder(world);
  constexpr unsigned kApartBits = sizeof(void*) == 8 ? 36 : 0;
  world.arena.base_hint =
      reinterpret_cast<uintptr_t>(placeholder.arena().base()) - (uintptr_t{1} << kApartBits);
  return run_plain(spec, world);
}

std::string run_beside_another(const RunSpec& spec) {
  engine::WorldOptions world;
  world.trace = engine::TraceLevel::kOff;
  RunSpec other_spec = spec;
  other_spec.seed = spec.seed + 1;
  const auto run = scenario::start(spec, world);
  const auto other = scenario::start(other_spec, world);
  InputFeed feed(*run, spec.inputs);
  while (feed.step()) other->step();
  return scenario::summary_line(*run);
}

std::string run_with_snapshots(const RunSpec& spec) {
  engine::WorldOptions world;
  world.trace_budget_bytes = size_t{4} << 20;
  const auto run = scenario::start(spec, world);
  engine::TimelineOptions options;
  options.spacing = 1 + spec.seed % 7;
  engine::Timeline timeline(*run, options);
  timeline.schedule(spec.inputs);
  while (timeline.forward()) {
  }
  return scenario::summary_line(*run);
}

// At pseudo-random steps: back to a pseudo-random position, and forward again.
std::string run_with_time_travel(const RunSpec& spec) {
  engine::WorldOptions world;
  world.trace_budget_bytes = size_t{4} << 20;
  const auto run = scenario::start(spec, world);
  engine::TimelineOptions options;
  options.spacing = 1 + spec.seed % 5;
  engine::Timeline timeline(*run, options);
  timeline.schedule(spec.inputs);
  uint64_t draw = spec.seed;
  const auto next_below = [&draw](uint64_t bound) {
    draw = engine::mix64(draw + 1);
    return draw % bound;
  };
  constexpr int kJourneys = 8;
  int journeys = 0;
  while (timeline.forward()) {
    if (journeys == kJourneys || next_below(4) != 0) continue;
    ++journeys;
    const uint64_t from = timeline.position();
    const std::string before = scenario::summary_line(*run);
    timeline.seek(next_below(from + 1));
    timeline.seek(from);
    const std::string after = scenario::summary_line(*run);
    if (after != before) return fmt::format("{} after a journey, {} before", after, before);
  }
  const uint64_t end = timeline.position();
  timeline.seek(0);
  timeline.seek(end);
  return scenario::summary_line(*run);
}

struct Condition {
  std::string_view name;
  std::string (*run)(const RunSpec& spec);
};

constexpr Condition kConditions[] = {
    {"fresh memory filled with 0x00", run_filled_00},
    {"fresh memory filled with 0xA5", run_filled_a5},
    {"trace on", run_traced},
    {"another base address", run_elsewhere},
    {"beside a second world", run_beside_another},
    {"snapshots", run_with_snapshots},
    {"time travel", run_with_time_travel},
};

#if defined(__EMSCRIPTEN__)
std::vector<std::string> run_conditions(const RunSpec& spec) {
  std::vector<std::string> lines;
  for (const Condition& condition : kConditions) lines.push_back(condition.run(spec));
  return lines;
}
#else
struct Apart {
  pid_t process = 0;
  int from = -1;
};

Apart start_apart(const Condition& condition, const RunSpec& spec) {
  int ends[2];
  if (pipe(ends) != 0) throw UsageError("no pipe to be had");
  const pid_t child = fork();
  if (child < 0) throw UsageError("no process to be had");
  if (child == 0) {
    close(ends[0]);
    const std::string line = condition.run(spec);
    const bool written = write(ends[1], line.data(), line.size()) == std::ssize(line);
    _exit(written ? 0 : 1);
  }
  close(ends[1]);
  return {child, ends[0]};
}

// What its run gives, or how its process ended.
std::string line_from(Apart apart) {
  std::string line;
  char buffer[1 << 10];
  for (ssize_t bytes = 0; (bytes = read(apart.from, buffer, sizeof buffer)) != 0;) {
    if (bytes > 0) line.append(buffer, static_cast<size_t>(bytes));
    if (bytes < 0 && errno != EINTR) break;
  }
  close(apart.from);
  int status = 0;
  while (waitpid(apart.process, &status, 0) < 0 && errno == EINTR) {
  }
  if (!WIFEXITED(status) || WEXITSTATUS(status) != 0) return "the run was ended by force";
  return line;
}

// What each condition gives; as many run at a time as there are cores.
std::vector<std::string> run_conditions(const RunSpec& spec) {
  const size_t cores = std::max(1U, std::thread::hardware_concurrency());
  std::vector<Apart> started;
  std::vector<std::string> lines;
  for (const Condition& condition : kConditions) {
    if (started.size() >= cores) lines.push_back(line_from(started[lines.size()]));
    started.push_back(start_apart(condition, spec));
  }
  while (lines.size() < started.size()) lines.push_back(line_from(started[lines.size()]));
  return lines;
}
#endif

// Compares run after run, and tells what it finds: at once, or in the end as JSON.
class Verifier {
 public:
  explicit Verifier(bool json) : json_(json) {}

  /// Up to the last seed or Ctrl-C.
  void verify_seeds(const std::string& name, RunSpec spec, SeedRange seeds) {
    bool inputs_acted = false;
    for (spec.seed = seeds.first; spec.seed <= seeds.last; ++spec.seed) {
      for (const engine::Policy policy : engine::policies()) {
        const bool always = policy == engine::Policy::kFifo || policy == engine::Policy::kRandom;
        if (!always && spec.seed != seeds.first) continue;
        if (Patience::is_interrupted()) return;
        spec.policy = policy;
        inputs_acted = verify_run(name, spec) || inputs_acted;
      }
    }
    has_missed_ = has_missed_ || !inputs_acted;
  }

  /// Gives the exit code.
  int finish() {
    patience_.clear();
    int exit = has_missed_ ? kExitUsage : kExitOk;
    if (Patience::is_interrupted()) {
      print_error(fmt::format("stopped by Ctrl-C after {} runs: {} differed\n", runs_, differing_));
      exit = kExitInterrupted;
    } else if (differing_ > 0) {
      print_error(kUsualCauses);
      exit = kExitInvariant;
    }
    if (!json_) return exit;
    const nlohmann::ordered_json out = {{"version", 1}, {"runs", rows_}, {"exit", exit}};
    print_out(out.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n");
    return exit;
  }

 private:
  // False: an input did nothing.
  bool verify_run(const std::string& name, const RunSpec& spec) {
    const std::string_view policy = engine::policy_name(spec.policy);
    const std::string label = fmt::format("{} policy={} seed={}", name, policy, spec.seed);
    patience_.show_if_time(fmt::format("{} runs, now {} (Ctrl-C stops)", runs_++, label));
    const std::vector<std::string> lines = run_conditions(spec);
    const size_t end = lines[0].find('\n');
    const std::string expected = lines[0].substr(0, end);
    const std::string missed = end == std::string::npos ? "" : lines[0].substr(end + 1);
    if (!json_ || !missed.empty()) patience_.clear();
    if (!json_) print_out(fmt::format("{} {}\n", label, expected));
    print_error(missed);
    nlohmann::ordered_json differs = nlohmann::ordered_json::array();
    for (size_t i = 1; i < lines.size(); ++i) {
      if (lines[i] == expected) continue;
      ++differing_;
      const std::string_view condition = kConditions[i].name;
      differs.push_back({{"condition", condition}, {"summary", lines[i]}});
      if (!json_) print_error(fmt::format("{}: differs with {}: {}\n", label, condition, lines[i]));
    }
    if (json_) {
      rows_.push_back({{"scenario", name},
                       {"policy", policy},
                       {"seed", spec.seed},
                       {"summary", expected},
                       {"differs", differs}});
    }
    return missed.empty();
  }

  bool json_;
  Patience patience_;
  nlohmann::ordered_json rows_ = nlohmann::ordered_json::array();
  uint64_t runs_ = 0;
  uint64_t differing_ = 0;
  bool has_missed_ = false;
};

struct VerifyArguments {
  std::vector<std::string> names;
  std::string seeds = "1..10";
  std::vector<std::string> knobs;
  std::vector<std::string> inputs;
  bool json = false;
};

int verify(const VerifyArguments& arguments) {
  const SeedRange seeds = read_seeds("--seeds", arguments.seeds);
  std::vector<std::string> names = arguments.names;
  if (names.empty()) {
    for (const scenario::GalleryEntry& entry : scenario::gallery()) {
      names.emplace_back(entry.name);
    }
  }
  // A mistake in the last is better known before the first has run.
  std::vector<RunSpec> specs;
  for (const std::string& name : names) {
    RunSpec& spec = specs.emplace_back();
    spec.scenario = open_scenario(name, "verify " + name, arguments.knobs).spec.scenario;
    spec.inputs = read_inputs("verify " + name, arguments.inputs, spec.scenario);
  }
  Verifier verifier(arguments.json);
  for (size_t i = 0; i < names.size(); ++i) verifier.verify_seeds(names[i], specs[i], seeds);
  return verifier.finish();
}

}  // namespace

std::function<int()> verify_verb(Options& options) {
  auto arguments = std::make_shared<VerifyArguments>();
  options.values("SCENARIO", arguments->names, "Which; all if none is named");
  options.value("--seeds", arguments->seeds, "A..B or one seed (1..10)");
  options.values("--set", arguments->knobs, "Set a knob of each: NAME=VALUE");
  input_option(options, arguments->inputs);
  options.flag("--json", arguments->json, "Print one JSON object instead");
  return [arguments] { return verify(*arguments); };
}

}  // namespace sim::cli
