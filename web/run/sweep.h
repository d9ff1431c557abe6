// web/run/sweep.h: how a scenario comes out over many seeds, for some settings of its knobs.
//
// Runs go by without a history, one at a time and in slices; seed by seed, so that all rows grow
// together. What was done by hand is in none of them.

#pragma once

#include <memory>
#include <string>
#include <vector>
#include "sim/scenario/outcome.h"
#include "web/run/session.h"

namespace web {

class Sweep {
 public:
  struct Row {
    std::vector<sim::scenario::Knob> knobs;
    engine::Policy policy = engine::Policy::kFifo;
    std::vector<sim::scenario::Outcome> outcomes = {};  // of the seeds from 1 on

    [[nodiscard]] bool is_of(const sim::scenario::RunSpec& spec) const {
      return knobs == spec.scenario.knobs && policy == spec.policy;
    }
    /// Makes `link` that of this row's run with that seed.
    void apply(Link& link, uint64_t seed) const;
  };

  /// Makes sure of a row for the settings of that run. For another scenario it begins anew, with
  /// rows for what differs in one switch or choice. Rows of earlier runs stay.
  void include(const Session& session);
  /// So, too, and of a row for what the experiment changes in it, over as many seeds as it says.
  void include(const Session& session, const sim::scenario::Experiment& experiment);
  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }
  /// How many each row gets.
  [[nodiscard]] size_t seeds() const { return seeds_; }
  [[nodiscard]] size_t runs_done() const;
  [[nodiscard]] bool is_done() const { return runs_done() == seeds_ * rows_.size(); }
  /// What tells that row from the others: `LOCKED=false, random`.
  [[nodiscard]] std::string title_of(const Row& row) const;

  void go_on(double budget_ms);

 private:
  void add_neighbours(bool has_network);
  void start_next();

  sim::scenario::RunSpec spec_;  // of the run that is under way
  std::vector<Row> rows_;
  size_t seeds_ = 0;
  size_t row_ = 0;                          // of that run
  std::shared_ptr<engine::Region> region_;  // outlives the run
  std::unique_ptr<engine::Run> run_;
};

}  // namespace web
