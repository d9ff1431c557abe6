#include "sim/k8s/view/workloads.h"

#include <algorithm>

#include "sim/k8s/api/time.h"
#include "sim/k8s/view/stored.h"
#include "sim/text/ascii.h"

namespace sim::k8s::view {
namespace {

void read_owners(const engine::World& world, Workloads& out) {
  std::map<std::string, int64_t> newest;  // by the owner's uid
  each_stored(world, "/registry/apps/", [&](const std::string& key, const Value& object) {
    if (namespace_of(object) == kSystemSpace) return;
    const std::string_view kind = kind_of(object);
    const Value& status = object["status"];
    if (kind != "ReplicaSet" && kind != "ControllerRevision") {
      const bool is_daemon = kind == "DaemonSet";
      out.owners.push_back(
          {key, std::string(kind), std::string(name_of(object)),
           (is_daemon ? status["desiredNumberScheduled"] : object["spec"]["replicas"]).integer(),
           status[is_daemon ? "numberAvailable" : "availableReplicas"].integer()});
      return;
    }
    const int64_t number =
        text::whole_number<int64_t>(annotation_of(object, "deployment.kubernetes.io/revision"))
            .value_or(object["revision"].integer());
    const std::string owner(controller_of(object)["uid"].text());
    out.versions[key_of(object)] = {owner, number, false};
    newest[owner] = std::max(newest[owner], number);
  });
  for (auto& [name, version] : out.versions)
    version.is_old = version.number < newest[version.owner];
}

void read_services(const engine::World& world, Workloads& out) {
  each_stored(world, kServiceKeys, [&](const std::string& key, const Value& object) {
    if (namespace_of(object) == kSystemSpace) return;
    Workloads::Service service{key,
                               std::string(name_of(object)),
                               std::string(object["spec"]["clusterIP"].text()),
                               object["spec"].contains("selector"),
                               {}};
    const std::string pods = std::string(kPodKeys).append(namespace_of(object)) + "/";
    const std::string slices = "/registry/discovery.k8s.io/endpointslices/" + key_of(object);
    each_stored(world, slices, [&](const std::string&, const Value& slice) {
      if (labels_of(slice)["kubernetes.io/service-name"].text() != service.name) return;
      for (const Value& endpoint : slice["endpoints"].items()) {
        if (!endpoint["conditions"]["ready"].truth() || !endpoint["targetRef"]) continue;
        service.ready.push_back(pods + std::string(endpoint["targetRef"]["name"].text()));
      }
    });
    out.services.push_back(std::move(service));
  });
}

}  // namespace

Workloads look_at_workloads(const engine::World& world) {
  Workloads out;
  read_owners(world, out);
  read_services(world, out);
  each_stored(world, "/registry/policy/poddisruptionbudgets/",
              [&](const std::string& key, const Value& object) {
                const Value& status = object["status"];
                out.budgets.push_back({key, std::string(name_of(object)),
                                       status["desiredHealthy"].integer(),
                                       status["disruptionsAllowed"].integer()});
              });
  return out;
}

std::optional<engine::Duration> lease_age(const engine::World& world, const std::string& node) {
  const Value& lease = stored(world, std::string(kLeaseKeys) + "kube-node-lease/" + node);
  if (!lease) return {};
  const net::Cluster::Member* const member = machines_of(world).find(node);
  if (member == nullptr) return {};
  const int64_t now_ns = member->machine->wall_clock().unix_ns(world.state().now);
  return engine::Duration{std::max<int64_t>(0, now_ns - nanoseconds(lease["spec"]["renewTime"]))};
}

std::optional<engine::Duration> tolerance_left(const engine::World& world, const PodView& pod) {
  constexpr int64_t kSecondsMost = 1'000'000'000;
  std::optional<engine::Duration> least;
  const int64_t now_ns = node::Clock({}).unix_ns(world.state().now);
  const Value& node = stored(world, std::string(kNodeKeys) + pod.node);
  for (const Value& taint : node["spec"]["taints"].items()) {
    if (taint["effect"].text() != "NoExecute" || !taint["timeAdded"]) continue;
    for (const Value& each : stored(world, pod.key)["spec"]["tolerations"].items()) {
      if (each["key"].text() != taint["key"].text() || !each["tolerationSeconds"]) continue;
      const int64_t seconds =
          std::clamp<int64_t>(each["tolerationSeconds"].integer(), 0, kSecondsMost);
      const engine::Duration left{std::max<int64_t>(
          0, nanoseconds(taint["timeAdded"]) - now_ns + seconds * engine::kSecond.ns)};
      least = std::min(left, least.value_or(left));
    }
  }
  return least;
}

}  // namespace sim::k8s::view
