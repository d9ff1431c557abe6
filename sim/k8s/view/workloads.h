// sim/k8s/view/workloads.h: what a cluster is asked to run, and the Services before it.
//
// A copy out of the store, which takes as long as there are such objects, however many pods they
// have. What belongs to the cluster itself (kube-system) is left out.

#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/world/world.h"

namespace sim::k8s::view {

struct Workloads {
  /// A Deployment, StatefulSet or DaemonSet.
  struct Owner {
    std::string key;
    std::string kind;
    std::string name;
    int64_t wanted = 0;
    int64_t available = 0;
  };
  /// One of an owner's templates.
  struct Version {
    std::string owner;  // its uid
    int64_t number = 0;
    bool is_old = false;
  };
  struct Budget {
    std::string key;
    std::string name;
    int64_t needed = 0;
    int64_t allowed = 0;  // evictions, now
  };
  struct Service {
    std::string key;
    std::string name;
    std::string ip;
    bool selects_pods = false;
    std::vector<std::string> ready;  // keys of the pods among its endpoints
  };

  std::vector<Owner> owners;
  std::map<std::string, Version> versions;  // by PodView::version
  std::vector<Budget> budgets;
  std::vector<Service> services;
};
Workloads look_at_workloads(const engine::World& world);

/// How long ago that node has last renewed its lease; nothing if it never has. By the node's own
/// clock, which wrote the time.
std::optional<engine::Duration> lease_age(const engine::World& world, const std::string& node);

struct PodView;
/// How much longer a pod tolerates the NoExecute taints of its node. Nothing: there are none, or it
/// does without end.
std::optional<engine::Duration> tolerance_left(const engine::World& world, const PodView& pod);

}  // namespace sim::k8s::view
