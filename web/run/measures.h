// web/run/measures.h: what a run does over time, as curves.
//
// Reads each recorded event once, as history grows, into at most kBinsMax bins; when time outgrows
// them, they become wider. The axis is virtual time, or the steps where no time passes. Lengths
// of queues are those of buffered channels.
// Does not: touch the world. Not measured: memory, which events do not tell of.

#pragma once

#include <array>
#include <cstdint>
#include <vector>

#include "engine/world/trace.h"

namespace web {

class Measures {
 public:
  static constexpr size_t kBinsMax = 200;
  static constexpr size_t kQueuesMax = 5;

  struct Bin {
    uint64_t step = 0;  // the last one in it
    // At most, at a time.
    uint32_t goroutines = 0;
    uint32_t ready = 0;
    std::array<uint32_t, kQueuesMax> queues{};
    // All in all.
    uint32_t ran = 0;
    uint32_t sent = 0;  // packets
    uint32_t dropped = 0;
    double computed = 0;  // of all cores, in units of the axis
  };

  enum class Axis : uint8_t { kTime, kSteps };
  explicit Measures(Axis axis = Axis::kTime) : axis_(axis) {}

  /// Reads what was recorded since the last call.
  void catch_up(const engine::TraceLog& log);

  [[nodiscard]] Axis axis() const { return axis_; }
  /// Each as wide as width(), from 0 on.
  [[nodiscard]] const std::vector<Bin>& bins() const { return bins_; }
  /// In ns or steps.
  [[nodiscard]] int64_t width() const { return width_; }
  /// The channels whose lengths are in Bin::queues.
  [[nodiscard]] const std::vector<uint32_t>& queues() const { return queues_; }

 private:
  enum class State : uint8_t { kGone, kReady, kBusy };
  struct Task {
    uint32_t process = 0;
    State state = State::kGone;
  };

  void advance(int64_t to);
  /// What is so at a time goes on into it.
  [[nodiscard]] Bin next_bin() const;
  void widen();
  void read(const engine::TraceLog::Placed& placed);
  void change(uint32_t task, State state);
  void note_queue(uint32_t channel, uint64_t length);

  Axis axis_;
  engine::TraceLog::Place read_to_;
  std::vector<Bin> bins_{Bin()};
  int64_t width_ = 1;
  int64_t now_ = 0;
  std::vector<int64_t> computing_until_;  // one for each busy core
  std::vector<Task> tasks_;               // by id
  uint32_t alive_ = 0;
  uint32_t ready_ = 0;
  std::vector<uint32_t> queues_;
  std::array<uint32_t, kQueuesMax> lengths_{};
};

}  // namespace web
