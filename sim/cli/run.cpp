// `run` and `replay`: one run, from its first step to its last.

#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <optional>

#include "engine/task/leaks.h"
#include "engine/view/view.h"
#include "sim/cli/cli.h"
#include "sim/cli/inputs.h"
#include "sim/cli/output.h"
#include "sim/cli/output_file.h"
#include "sim/cli/patience.h"
#include "sim/net/net_view.h"
#include "sim/scenario/exports.h"
#include "sim/scenario/wording.h"

namespace sim::cli {
namespace {

struct RunOutput {
  bool json = false;
  std::string trace_file;
  std::string perfetto_file;
  std::string shiviz_file;
  /// Where the run file of a failure goes; empty: nowhere.
  std::string run_file_dir = ".";
  std::string save_file;
  bool names = false;
  bool plain = false;
  uint64_t to_step = UINT64_MAX;
  /// Of a replay: the last line that the recorded run printed.
  std::string recorded_summary;

  /// Whether something is written when the run is over, and needs all of its trace.
  [[nodiscard]] bool keeps_trace() const { return !perfetto_file.empty() || !shiviz_file.empty(); }
};

// Reads the trace as it grows: gathers names for other tools' formats, and writes every event to a
// file, one JSON object a line, after a line that describes the file.
class TraceWriter {
 public:
  TraceWriter(const RunOutput& wanted, const scenario::RunSpec& spec)
      : needs_names_(wanted.keeps_trace() || !wanted.trace_file.empty()) {
    if (wanted.trace_file.empty()) return;
    file_.emplace(wanted.trace_file);
    const nlohmann::ordered_json header = {{"format", "orrery-trace"},
                                           {"version", 1},
                                           {"scenario", spec.scenario.name},
                                           {"seed", spec.seed},
                                           {"policy", engine::policy_name(spec.policy)}};
    line(header.dump());
  }

  /// False: the trace could not be written.
  bool finish() { return !file_ || keep_file("the trace", *file_); }

  [[nodiscard]] const engine::EventNames& names() const { return names_; }

  void write_new(const engine::Run& run) {
    if (!needs_names_) return;
    if (std::exchange(has_begun_, true)) {
      names_.learn_new(run.world());
    } else {
      names_.learn(run.world());
      for (const net::MachineView& machine : net::look_at_network(run.world()).machines) {
        names_.learn_node(machine.id, machine.name);
      }
    }
    if (!file_) return;
    run.world().trace().read_on(seen_, [&](const engine::TraceLog::Placed& placed) {
      nlohmann::ordered_json row = {{"n", placed.number},
                                    {"step", placed.step},
                                    {"ns", placed.at.ns},
                                    {"kind", engine::event_name(placed.event.kind)},
                                    {"subject", placed.event.subject},
                                    {"aux", placed.event.aux},
                                    {"arg", placed.event.arg}};
      if (placed.cause() != 0) row["cause"] = placed.cause() - 1;
      if (placed.event.kind == engine::EventKind::kChoice) add_choice(run, placed.number, row);
      row["text"] = engine::event_text(placed.event, names_);
      line(row.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace));
    });
  }

 private:
  // What a run file's `choices` needs to decide the same, or something else.
  void add_choice(const engine::Run& run, uint64_t event, nlohmann::ordered_json& row) {
    const engine::ChoiceRecord* record = run.world().choice_log().find(choices_seen_++);
    if (record == nullptr || record->event != event) return;
    row["entity"] = record->taken.entity;
    row["ordinal"] = record->taken.ordinal;
  }

  void line(const std::string& text) {
    if (file_) file_->append(text + "\n");
  }

  bool needs_names_ = false;
  bool has_begun_ = false;
  std::optional<OutputFile> file_;
  engine::EventNames names_;
  engine::TraceLog::Place seen_;
  uint64_t choices_seen_ = 0;
};

// A run while it goes on, with what is to happen to it.
class Session {
 public:
  Session(scenario::RunSpec& spec, const RunOutput& wanted, Timed timed)
      : spec_(spec), wanted_(wanted), timed_(std::move(timed)) {}

