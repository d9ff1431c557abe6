// web/run/time_scale.h: where on a line the steps of a history lie.
//
// Time has its share of the line. Of programs whose end is known, half of the line goes to the
// steps, so that those of one instant get room; more if most of the time is one pause, and where no
// time passes, all of it. A run that ends at a set time has the line to that time from the start.
// Bounded: of a long run not every instant is kept.

#pragma once

#include <cstdint>
#include <vector>

#include "web/run/session.h"

namespace web {

class TimeScale {
 public:
  /// Follows the session's active branch.
  void catch_up(const Session& session);

  /// From 0 to 1.
  [[nodiscard]] double share_of(uint64_t position) const;
  /// The nearest known position.
  [[nodiscard]] uint64_t position_at(double share) const;
  [[nodiscard]] engine::Instant instant_of(uint64_t position) const;
  /// The last known position before that instant; 0 if there is none.
  [[nodiscard]] uint64_t last_before(engine::Instant at) const;
  /// The time at the line's end.
  [[nodiscard]] engine::Instant end() const { return end_; }
  /// Whether equal parts of the line are equal times.
  [[nodiscard]] bool is_even() const { return time_weight_ == 1; }

 private:
  struct Tick {
    uint64_t step = 0;
    engine::Instant at;
  };
  void note(const Tick& tick);

  uint64_t serial_ = 0;
  uint32_t branch_ = 0;
  engine::TraceLog::Place read_to_;
  std::vector<Tick> ticks_ = {Tick()};
  int64_t grain_ns_ = 0;  // instants that lie closer are one
  int64_t longest_pause_ns_ = 0;
  uint64_t steps_ = 0;
  engine::Instant end_;
  double time_weight_ = 0;
};

}  // namespace web
