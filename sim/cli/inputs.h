// sim/cli/inputs.h: what `--input` asks for, and a run that is given it.
//
// Concept: an input of the command line has an instant, and takes the step after all others of that
// instant. Which step that is depends on the schedule; a run file has it written down.

#pragma once

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/cli/cli.h"

namespace sim::cli {

/// Inputs that are to come at an instant, in the order of time. They have no step yet.
using Timed = std::vector<engine::Input>;

/// Gives a verb the option `--input`, and its help the table of inputs.
void input_option(Options& options, std::vector<std::string>& texts);
/// The inputs of `--input "30s crash node-1"`. A UsageError if one cannot act in the scenario.
Timed read_inputs(std::string_view verb, const std::vector<std::string>& texts,
                  const scenario::Scenario& scenario);

/// Steps one run, with its inputs.
class InputFeed {
 public:
  /// `laid_down` have their steps already. `run` outlives this.
  InputFeed(engine::Run& run, Timed timed, std::vector<engine::Input> laid_down = {})
      : run_(run), timed_(std::move(timed)), laid_down_(std::move(laid_down)) {}

  /// Takes one step: an input that is due, or one of the world's own. False: the run is over.
  bool step();
  /// Takes all steps that are left.
  void run();

  /// What a run file needs to repeat the run.
  [[nodiscard]] const std::vector<engine::Input>& laid_down() const { return laid_down_; }
  /// The first of these that has not come; null if all have.
  [[nodiscard]] const engine::Input* next() const {
    return next_ < laid_down_.size() ? &laid_down_[next_] : nullptr;
  }
  /// A line for each input that did nothing, since the last call.
  [[nodiscard]] std::string take_missed() { return std::exchange(missed_, {}); }

 private:
  void lay_down_due();

  engine::Run& run_;
  Timed timed_;
  size_t next_timed_ = 0;
  std::vector<engine::Input> laid_down_;
  size_t next_ = 0;
  std::string missed_;
};

}  // namespace sim::cli
