// web/run/sequence.h: the packets of a run as a sequence diagram: how far down each thing lies.
//
// Concept: depth grows with time, measured in flights of a packet, so that lines slant alike on any
// link. Long silences shrink, and what happens in one instant gets room for its words. It is read
// once, in order, and no depth depends on what comes later; everything has its step, so that any
// earlier position can be shown. Depths are pixels at the smallest size of letters.
// Not shown: packets that stay within one machine. Does not: draw.

#pragma once

#include <cstdint>
#include <vector>

#include "web/run/cargo.h"

namespace web {

class Sequence {
 public:
  static constexpr double kRow = 19;     // a line of words
  static constexpr double kFlight = 30;  // a packet's way, if nothing else happens meanwhile

  struct Point {
    uint64_t step = UINT64_MAX;
    double depth = 0;
  };
  /// The clock has moved.
  struct Tick {
    Point point;
    engine::Instant at;
    bool ends_silence = false;  // the time before it is not to scale
  };
  struct Line {
    size_t place = 0;  // in the capture
    Point sent;
    Point ended;
    Cargo::Kind kind = Cargo::kAck;
    bool has_row = false;  // room was made for its words
    /// What its sender may have unanswered, and has, in bytes; 0: not known.
    uint32_t window = 0;
    uint32_t window_used = 0;
    uint32_t window_before = 0;     // at that sender's packet before
    bool is_stream_window = false;  // of an HTTP/2 stream; else TCP's congestion window
  };
  /// A request, from when it was sent until its response had arrived or it was reset.
  struct Lane {
    size_t flow = 0;
    size_t exchange = 0;
    size_t place = 0;   // of its first packet
    uint32_t slot = 0;  // the first that was free
    Point begun;
    std::vector<Point> pieces;  // where some of the response was handed over
    Point ended;
    bool failed = false;
    /// From and until when, in turns, bytes of it had arrived and lay behind a missing packet.
    std::vector<Point> held;
    uint64_t held_to = 0;        // the end of those bytes
    int64_t unanswered[2] = {};  // bytes of DATA that no WINDOW_UPDATE has given back, by side
  };

  /// Reads on up to `position`. REQUIRES: always the same branch; `talks` has caught up.
  void catch_up(const Capture& capture, const Conversations& talks, uint64_t position);

  [[nodiscard]] const std::vector<Tick>& ticks() const { return ticks_; }
  [[nodiscard]] const std::vector<Line>& lines() const { return lines_; }
  [[nodiscard]] const std::vector<Lane>& lanes() const { return lanes_; }
  /// Of Capture::incidents(), place by place.
  [[nodiscard]] const std::vector<Point>& incidents() const { return incidents_; }
  /// Of the packet at that place of the capture; null: it has none.
  [[nodiscard]] const Line* line_of(size_t place) const;
  /// How deep the present lies at `position`, when the clock shows `now`.
  [[nodiscard]] double depth_at(uint64_t position, engine::Instant now) const;
  /// Whether by then several requests were open at once; whether a sender's window has mattered.
  [[nodiscard]] bool is_crowded(uint64_t position) const { return crowded_from_ <= position; }
  [[nodiscard]] bool is_bulky(uint64_t position) const { return bulky_from_ <= position; }

 private:
  struct Sender {
    double line = -kRow;  // depths of its last line, and of its last row of words
    double row = -kRow;
    engine::Instant burst_at;
    int burst_rows = 0;
  };
  struct Talk {
    std::vector<size_t> open;  // lanes
    size_t exchanges = 0;      // that have got a lane
    uint64_t arrived[2] = {};
    uint32_t window[2] = {};
  };
  /// The state after a step in which something happened.
  struct Level {
    Point point;
    engine::Instant at;
    int64_t flight_ns = 0;
  };

  void move_to(uint64_t step, engine::Instant at);
  /// Makes room for words of `machine`, unless it has just had many. True if it did.
  bool make_row(uint32_t machine, bool insists);
  void take_incident(const NetIncident& incident, const Conversations& talks);
  void take_sent(const CapturedPacket& entry, const Conversations& talks, size_t place);
  void take_end(const CapturedPacket& entry, const Conversations& talks, size_t place);
  void follow_sent(const Flow& flow, size_t number, const FlowPacket& packet, Line& line);
  Lane* lane_of(const Talk& talk, size_t exchange);
  void close(Lane& lane, bool failed);
  void close_all(Talk& talk);

  std::vector<Tick> ticks_;
  std::vector<Line> lines_;
  std::vector<Lane> lanes_;
  std::vector<Point> incidents_;
  std::vector<Level> levels_;
  std::vector<Sender> senders_;  // by machine
  std::vector<Talk> talks_;      // by flow
  std::vector<uint8_t> slots_;   // whether each is taken
  Level now_{{0, 0}, {}, engine::kMillisecond.ns};
  size_t next_change_ = 0;
  uint64_t crowded_from_ = UINT64_MAX;
  uint64_t bulky_from_ = UINT64_MAX;
};

}  // namespace web