  /// Up to its end, the wanted step or Ctrl-C.
  void go(engine::Run& run, TraceWriter& trace, OutputPrinter& printer) {
    InputFeed feed(run, std::move(timed_), std::move(spec_.inputs));
    Patience patience;
    trace.write_new(run);
    while (!Patience::is_interrupted()) {
      if (run.steps() >= wanted_.to_step || !feed.step()) break;
      miss(feed.take_missed());
      const uint64_t printed = run.world().state().output_bytes;
      if (std::exchange(printed_, printed) != printed) patience.clear();
      printer.print_new(run);
      trace.write_new(run);
      patience.show([&] {
        return fmt::format("{} steps, {:.1f} s of virtual time (Ctrl-C stops)", run.steps(),
                           static_cast<double>(run.now().ns) / 1e9);
      });
    }
    printer.finish();
    was_interrupted_ = Patience::is_interrupted();
    if (!was_interrupted_) tell_missed(run, feed);
    spec_.inputs = feed.laid_down();
  }
  /// Of what was asked for at the command line, something was not done.
  [[nodiscard]] bool has_missed() const { return has_missed_; }
  [[nodiscard]] bool was_interrupted() const { return was_interrupted_; }

 private:
  void tell_missed(const engine::Run& run, InputFeed& feed) {
    miss(feed.take_missed());
    if (run.steps() < wanted_.to_step && feed.next() != nullptr) {
      const engine::Input& input = *feed.next();
      print_error(fmt::format("input `{}` at step {}: the run ended at step {}\n", input.text,
                              input.step, run.steps()));
    }
  }

  void miss(std::string_view text) {
    if (text.empty()) return;
    print_error(text);
    has_missed_ = has_missed_ || wanted_.recorded_summary.empty();
  }

