// sim/container/runtime_view.h: the way to a machine's runtime from outside its world, for views.
//
// What is returned lies in the arena: it is only read, and not kept beyond the next step.

#pragma once

#include "sim/container/runtime.h"

namespace sim::container {

/// That of the machine with this number; null if it has none yet.
const Runtime* find_runtime(const engine::World& world, uint32_t machine);

/// An image whose layers are being downloaded.
struct Download {
  std::string name;
  const Image* image = nullptr;  // the registry keeps it
};
/// The one that the machine began last, until it is complete; else null.
const Download* find_download(const engine::World& world, uint32_t machine);

}  // namespace sim::container
