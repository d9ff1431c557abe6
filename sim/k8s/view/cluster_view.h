// sim/k8s/view/cluster_view.h: the nodes and pods of a world's cluster, for people to look at.
//
// Concept: a copy in host memory that follows the API server's store: it takes in what has changed
// since it last looked, and starts over if the store no longer knows that. Looking never writes to
// the arena and takes no handle on a value there. Lifetime: host memory; pointers between its nodes
// and pods hold until the next catch_up().
// Source: what `kubectl get` and `kubectl describe node` tell of them.

#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "engine/world/world.h"
#include "sim/json/value.h"

namespace sim::k8s::view {

/// Where the keys of some kinds begin in the store.
inline constexpr std::string_view kPodKeys = "/registry/pods/";
inline constexpr std::string_view kNodeKeys = "/registry/nodes/";
inline constexpr std::string_view kServiceKeys = "/registry/services/";
inline constexpr std::string_view kLeaseKeys = "/registry/coordination.k8s.io/leases/";
/// The namespace of what belongs to the cluster itself.
inline constexpr std::string_view kSystemSpace = "kube-system";

enum class PodLook : uint8_t {
  kReady,     // runs, and takes requests
  kStarting,  // has a node, but is not ready
  kPending,   // has no node
  kEnding,    // is being deleted
  kFailing,   // has failed, or crashes again and again
  kDone,      // has succeeded
};
inline constexpr size_t kPodLooks = 6;

struct Amounts {
  int64_t cpu_milli = 0;
  int64_t memory_bytes = 0;
  int64_t pods = 0;
};

struct PodView {
  std::string key;  // in the store
  std::string space;
  std::string name;
  std::string node;    // empty: none yet
  std::string status;  // "Running", "CrashLoopBackOff"
  PodLook look = PodLook::kPending;
  bool has_ended = false;  // and holds no room on its node any more
  Amounts requested;
  int64_t restarts = 0;
  std::string family;   // "web" of web-5d9c7b-k8rtd; of a pod on its own, its name
  std::string tag;      // "k8rtd"; may be empty
  std::string version;  // "namespace/name" of the ReplicaSet or ControllerRevision that it is of
  std::string message;  // why it waits or has failed, as its status says

  /// "web-k8rtd"
  [[nodiscard]] std::string short_name() const { return tag.empty() ? family : family + "-" + tag; }
};
/// Without its key.
PodView look_at_pod(const json::Value& object);
int64_t restarts_of(const json::Value& pod);

struct NodeView {
  std::string key;  // empty: there is no such node any more, but pods that were bound to it
  std::string name;
  std::string zone;
  bool is_ready = false;
  bool is_heard_of = true;  // false: its kubelet has not reported for too long
  bool is_cordoned = false;
  std::vector<std::string> taints;     // "gpu=true:NoSchedule", without those of its conditions
  std::vector<std::string> pressures;  // "MemoryPressure"
  Amounts allocatable;
  Amounts requested;                 // by pods that have not ended
  std::vector<const PodView*> pods;  // by key
};

/// A kind of objects that there are.
struct KindView {
  std::string kind;         // "Deployment"
  std::string api_version;  // "apps/v1"
  size_t count = 0;
};

class ClusterView {
 public:
  /// REQUIRES: called between steps, outside any scope.
  void catch_up(const engine::World& world);
  /// Another history follows: what was seen counts no more.
  void reset();

  /// Counts what it has taken in; a cheap way to see that something has changed.
  [[nodiscard]] uint64_t version() const { return version_; }
  /// Of the store; 0: there is none yet.
  [[nodiscard]] int64_t revision() const { return revision_; }
  [[nodiscard]] const std::map<std::string, NodeView, std::less<>>& nodes() const { return nodes_; }
  [[nodiscard]] const std::map<std::string, PodView, std::less<>>& pods() const { return pods_; }
  [[nodiscard]] const std::vector<const PodView*>& without_node() const { return without_node_; }
  /// How many pods look like that.
  [[nodiscard]] size_t count(PodLook look) const { return looks_[static_cast<size_t>(look)]; }
  /// By the beginning of their keys: "/registry/apps/deployments/".
  [[nodiscard]] const std::map<std::string, KindView, std::less<>>& kinds() const { return kinds_; }

 private:
  void take(const std::string& key, const json::Value& object, bool is_new);
  void drop(const std::string& key, const json::Value& object);
  void take_node(const std::string& key, const json::Value& object);
  void take_pod(const std::string& key, const json::Value& object);
  void unplace(const PodView& pod);
  void place(const PodView& pod);

  uint64_t version_ = 0;
  int64_t revision_ = 0;
  std::map<std::string, NodeView, std::less<>> nodes_;
  std::map<std::string, PodView, std::less<>> pods_;
  std::vector<const PodView*> without_node_;
  std::map<std::string, KindView, std::less<>> kinds_;
  std::array<size_t, kPodLooks> looks_{};
};

/// What was written to the store since `revision`, which moves on: "Pod default/web-1 changes". As
/// far as the store knows it; nothing when `revision` is 0.
std::vector<std::string> changes_since(const engine::World& world, int64_t& revision);

/// Where keys of objects of that one's kind begin.
std::string_view kind_prefix(std::string_view key, const json::Value& object);

}  // namespace sim::k8s::view
