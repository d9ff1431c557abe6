// web/run/capture.h: every packet of a run, as a capture on all links at once would show it.
//
// Concept: after each new step, catch_up() reads that step's events and copies the packets that it
// sent or lost out of the world; later steps tell what became of each. Entries carry the steps at
// which they were sent and ended, so any earlier position can be shown without reading again. A
// branch has its own capture, which begins as a copy of its past. Bounded: beyond kBytesMax only
// the headers are kept, beyond kPacketsMax nothing, and it says so. Beside the packets it keeps
// what else can be read only right after its step: incidents, notes of calls, and contexts, up to
// kNotesMax of each. Does not: touch the world.

#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "engine/view/view.h"
#include "engine/world/world.h"
#include "sim/grpc/call_notes.h"
#include "sim/net/net_view.h"

namespace web {

struct CapturedPacket {
  enum class Fate : uint8_t { kInFlight, kArrived, kDropped };

  /// Shared with the captures of other branches.
  std::shared_ptr<const sim::net::PacketView> packet;
  uint64_t sent_step = 0;
  uint64_t end_step = UINT64_MAX;  // in which it arrived or was dropped
  engine::Instant end_at = engine::kEndOfTime;
  Fate fate = Fate::kInFlight;
  sim::net::Drop reason{};  // of a dropped one
  bool is_cut_short = false;
  bool is_twin = false;  // the link made it, as a copy of another

  [[nodiscard]] bool in_flight_at(uint64_t position) const {
    return sent_step <= position && position < end_step;
  }
  /// It was dropped by then.
  [[nodiscard]] bool dropped_by(uint64_t position) const {
    return fate == Fate::kDropped && end_step <= position;
  }
};

/// What happened to a machine, or to the links.
struct NetIncident {
  enum Kind : uint8_t {
    kPrinted,
    kCrashed,
    kBooted,
    kPaused,
    kResumed,
    kCut,
    kMended,
    kLinkChanged
  };

  uint64_t step = 0;
  engine::Instant at;
  Kind kind = kPrinted;
  uint32_t machine = 0;   // 0: of links
  std::string text = {};  // the beginning of what was printed
};

/// A context after the step that made or ended it.
struct CapturedContext {
  uint64_t step = 0;
  engine::ContextView view;
};

class Capture {
 public:
  static constexpr size_t kNotesMax = 100'000;
  static constexpr size_t kPacketsMax = 300'000;
  static constexpr size_t kBytesMax = size_t{64} << 20;
  /// What is kept of a packet beyond that.
  static constexpr size_t kSnapBytes = 96;

  /// Reads what the step just taken has done. REQUIRES: called after each step, on the branch that
  /// this is of.
  void catch_up(const engine::World& world, bool has_network);
  /// The step it has read.
  [[nodiscard]] uint64_t steps() const { return step_; }
  /// What a branch that forks at `place` shares of it.
  [[nodiscard]] Capture until(const engine::TraceLog::Place& place) const;

  [[nodiscard]] const std::vector<CapturedPacket>& packets() const { return packets_; }
  /// Those that were on their way at some moment of `from <= step <= to`, in the order of sending.
  [[nodiscard]] std::vector<size_t> on_their_way(uint64_t from, uint64_t to) const;
  [[nodiscard]] bool full() const { return packets_.size() >= kPacketsMax; }
  /// What has happened to the entries, in order.
  struct Change {
    size_t place;
    bool is_end;  // its fate became known; else it was sent, and perhaps lost at once
  };
  [[nodiscard]] const std::vector<Change>& changes() const { return changes_; }
  [[nodiscard]] uint64_t step_of(const Change& change) const {
    return change.is_end ? packets_[change.place].end_step : packets_[change.place].sent_step;
  }
  [[nodiscard]] const std::vector<NetIncident>& incidents() const { return incidents_; }
  [[nodiscard]] const std::vector<sim::grpc::CallNote>& call_notes() const { return call_notes_; }
  /// Only of a run without a network, whose protocols would drown the program's own.
  [[nodiscard]] const std::vector<CapturedContext>& contexts() const { return contexts_; }

 private:
  struct Send {
    uint32_t from;
    uint32_t to;
    uint64_t hash;
    std::optional<sim::net::Drop> lost;
  };
  void read_network(const engine::World& world);
  void note_incident(const engine::World& world, const engine::TraceLog::Placed& placed);
  void note_context(const engine::World& world, const engine::Event& event);
  void add(sim::net::PacketView packet, bool is_twin);
  void add_sent(const engine::World& world, const std::vector<Send>& sends);
  /// The packet that this event tells of has arrived, or was dropped on its way.
  void end(const engine::TraceLog::Placed& placed, std::optional<sim::net::Drop> dropped);

  std::vector<CapturedPacket> packets_;
  std::vector<size_t> open_;  // places of those whose fate is not known
  engine::TraceLog::Place read_to_;
  uint64_t step_ = 0;
  std::vector<Change> changes_;
  std::vector<NetIncident> incidents_;
  std::vector<sim::grpc::CallNote> call_notes_;
  std::vector<CapturedContext> contexts_;
  size_t bytes_ = 0;
  size_t last_ended_ = SIZE_MAX;  // the place of what arrived or was dropped last
};

}  // namespace web
