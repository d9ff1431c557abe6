// sim/k8s/view/chronicle.h: what has happened to a cluster and when, which its world forgets.
//
// Concept: looks at each new step once, and notes the turns that people speak of. Notes carry their
// steps, so any earlier position can be shown; a branch begins with a copy of its past. Needs the
// world's trace. Lifetime: host memory. Bounded: kNotesMax of each topic.

#pragma once

#include <array>
#include <span>
#include <string>
#include <vector>

#include "sim/k8s/view/traffic.h"
#include "sim/k8s/view/truth.h"

namespace sim::k8s {
struct StoreEvent;
}

namespace sim::k8s::view {

class Chronicle {
 public:
  static constexpr size_t kNotesMax = 20'000;

  enum class Topic : uint8_t {
    kHealth,    // of the machine `name`; value: its Health from then on
    kNotReady,  // the node `name` is believed Ready no more
    kLeader,    // the machine `name` takes a lease from another
    kRestart,   // of a container of the pod with the key `name`; value: how many there have been
    kScale,     // the autoscaler with the key `name`; value: the pods that it wants
  };
  struct Note {
    uint64_t step = 0;
    engine::Instant at;
    std::string name;
    int64_t value = 0;
    // Of an autoscaler, in percent of what pods request; -1: not known.
    int64_t usage = -1;
    int64_t target = -1;
  };

  /// `api` is the machine with the API server. Steps that it knows cost nothing. REQUIRES: called
  /// after each step of the branch that this is of.
  void catch_up(const engine::World& world, std::string_view api);
  /// What a branch that forks at `place` shares of it. REQUIRES: the store of `world` is as it was
  /// there.
  [[nodiscard]] Chronicle until(const engine::TraceLog::Place& place,
                                const engine::World& world) const;

  /// Up to `position`, oldest first.
  [[nodiscard]] std::span<const Note> notes(Topic topic, uint64_t position) const;
  /// The last of these about `name`; null if there is none.
  [[nodiscard]] const Note* last(Topic topic, std::string_view name, uint64_t position) const;
  [[nodiscard]] const Traffic& traffic() const { return traffic_; }

 private:
  static constexpr size_t kTopics = 5;
  void note(Topic topic, std::string_view name, int64_t value, int64_t usage = -1,
            int64_t target = -1);
  void read(const StoreEvent& change);
  void read_health(const Healths& now);

  std::array<std::vector<Note>, kTopics> notes_;
  Traffic traffic_;
  engine::TraceLog::Place read_to_;
  int64_t revision_ = 0;  // 0: there is no store yet
};

}  // namespace sim::k8s::view
