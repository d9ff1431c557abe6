// sim/k8s/view/truth.h: what is so in a cluster, whatever its API server believes.
//
// Concept: read from the machines, the network and the container runtimes rather than the store.
// Everything is copied out of the world. All REQUIRE: called between steps, outside any scope.

#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/world/world.h"
#include "sim/net/address.h"

namespace sim::k8s::view {

/// Of a machine; the last that holds.
enum class Health : uint8_t {
  kWell,
  kCutOff,  // from the API server, at least one way
  kPaused,
  kOff,
};
using Healths = std::map<std::string, Health, std::less<>>;
/// The machines that are not well. `api` is the one with the API server.
Healths unwell_machines(const engine::World& world, std::string_view api);

struct PodView;
/// Whether a container of that pod runs on its node.
bool really_runs(const engine::World& world, const PodView& pod);
/// The last line that a container of it has printed, as far as its node keeps them.
std::string last_words(const engine::World& world, const PodView& pod);
/// The key in the store of the pod that has this address; empty: none has.
std::string pod_at(const engine::World& world, net::Ip ip);

/// A lease that several machines compete for.
struct Election {
  struct Runner {
    std::string machine;
    bool is_alive = false;
    bool leads = false;  // as it believes
    /// By its own clock: until a leader must stop, or until another may take over.
    engine::Duration left;
    engine::Duration length;
  };
  std::string key;     // of the Lease
  std::string name;    // "kube-scheduler"
  std::string holder;  // the machine whose name stands in it
  std::vector<Runner> runners;
};
std::vector<Election> elections(const engine::World& world);

}  // namespace sim::k8s::view
