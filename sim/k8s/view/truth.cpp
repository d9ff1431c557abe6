#include "sim/k8s/view/truth.h"

#include <algorithm>
#include <set>

#include "sim/container/runtime_view.h"
#include "sim/k8s/client/candidates.h"
#include "sim/k8s/view/stored.h"

namespace sim::k8s::view {
namespace {

using Containers = std::span<const engine::Ref<container::Container>>;

Containers containers_on(const engine::World& world, uint32_t machine) {
  const container::Runtime* const runtime = container::find_runtime(world, machine);
  return runtime == nullptr ? Containers() : runtime->containers();
}

/// Oldest first. Source of the labels here and below: the kubelet's, by the CRI.
std::vector<const container::Container*> containers_of(const engine::World& world,
                                                       const PodView& pod) {
  std::vector<const container::Container*> out;
  const net::Cluster::Member* const member = machines_of(world).find(pod.node);
  if (member == nullptr) return out;
  const std::string_view uid = uid_of(stored(world, pod.key));
  for (const auto& each : containers_on(world, member->machine->id())) {
    if (each->config().labels["io.kubernetes.pod.uid"].text() == uid) out.push_back(each.get());
  }
  return out;
}

}  // namespace

Healths unwell_machines(const engine::World& world, std::string_view api) {
  Healths out;
  const net::Cluster& cluster = machines_of(world);
  const net::Cluster::Member* const server = cluster.find(api);
  if (server == nullptr) return out;
  std::set<std::string_view> apart;  // machines and zones
  for (const net::Network::Cut& cut : cluster.network().cuts()) {
    if (cut.from == api || cut.from == server->machine->zone()) apart.insert(cut.to);
    if (cut.to == api || cut.to == server->machine->zone()) apart.insert(cut.from);
  }
  for (const net::Cluster::Member& member : cluster.members()) {
    const node::Machine& machine = *member.machine;
    if (&member != server && (apart.contains(machine.name()) || apart.contains(machine.zone()))) {
      out[machine.name()] = Health::kCutOff;
    }
    if (machine.is_paused()) out[machine.name()] = Health::kPaused;
    if (!machine.is_up()) out[machine.name()] = Health::kOff;
  }
  return out;
}

bool really_runs(const engine::World& world, const PodView& pod) {
  return std::ranges::any_of(containers_of(world, pod), &container::Container::is_running);
}

std::string last_words(const engine::World& world, const PodView& pod) {
  std::string_view words;
  for (const container::Container* each : containers_of(world, pod)) {
    if (!each->log().empty()) words = each->log()[each->log().size() - 1].text;
  }
  return std::string(words.substr(0, words.find('\n')));
}

std::string pod_at(const engine::World& world, net::Ip ip) {
  const net::Port* const port = machines_of(world).network().port_of(ip);
  if (port == nullptr) return {};
  for (const auto& each : containers_on(world, port->machine_id())) {
    if (!each->config().network || &each->stack() != port) continue;
    const Value& labels = each->config().labels;
    return std::string(kPodKeys)
        .append(labels["io.kubernetes.pod.namespace"].text())
        .append("/")
        .append(labels["io.kubernetes.pod.name"].text());
  }
  return {};
}

std::vector<Election> elections(const engine::World& world) {
  std::vector<Election> out;
  const auto* const candidates = engine::find_world_local<Candidates>(world);
  if (candidates == nullptr) return out;
  for (const auto& [who, candidate] : candidates->all) {
    const net::Cluster::Member* const member = machines_of(world).find(who.second);
    if (member == nullptr) continue;
    const std::string key = std::string(kLeaseKeys) + who.first;
    if (out.empty() || out.back().key != key) {
      out.push_back(
          {key, split_key(who.first).name, std::string(holder_of(stored(world, key))), {}});
    }
    out.back().runners.push_back(
        {who.second, member->machine->memory_of(candidate.process) != nullptr, candidate.leads,
         std::max(candidate.until - world.state().now, engine::Duration{}), candidate.length});
  }
  std::erase_if(out, [](const Election& each) { return each.runners.size() < 2; });
  return out;
}

}  // namespace sim::k8s::view
