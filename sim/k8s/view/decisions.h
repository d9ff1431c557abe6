// sim/k8s/view/decisions.h: the scheduler's decisions about a pod, copied out of the world.

#pragma once

#include <string_view>
#include <vector>

#include "engine/world/world.h"
#include "sim/k8s/scheduler/explanation.h"

namespace sim::k8s::view {

/// Those that are still known of the pod "namespace/name", oldest first. Of an empty name: the
/// latest of all.
std::vector<scheduler::Explanation> decisions_about(const engine::World& world,
                                                    std::string_view pod);

/// The last of those where it lies in the world, to be read before the next step; null: none.
const scheduler::Explanation* last_decision(const engine::World& world, std::string_view pod);
/// When it was made, if its scheduler's clock was right.
engine::Instant instant_of(const scheduler::Explanation& decision);

}  // namespace sim::k8s::view
