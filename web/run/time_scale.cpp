#include "web/run/time_scale.h"

#include <algorithm>
#include <utility>

namespace web {

void TimeScale::catch_up(const Session& session) {
  constexpr size_t kTicksMax = 32'768;
  const engine::Timeline& timeline = session.timeline();
  if (serial_ != session.serial() || branch_ != timeline.active_branch()) *this = TimeScale();
  serial_ = session.serial();
  branch_ = timeline.active_branch();
  session.world().trace().read_on(read_to_,
                                  [&](const auto& placed) { note({placed.step, placed.at}); });
  if (ticks_.size() > kTicksMax) {
    grain_ns_ = read_to_.at.ns / static_cast<int64_t>(kTicksMax / 2);
    for (const Tick& tick : std::exchange(ticks_, {Tick()})) note(tick);
  }
  steps_ = session.known_end();
  const bool has_ended = timeline.run_end() != engine::RunEnd::kNotYet;
  const engine::Instant until = timeline.run().until();
  end_ = has_ended || until == engine::kEndOfTime ? ticks_.back().at : until;
  if (end_.ns == 0) {
    time_weight_ = 0;
  } else if (!has_ended || session.has_cluster()) {
    time_weight_ = 1;
  } else {
    time_weight_ = longest_pause_ns_ > end_.ns / 2 ? 0.2 : 0.5;
  }
}

void TimeScale::note(const Tick& tick) {
  longest_pause_ns_ = std::max(longest_pause_ns_, tick.at.ns - ticks_.back().at.ns);
  if (tick.at.ns - ticks_.back().at.ns > grain_ns_) ticks_.push_back(tick);
}

engine::Instant TimeScale::instant_of(uint64_t position) const {
  const auto after = std::partition_point(ticks_.begin(), ticks_.end(),
                                          [&](const Tick& tick) { return tick.step <= position; });
  return (after - 1)->at;
}

uint64_t TimeScale::last_before(engine::Instant at) const {
  if (read_to_.at < at) return steps_;
  const auto first = std::partition_point(ticks_.begin(), ticks_.end(),
                                          [&](const Tick& tick) { return tick.at < at; });
  if (first == ticks_.begin()) return 0;
  // Between two ticks of a long run lie instants that were not kept.
  return grain_ns_ > 0 ? (first - 1)->step : first->step - 1;
}

double TimeScale::share_of(uint64_t position) const {
  const auto part = [](auto some, auto all) {
    return all == 0 ? 0 : std::min(static_cast<double>(some) / static_cast<double>(all), 1.0);
  };
  return time_weight_ * part(instant_of(position).ns, end_.ns) +
         (1 - time_weight_) * part(position, steps_);
}

uint64_t TimeScale::position_at(double share) const {
  if (share <= 0) return 0;
  uint64_t low = 0;
  uint64_t high = steps_;
  while (high - low > 1) {
    const uint64_t middle = low + (high - low) / 2;
    (share_of(middle) <= share ? low : high) = middle;
  }
  return share - share_of(low) < share_of(high) - share ? low : high;
}

}  // namespace web
