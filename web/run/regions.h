// web/run/regions.h: memory for worlds, used again by the next.
//
// WebAssembly's memory never shrinks, and small blocks settle where a freed arena was: without
// this, new runs would each take more.

#pragma once

#include <memory>

#include "engine/world/arena.h"
#include "sim/scenario/scenario.h"

namespace web {

/// One that nobody else holds, to be held as long as its world lives. Null for a scenario with so
/// many machines that its arena may be larger than usual.
std::shared_ptr<engine::Region> lend_region(const sim::scenario::Scenario& scenario);

}  // namespace web
