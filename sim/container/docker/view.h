// sim/container/docker/view.h: Docker's containers and images, for people to look at.
//
// Concept: look_at_images() copies what is there now. A Logbook looks at each new step once and
// notes what each container uses whenever that changes its course, so that any earlier position can
// be shown, with containers that have been removed. Neither writes to the arena.
// Lifetime: host memory. Bounded: a container with kSamplesMax samples gets more only when its
// state changes. Not modelled: containers that Docker has not made, such as those of pods.

#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "engine/world/world.h"

namespace sim::container::docker {

struct ImageView {
  struct Layer {
    std::string id;
    std::string made_by;
    int64_t bytes = 0;
    bool is_here = true;  // else it is still to be downloaded
  };
  std::string machine;
  std::string id;
  std::string name;
  std::vector<Layer> layers;  // the lowest first
};
/// With the one that is being pulled. Those that share layers are neighbours.
std::vector<ImageView> look_at_images(const engine::World& world);

/// The lines of `docker diff` of the container with that id, without the directories above them.
std::vector<std::string> written_by(const engine::World& world, std::string_view id);

class Logbook {
 public:
  static constexpr size_t kSamplesMax = 50'000;

  enum class State : uint8_t { kCreated, kRunning, kRestarting, kExited, kRemoved };
  /// What holds from a sample to the next.
  struct Course {
    State state = State::kCreated;
    bool is_throttled = false;
    bool waits = false;  // for a core
    bool oom_killed = false;
    int exit_code = 0;
    uint32_t cores = 0;  // that it computes on
    int64_t memory_bytes = 0;
    int64_t restarts = 0;
    bool operator==(const Course&) const = default;
  };
  struct Sample : Course {
    uint64_t step = 0;
    engine::Instant at;
    // All in all, until then.
    engine::Duration computed;
    uint32_t throttles = 0;
    int64_t peak_bytes = 0;
  };
  struct Entry {
    std::string id;
    std::string name;
    std::string machine;
    std::string image;         // its id
    int64_t memory_limit = 0;  // in bytes; 0: none
    int64_t cpu_limit = 0;     // in percent of a core; 0: none
    uint32_t cpu_weight = 0;
    std::vector<Sample> samples = {};
    std::vector<size_t> kills = {};  // the samples in which it was killed for its memory

    /// Empty if it was made after `position`.
    [[nodiscard]] std::span<const Sample> until(uint64_t position) const;
    /// Percent of a core that it has used in the second before `now`, or since it was made.
    [[nodiscard]] int64_t cpu_percent(engine::Instant now) const;
  };

  /// Steps that it knows cost nothing. REQUIRES: called after each step of its branch.
  void catch_up(const engine::World& world);
  /// What a branch that forks after `step` shares of it.
  [[nodiscard]] Logbook until(uint64_t step) const;
  /// Oldest first.
  [[nodiscard]] const std::vector<Entry>& entries() const { return entries_; }

 private:
  void note(Entry& entry, const Course& course, engine::Instant now) const;

  std::vector<Entry> entries_;
  uint64_t step_ = 0;
};

}  // namespace sim::container::docker
