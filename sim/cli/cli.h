// sim/cli/cli.h: the headless command line: its verbs, and what they share.
//
// Each verb is one function in a file of its own that names its options and returns what to do. A
// user's mistake is a UsageError: one message on standard error, exit code 2. Standard output holds
// only what a script may rely on.

#pragma once

#include <functional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/run_file.h"
#include "sim/scenario/session.h"

namespace CLI {
class App;
}

namespace sim::cli {

inline constexpr int kExitOk = 0;
inline constexpr int kExitInvariant = 1;
inline constexpr int kExitUsage = 2;

/// In place of a file: standard input or output.
inline constexpr std::string_view kStandardStream = "-";

/// A mistake of whoever typed the command. Its text is complete: place, found and expected.
class UsageError : public std::runtime_error {
 public:
  using std::runtime_error::runtime_error;
};

/// Standard output that cannot be written.
class OutputError : public std::runtime_error {
 public:
  /// `error` is the system's number.
  explicit OutputError(int error);
  /// Its reader has gone, which is no failure: the program ends as the shell has it.
  [[nodiscard]] bool is_closed_pipe() const { return is_closed_pipe_; }

 private:
  bool is_closed_pipe_;
};

/// The options of one verb, each bound to a variable that outlives the reading of the arguments.
/// A name without a leading dash is positional.
class Options {
 public:
  explicit Options(CLI::App& app) : app_(app) {}

  void flag(const std::string& name, bool& value, const std::string& about);
  void value(const std::string& name, std::string& value, const std::string& about);
  void required(const std::string& name, std::string& value, const std::string& about);
  /// Behind the options.
  void footer(const std::string& text);
  /// May be given several times, each time with one value.
  void values(const std::string& name, std::vector<std::string>& values, const std::string& about);

 private:
  CLI::App& app_;
};

/// Names the verb's options; the result runs it and returns the exit code.
using Verb = std::function<int()> (*)(Options& options);
std::function<int()> list_verb(Options& options);
std::function<int()> run_verb(Options& options);
std::function<int()> replay_verb(Options& options);
std::function<int()> serve_verb(Options& options);
std::function<int()> explore_verb(Options& options);
std::function<int()> verify_verb(Options& options);
std::function<int()> bench_verb(Options& options);
std::function<int()> show_verb(Options& options);
std::function<int()> images_verb(Options& options);
std::function<int()> play_verb(Options& options);
std::function<int()> version_verb(Options& options);
std::function<int()> completion_verb(Options& options);

struct VerbRow {
  std::string_view name;
  std::string_view about;
  Verb make;
};
/// In the order of the overview.
std::span<const VerbRow> verbs();
/// `app` with the name, description and options of the verb; gives what runs it.
std::function<int()> set_up(CLI::App& app, const VerbRow& verb);
/// What a shell offers for the last of these words, a line each.
int complete(const std::vector<std::string>& words);
/// The manual page, for man.
int print_manual();

/// A scenario of the gallery by its name, or one from a file, ready to start.
struct Opened {
  scenario::RunSpec spec;
  std::string text;
};
/// `knobs` are what each `--set` of `verb` says.
Opened open_scenario(const std::string& name_or_file, std::string_view verb = {},
                     const std::vector<std::string>& knobs = {});
/// Does what each `--set NAME=VALUE` says.
void set_knobs(std::string_view verb, const std::vector<std::string>& settings,
               scenario::Scenario& scenario);

/// The programs of the project that the command line was built into.
std::span<const programs::Program>& own_programs();

/// `[first, last]`.
struct SeedRange {
  uint64_t first = 1;
  uint64_t last = 1;
};

// Readers of option values. `option` is its name as typed, for the message.
uint64_t read_whole_number(std::string_view option, std::string_view text);
SeedRange read_seeds(std::string_view option, std::string_view text);
int64_t read_duration_ns(std::string_view option, std::string_view text);
engine::Policy read_policy(std::string_view option, std::string_view text);

/// A UsageError if `path` is no folder.
void check_folder(std::string_view option, const std::string& path);
/// `go-mutex-seed-2-<hash>.run.json`: the hash keeps runs apart that differ in policy, knobs or
/// inputs.
std::string run_file_name(const scenario::RunSpec& spec, const engine::Run& run);

/// What to say where two runs of one seed differ.
inline constexpr std::string_view kUsualCauses =
    "Runs of one seed differ if a program keeps a global variable,\n"
    "or asks the host for the time or for random numbers.\n";

/// The whole of a file; a UsageError says why it cannot be read.
std::string read_file(const std::string& path);
/// Writes to standard output or error, as the program's own bytes, unbuffered across the two.
void print_out(std::string_view text);
void print_error(std::string_view text);

}  // namespace sim::cli
