#include "web/run/sweep.h"

#include <algorithm>
#include <chrono>

#include "web/run/regions.h"
#include "web/run/words.h"
#include "web/ui/language.h"

namespace web {

void Sweep::Row::apply(Link& link, uint64_t seed) const {
  link.seed = seed;
  link.policy = policy;
  link.until.reset();
  link.choices.clear();
  link.knobs.clear();
  for (const sim::scenario::Knob& knob : knobs) {
    if (knob.value != knob.default_value)
      link.knobs.emplace_back(knob.name, sim::scenario::knob_text(knob.value));
  }
}

void Sweep::include(const Session& session) {
  constexpr size_t kRowsMax = 12;
  const sim::scenario::RunSpec& spec = session.spec();
  if (spec.scenario.identity != spec_.scenario.identity) rows_.clear();
  if (std::any_of(rows_.begin(), rows_.end(), [&](const Row& row) { return row.is_of(spec); }))
    return;
  run_.reset();
  if (rows_.size() >= kRowsMax) rows_.pop_back();
  rows_.insert(rows_.begin(), {spec.scenario.knobs, spec.policy});
  if (rows_.size() > 1) return;
  spec_.scenario = spec.scenario;
  spec_.max_steps = spec.max_steps;
  seeds_ = session.has_cluster() ? 10 : session.has_network() ? 20 : 100;
  add_neighbours(session.has_network());
}

void Sweep::include(const Session& session, const sim::scenario::Experiment& experiment) {
  include(session);
  sim::scenario::RunSpec spec = session.spec();
  spec.policy = experiment.policy.value_or(spec.policy);
  for (const auto& [name, value] : experiment.knobs) {
    if (set_knob(spec.scenario, name + "=" + value)) return;
  }
  run_.reset();
  if (std::none_of(rows_.begin(), rows_.end(), [&](const Row& row) { return row.is_of(spec); }))
    rows_.push_back({spec.scenario.knobs, spec.policy});
  seeds_ = experiment.seeds;
  for (Row& row : rows_) row.outcomes.resize(std::min(row.outcomes.size(), seeds_));
}

void Sweep::add_neighbours(bool has_network) {
  constexpr size_t kFirstRowsMax = 5;
  Row base = rows_.front();
  // In the order of arrival one program does the same for every seed.
  if (!has_network && base.policy == engine::Policy::kFifo) {
    base.policy = engine::Policy::kRandom;
    rows_.push_back(base);
  }
  for (size_t i = 0; i < base.knobs.size(); ++i) {
    std::vector<sim::scenario::KnobValue> values = base.knobs[i].one_of;
    if (std::holds_alternative<bool>(base.knobs[i].value)) values = {false, true};
    for (const sim::scenario::KnobValue& value : values) {
      if (value == base.knobs[i].value || rows_.size() == kFirstRowsMax) continue;
      rows_.emplace_back(base).knobs[i].value = value;
    }
  }
}

size_t Sweep::runs_done() const {
  size_t done = 0;
  for (const Row& row : rows_) done += row.outcomes.size();
  return done;
}

std::string Sweep::title_of(const Row& row) const {
  std::vector<std::string> parts;
  for (size_t i = 0; i < row.knobs.size(); ++i) {
    const bool differs = std::any_of(rows_.begin(), rows_.end(), [&](const Row& other) {
      return other.knobs[i].value != row.knobs[i].value;
    });
    if (differs) parts.push_back(setting_text(row.knobs[i]));
  }
  const bool has_others = std::any_of(rows_.begin(), rows_.end(),
                                      [&](const Row& other) { return other.policy != row.policy; });
  if (has_others || parts.empty()) parts.emplace_back(engine::policy_name(row.policy));
  return joined(parts);
}

void Sweep::start_next() {
  const auto row = std::min_element(rows_.begin(), rows_.end(), [](const Row& a, const Row& b) {
    return a.outcomes.size() < b.outcomes.size();
  });
  row_ = static_cast<size_t>(row - rows_.begin());
  spec_.seed = row->outcomes.size() + 1;
  spec_.policy = row->policy;
  std::optional<std::string> mistake;
  for (const sim::scenario::Knob& knob : row->knobs) {
    if (!mistake)
      mistake = sim::scenario::set_knob(spec_.scenario,
                                        knob.name + "=" + sim::scenario::knob_text(knob.value));
  }
  const auto problems = sim::scenario::problems_of(spec_.scenario);
  if (!problems.empty()) mistake = problems.front().message;
  if (mistake) return row->outcomes.assign(seeds_, {true, {}, *mistake});
  engine::WorldOptions world;
  world.trace = engine::TraceLevel::kOff;
  region_.reset();
  region_ = lend_region(spec_.scenario);
  world.arena.region = region_.get();
  run_ = sim::scenario::start(spec_, world);
}

void Sweep::go_on(double budget_ms) {
  constexpr uint64_t kStepsAtOnce = 200;
  const auto until =
      std::chrono::steady_clock::now() + std::chrono::duration<double, std::milli>(budget_ms);
  while (!is_done() && std::chrono::steady_clock::now() < until) {
    if (run_ == nullptr) {
      start_next();
    } else if (run_->run(kStepsAtOnce) < kStepsAtOnce) {
      rows_[row_].outcomes.push_back(
          sim::scenario::outcome_of(spec_.scenario, *run_, ui::language()));
      run_.reset();
    }
  }
}

}  // namespace web
