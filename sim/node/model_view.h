// sim/node/model_view.h: a read-only picture of the models of scheduling that run in a world.
//
// For GoRuntime and ThreadPool alike: what each core does, where the other tasks are, and what it
// has cost so far. A copy in host memory, as the views of engine/view are.

#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/world/world.h"

namespace sim::node {

struct ModelView {
  struct Core {
    uint32_t thread = 0;           // numbered from 1 as they are made; 0: the core is idle
    std::optional<uint32_t> task;  // none: its thread looks for work
  };

  bool has_goroutines = false;  // otherwise a task keeps its thread
  std::vector<Core> cores;
  // The tasks that are on no core.
  uint32_t ready = 0;
  uint32_t queued_for_thread = 0;  // of a pool
  uint32_t in_io = 0;
  uint32_t in_syscall = 0;
  uint32_t ended = 0;  // of those that the first one spawned
  bool is_done = false;

  uint32_t threads = 0;
  uint32_t threads_most = 0;
  int64_t memory_bytes = 0;
  int64_t memory_bytes_most = 0;
  engine::Duration elapsed;
  engine::Duration lost;  // to creating, switching and searching
};

/// The models that exist now, oldest first. REQUIRES: between steps, outside any scope.
std::vector<ModelView> look_at_models(const engine::World& world);

}  // namespace sim::node