  scenario::RunSpec& spec_;
  const RunOutput& wanted_;
  Timed timed_;
  uint64_t printed_ = 0;
  bool has_missed_ = false;
  bool was_interrupted_ = false;
};

OutputPrinter::Form form_of(const RunOutput& wanted, const scenario::Scenario& scenario) {
  if (wanted.json) return OutputPrinter::Form::kJson;
  const bool is_one = scenario.workloads.size() == 1 && !scenario.kubernetes;
  const bool is_named = wanted.names || (!wanted.plain && !is_one && is_person(true));
  return is_named ? OutputPrinter::Form::kNamed : OutputPrinter::Form::kPlain;
}

// False: something that was asked for is lost.
bool write_traces(const RunOutput& wanted, const engine::Run& run, TraceWriter& trace) {
  bool is_kept = trace.finish();
  if (!wanted.perfetto_file.empty()) {
    const std::string text = scenario::perfetto_trace(run.world(), trace.names());
    is_kept = keep_file("the trace", wanted.perfetto_file, text) && is_kept;
  }
  if (!wanted.shiviz_file.empty()) {
    const std::string text = scenario::shiviz_log(run.world(), trace.names());
    is_kept = keep_file("the trace", wanted.shiviz_file, text) && is_kept;
  }
  return is_kept;
}

int run_spec(scenario::RunSpec spec, const std::string& scenario_text, const RunOutput& wanted,
             Timed timed = {}) {
  engine::WorldOptions world;
  const bool is_traced = wanted.keeps_trace() || !wanted.trace_file.empty();
  world.trace = is_traced ? engine::TraceLevel::kOn : engine::TraceLevel::kOff;
  world.trace_budget_bytes = wanted.keeps_trace() ? SIZE_MAX : size_t{8} << 20;
  // The verdict is taken from the output, so none of it may be dropped.
  world.output_budget_bytes = SIZE_MAX;
  if (!wanted.run_file_dir.empty()) check_folder("--out", wanted.run_file_dir);
  // A path that cannot be written to is better known before a long run.
  for (const std::string& path : {wanted.perfetto_file, wanted.shiviz_file, wanted.save_file}) {
    if (!path.empty()) check_writable(path);
  }
  const auto run = scenario::start(spec, world);
  TraceWriter trace(wanted, spec);
  OutputPrinter printer(form_of(wanted, spec.scenario));
  Session session(spec, wanted, std::move(timed));
  session.go(*run, trace, printer);
  bool is_kept = write_traces(wanted, *run, trace);

  const std::string leaks = engine::leak_report(run->world());
  if (!leaks.empty()) print_error(leaks);

  const std::string summary = scenario::summary_line(*run);
  const bool stopped_early = run->end() == engine::RunEnd::kNotYet;
  const scenario::Verdict verdict =
      stopped_early ? scenario::Verdict{} : scenario::judge(spec.scenario, *run);
  std::string run_file = wanted.save_file;
  if (run_file.empty() && !verdict.broken_invariant.empty() && !wanted.run_file_dir.empty()) {
    run_file = wanted.run_file_dir + "/" + run_file_name(spec, *run);
  }
  if (!run_file.empty() &&
      !keep_file("the run file", run_file,
                 scenario::write_run_file({spec, scenario_text, summary, verdict.reason}))) {
    run_file.clear();
    is_kept = false;
  }
  const bool differs =
      !wanted.recorded_summary.empty() && !stopped_early && wanted.recorded_summary != summary;
  const int exit_of_verdict = static_cast<int>(verdict.kind);
  int exit = exit_of_verdict;
  if (exit == kExitOk && session.has_missed()) exit = kExitUsage;
  if (exit == kExitOk && !is_kept) exit = kExitInvariant;
  if (differs) exit = kExitInvariant;
  if (session.was_interrupted()) exit = kExitInterrupted;

  if (wanted.json) {
    nlohmann::ordered_json out = {{"version", 1},
                                  {"scenario", spec.scenario.name},
                                  {"seed", spec.seed},
                                  {"policy", engine::policy_name(spec.policy)},
                                  {"output", printer.take_rows()},
                                  {"hash", fmt::format("{:016x}", run->world().state().hash())},
                                  {"steps", run->steps()},
                                  {"events", run->world().state().events()},
                                  {"virtual_ns", run->now().ns},
                                  {"exit", exit},
                                  {"reason", verdict.reason},
                                  {"run_file", run_file}};
    if (differs) out["differs_from"] = wanted.recorded_summary;
    if (!verdict.not_judged.empty()) out["not_judged"] = verdict.not_judged;
    print_out(out.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n");
    return exit;
  }
  if (verdict.kind != scenario::VerdictKind::kProgramFailed && !verdict.reason.empty()) {
    print_error(verdict.reason + "\n");
  } else if (!verdict.broken_invariant.empty()) {
    print_error(verdict.broken_invariant + "\n");
  }
  if (!verdict.not_judged.empty()) print_error(verdict.not_judged + "\n");
  if (session.was_interrupted()) print_error("stopped by Ctrl-C\n");
  if (!run_file.empty()) print_error(fmt::format("run file: {}\n", run_file));
  print_out(summary + "\n");
  if (differs) {
    print_error(fmt::format("replay: this run differs from the recorded one, which ended in\n{}\n",
                            wanted.recorded_summary));
    if (exit_of_verdict == kExitOk) print_error("Its invariants hold now.\n");
    print_error("A program that has changed since does that. ");
    print_error(kUsualCauses);
  }
  return exit;
}

struct RunArguments {
  std::string name;
  std::string seed = "1";
  std::string policy;
  std::string until;
  std::string max_steps;
  std::vector<std::string> knobs;
  std::vector<std::string> inputs;
  RunOutput output;
};

int run(const RunArguments& arguments) {
  Opened opened = open_scenario(arguments.name, "run", arguments.knobs);
  scenario::RunSpec& spec = opened.spec;
  spec.seed = read_whole_number("--seed", arguments.seed);
  if (!arguments.policy.empty()) spec.policy = read_policy("--policy", arguments.policy);
  if (!arguments.until.empty()) {
    spec.until = engine::Instant{read_duration_ns("--until", arguments.until)};
  }
  if (!arguments.max_steps.empty()) {
    spec.max_steps = read_whole_number("--max-steps", arguments.max_steps);
  }
  Timed inputs = read_inputs("run", arguments.inputs, spec.scenario);
  return run_spec(std::move(spec), opened.text, arguments.output, std::move(inputs));
}

struct ReplayArguments {
  std::string path;
  std::string to_step;
  std::string out;
  std::vector<std::string> knobs;
  RunOutput output;
};

int replay(const ReplayArguments& arguments) {
  const std::string& path = arguments.path;
  auto read = scenario::read_run_file(path, read_file(path));
  if (!read) throw UsageError(read.error());
  scenario::RunFile& file = read.value();
  file.spec.scenario.programs = own_programs();
  set_knobs("replay", arguments.knobs, file.spec.scenario);
  const auto problems = scenario::problems_of(file.spec.scenario);
  if (!problems.empty()) {
    throw UsageError(
        fmt::format("{}: /scenario/text: {}", path, scenario::format_problem(problems.front())));
  }
  if (file.behaviour != scenario::kBehaviourVersion) {
    print_error(
        fmt::format("{}: recorded by behaviour version {}, this is {}: the run may differ\n", path,
                    file.behaviour, scenario::kBehaviourVersion));
  }
  if (file.reason == scenario::kEndedEarly) print_error(fmt::format("{}: {}\n", path, file.reason));
  RunOutput output = arguments.output;
  Timed timed;
  if (arguments.knobs.empty()) {
    output.recorded_summary = file.summary;
  } else {
    // Another history, in which the recorded steps mean nothing: instants take their place.
    timed = std::exchange(file.spec.inputs, {});
    if (file.spec.until) file.spec.max_steps = UINT64_MAX;
  }
  // A run that is repeated has its file already.
  if (!arguments.out.empty() || !output.recorded_summary.empty()) {
    output.run_file_dir = arguments.out;
  }
  if (!arguments.to_step.empty()) {
    output.to_step = read_whole_number("--to-step", arguments.to_step);
  }
  return run_spec(file.spec, file.scenario_text, output, std::move(timed));
}

void output_options(Options& options, RunOutput& output) {
  options.flag("--json", output.json, "Print one JSON object instead");
  options.flag("--names", output.names, "Begin each line with its machine and program");
  options.flag("--plain", output.plain, "Never do, as if the output went to a file");
  options.value("--trace", output.trace_file, "Write every event to a file (JSON lines)");
  options.value("--perfetto", output.perfetto_file,
                "Write what each goroutine did to a file that Perfetto opens");
  options.value("--shiviz", output.shiviz_file,
                "Write what happened before what to a file that ShiViz opens");
}

}  // namespace

std::function<int()> run_verb(Options& options) {
  auto arguments = std::make_shared<RunArguments>();
  options.required("SCENARIO", arguments->name, "A name that `orrery list` shows, or a .yaml file");
  options.value("--seed", arguments->seed, "What all choices derive from (1)");
  options.value("--policy", arguments->policy,
                "Which ready goroutine runs next: " + scenario::policy_names());
  options.value("--until", arguments->until, "Stop before the first step beyond this virtual time");
  options.value("--max-steps", arguments->max_steps, "Stop after so many steps");
  options.values("--set", arguments->knobs, "Set a knob: NAME=VALUE");
  input_option(options, arguments->inputs);
  output_options(options, arguments->output);
  options.value("--out", arguments->output.run_file_dir,
                "Where to keep the run file if an invariant fails (.)");
  options.value("--save", arguments->output.save_file,
                "Keep the run in this file, however it ends");
  return [arguments] { return run(*arguments); };
}

std::function<int()> replay_verb(Options& options) {
  auto arguments = std::make_shared<ReplayArguments>();
  options.required("RUN.json", arguments->path, "A run file");
  options.value("--to-step", arguments->to_step, "Stop after this step");
  output_options(options, arguments->output);
  options.values("--set", arguments->knobs, "Try the same seed and inputs with NAME=VALUE");
  options.value("--out", arguments->out, "Where to keep a new run file if an invariant fails");
  return [arguments] { return replay(*arguments); };
}

}  // namespace sim::cli
