// web/looks/pod_look.h: the colours of pods, and words for pods, nodes and amounts.

#pragma once

#include <cstdint>
#include <string>

#include "sim/k8s/view/cluster_view.h"
#include "web/ui/ui.h"

namespace web {

ImU32 pod_color(sim::k8s::view::PodLook look);

/// "250m", "1.5"
std::string cpu_text(int64_t milli);
/// "512 MiB", "1.5 GiB"
std::string memory_text(int64_t bytes);

/// "default/web-1: Running on node-1; asks for 250m CPU and 64 MiB; 2 restarts"
std::string pod_words(const sim::k8s::view::PodView& pod);
/// "node-1, zone a: ready; 3 pods; 1.5 of 2 CPU and 1 GiB of 4 GiB requested"
std::string node_words(const sim::k8s::view::NodeView& node);
/// "NotReady", "Ready, cordoned"
std::string node_state(const sim::k8s::view::NodeView& node);

}  // namespace web
