// sim/k8s/view/stored.h: what the sources of this folder share: finding things in a world.

#pragma once

#include "sim/k8s/api/object.h"
#include "sim/k8s/store/local_store.h"
#include "sim/k8s/view/cluster_view.h"
#include "sim/net/cluster.h"

namespace sim::k8s::view {

/// REQUIRES: the world has machines, as that of every scenario with a cluster has.
inline const net::Cluster& machines_of(const engine::World& world) {
  return *static_cast<const net::Cluster*>(world.state().model);
}

/// Absent if there is no such object.
inline const Value& stored(const engine::World& world, std::string_view key) {
  const LocalStore* const store = find_store(world);
  if (store == nullptr) return kNothing;
  const auto found = store->objects().find(key);
  return found == store->objects().end() ? kNothing : found->second;
}

/// Calls `visit(key, object)` for those whose keys begin with `prefix`.
template <class Visit>
void each_stored(const engine::World& world, std::string_view prefix, Visit visit) {
  const LocalStore* const store = find_store(world);
  if (store == nullptr) return;
  const auto& all = store->objects();
  for (auto at = all.lower_bound(prefix); at != all.end() && at->first.starts_with(prefix); ++at) {
    visit(at->first, at->second);
  }
}

/// The machine in a Lease's "cp-1_6f1c".
inline std::string_view holder_of(const Value& lease) {
  const std::string_view identity = lease["spec"]["holderIdentity"].text();
  return identity.substr(0, identity.find('_'));
}

}  // namespace sim::k8s::view
