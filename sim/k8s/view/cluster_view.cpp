#include "sim/k8s/view/cluster_view.h"

#include <algorithm>
#include <utility>

#include "sim/k8s/api/object.h"
#include "sim/k8s/api/quantity.h"
#include "sim/k8s/store/local_store.h"

namespace sim::k8s::view {
namespace {

/// Taints that say what a node's conditions say already begin with this.
constexpr std::string_view kConditionTaint = "node.kubernetes.io/";

Amounts amounts_of(const Value& resources) {
  return {Quantity::from(resources["cpu"]).milli(), Quantity::from(resources["memory"]).value(),
          Quantity::from(resources["pods"]).value()};
}

void add(Amounts& sum, const Amounts& more, int64_t times = 1) {
  sum.cpu_milli += more.cpu_milli * times;
  sum.memory_bytes += more.memory_bytes * times;
  sum.pods += more.pods * times;
}

// As the scheduler counts it: all containers together, or an init container that needs more.
Amounts requests_of(const Value& spec) {
  Amounts sum;
  for (const Value& each : spec["containers"].items()) {
    add(sum, amounts_of(each["resources"]["requests"]));
  }
  Amounts sidecars;
  Amounts starting;
  for (const Value& each : spec["initContainers"].items()) {
    Amounts needs = amounts_of(each["resources"]["requests"]);
    if (each["restartPolicy"].text() == "Always") {
      add(sum, needs);
      add(sidecars, needs);
      needs = sidecars;
    } else {
      add(needs, sidecars);
    }
    starting.cpu_milli = std::max(starting.cpu_milli, needs.cpu_milli);
    starting.memory_bytes = std::max(starting.memory_bytes, needs.memory_bytes);
  }
  sum.cpu_milli = std::max(sum.cpu_milli, starting.cpu_milli);
  sum.memory_bytes = std::max(sum.memory_bytes, starting.memory_bytes);
  add(sum, amounts_of(spec["overhead"]));
  sum.pods = 1;
  return sum;
}

bool is_trouble(std::string_view reason) {
  for (const std::string_view each :
       {"CrashLoopBackOff", "ErrImagePull", "ImagePullBackOff", "InvalidImageName", "Error",
        "OOMKilled", "CreateContainerError", "CreateContainerConfigError", "RunContainerError"}) {
    if (reason == each) return true;
  }
  return false;
}

// What its containers wait for, or ended with: the first that has something to tell.
std::string_view reason_in(const Value& statuses) {
  for (const Value& each : statuses.items()) {
    const Value& state = each["state"];
    const std::string_view waiting = state["waiting"]["reason"].text();
    if (!waiting.empty() && waiting != "PodInitializing") return waiting;
    const Value& ended = state["terminated"];
    if (ended && ended["exitCode"].integer() != 0) return ended["reason"].text("Error");
  }
  return {};
}

void judge(const Value& pod, PodView& out) {
  const Value& status = pod["status"];
  const std::string_view phase = status["phase"].text("Pending");
  out.has_ended = phase == "Succeeded" || phase == "Failed";
  std::string_view reason = reason_in(status["initContainerStatuses"]);
  if (reason.empty()) reason = reason_in(status["containerStatuses"]);
  if (phase == "Succeeded") {
    out.look = PodLook::kDone;
    out.status = "Completed";
  } else if (phase == "Failed") {
    out.look = PodLook::kFailing;
    out.status = status["reason"].text(reason.empty() ? phase : reason);
  } else if (is_being_deleted(pod)) {
    out.look = PodLook::kEnding;
    out.status = "Terminating";
  } else if (out.node.empty()) {
    out.look = PodLook::kPending;
    out.status = condition_of(pod, "PodScheduled")["reason"].text(phase);
  } else if (is_trouble(reason)) {
    out.look = PodLook::kFailing;
    out.status = reason;
  } else {
    const bool is_ready = condition_is_true(pod, "Ready");
    out.look = is_ready ? PodLook::kReady : PodLook::kStarting;
    out.status = !reason.empty()      ? reason
                 : is_ready           ? "Running"
                 : phase == "Running" ? "Not ready"
                                      : phase;
  }
}

void read_family(const Value& pod, PodView& out) {
  out.family = out.name;
  const std::string_view owner = controller_of(pod)["name"].text();
  if (owner.empty() || out.name.size() <= owner.size() || !out.name.starts_with(owner)) return;
  out.family = owner;
  out.tag = out.name.substr(owner.size() + 1);
  const std::string_view hash = labels_of(pod)["pod-template-hash"].text();
  if (!hash.empty() && owner.size() > hash.size())
    out.family.resize(owner.size() - hash.size() - 1);
  // A StatefulSet's label has the revision's whole name, a DaemonSet's its end.
  const std::string_view revision = labels_of(pod)["controller-revision-hash"].text(hash);
  out.version = out.space + "/" + out.family + "-";
  out.version += revision.substr(revision.rfind('-') + 1);
}

std::string_view message_of(const Value& pod) {
  for (const Value& each : pod["status"]["containerStatuses"].items()) {
    const std::string_view message = each["state"]["waiting"]["message"].text();
    if (!message.empty()) return message;
  }
  return pod["status"]["message"].text(condition_of(pod, "PodScheduled")["message"].text());
}

auto place_of(std::vector<const PodView*>& all, const PodView& pod) {
  return std::lower_bound(all.begin(), all.end(), &pod,
                          [](const PodView* a, const PodView* b) { return a->key < b->key; });
}

}  // namespace

int64_t restarts_of(const Value& pod) {
  int64_t sum = 0;
  for (const Value& each : pod["status"]["containerStatuses"].items()) {
    sum += each["restartCount"].integer();
  }
  return sum;
}

PodView look_at_pod(const Value& object) {
  PodView pod;
  pod.space = namespace_of(object);
  pod.name = name_of(object);
  pod.node = object["spec"]["nodeName"].text();
  pod.requested = requests_of(object["spec"]);
  pod.restarts = restarts_of(object);
  pod.message = message_of(object);
  read_family(object, pod);
  judge(object, pod);
  return pod;
}

std::string_view kind_prefix(std::string_view key, const Value& object) {
  size_t behind = name_of(object).size();
  if (const std::string_view space = namespace_of(object); !space.empty()) {
    behind += space.size() + 1;
  }
  return key.substr(0, key.size() - std::min(behind, key.size()));
}

void ClusterView::reset() {
  const uint64_t version = version_;
  *this = ClusterView();
  version_ = version + 1;
}

void ClusterView::catch_up(const engine::World& world) {
  const LocalStore* const store = find_store(world);
  if (store == nullptr) {
    if (revision_ != 0) reset();
    return;
  }
  if (store->revision() == revision_) return;
  const std::deque<StoreEvent>& changes = store->changes();
  const int64_t known_from = store->revision() - static_cast<int64_t>(changes.size());
  if (revision_ == 0 || revision_ > store->revision() || revision_ < known_from) {
    reset();
    for (const auto& [key, object] : store->objects()) take(key, object, true);
  } else {
    for (auto i = static_cast<size_t>(revision_ - known_from); i < changes.size(); ++i) {
      const StoreEvent& change = changes[i];
      if (change.deleted) {
        drop(change.key, change.value);
      } else {
        take(change.key, change.value, !change.previous);
      }
    }
  }
  revision_ = store->revision();
  ++version_;
}

void ClusterView::take(const std::string& key, const Value& object, bool is_new) {
  if (is_new) {
    const std::string_view prefix = kind_prefix(key, object);
    auto kind = kinds_.find(prefix);
    if (kind == kinds_.end()) {
      kind = kinds_
                 .emplace(prefix, KindView{std::string(kind_of(object)),
                                           std::string(api_version_of(object)), 0})
                 .first;
    }
    ++kind->second.count;
  }
  if (key.starts_with(kPodKeys)) take_pod(key, object);
  if (key.starts_with(kNodeKeys)) take_node(key, object);
}

void ClusterView::drop(const std::string& key, const Value& object) {
  const auto kind = kinds_.find(kind_prefix(key, object));
  if (kind != kinds_.end() && --kind->second.count == 0) kinds_.erase(kind);
  if (const auto pod = pods_.find(key); pod != pods_.end()) {
    unplace(pod->second);
    pods_.erase(pod);
  }
  if (!key.starts_with(kNodeKeys)) return;
  const auto node = nodes_.find(name_of(object));
  if (node == nodes_.end()) return;
  if (node->second.pods.empty()) {
    nodes_.erase(node);
    return;
  }
  // Only its pods speak of it now.
  NodeView rest;
  rest.name = node->second.name;
  rest.requested = node->second.requested;
  rest.pods = std::move(node->second.pods);
  node->second = std::move(rest);
}

void ClusterView::take_node(const std::string& key, const Value& object) {
  NodeView& node = nodes_[std::string(name_of(object))];
  node.key = key;
  node.name = name_of(object);
  node.zone = labels_of(object)["topology.kubernetes.io/zone"].text();
  const std::string_view ready = condition_of(object, "Ready")["status"].text();
  node.is_ready = ready == "True";
  node.is_heard_of = ready != "Unknown";
  node.is_cordoned = object["spec"]["unschedulable"].truth();
  node.allocatable = amounts_of(object["status"]["allocatable"]);
  node.taints.clear();
  for (const Value& taint : object["spec"]["taints"].items()) {
    std::string text(taint["key"].text());
    if (text.starts_with(kConditionTaint)) continue;
    if (const std::string_view value = taint["value"].text(); !value.empty()) {
      text += '=';
      text += value;
    }
    text += ':';
    text += taint["effect"].text();
    node.taints.push_back(std::move(text));
  }
  node.pressures.clear();
  for (const Value& condition : object["status"]["conditions"].items()) {
    if (condition["type"].text() == "Ready" || condition["status"].text() != "True") continue;
    node.pressures.emplace_back(condition["type"].text());
  }
}

void ClusterView::take_pod(const std::string& key, const Value& object) {
  const auto [at, is_new] = pods_.try_emplace(key);
  PodView& pod = at->second;
  if (!is_new) unplace(pod);
  pod = look_at_pod(object);
  pod.key = key;
  place(pod);
}

void ClusterView::unplace(const PodView& pod) {
  --looks_[static_cast<size_t>(pod.look)];
  const auto node = nodes_.find(pod.node);
  std::vector<const PodView*>& all =
      pod.node.empty() || node == nodes_.end() ? without_node_ : node->second.pods;
  const auto at = place_of(all, pod);
  if (at != all.end() && *at == &pod) all.erase(at);
  if (&all == &without_node_) return;
  if (!pod.has_ended) add(node->second.requested, pod.requested, -1);
  if (all.empty() && node->second.key.empty()) nodes_.erase(node);
}

void ClusterView::place(const PodView& pod) {
  ++looks_[static_cast<size_t>(pod.look)];
  if (pod.node.empty()) {
    without_node_.insert(place_of(without_node_, pod), &pod);
    return;
  }
  NodeView& node = nodes_[pod.node];
  if (node.name.empty()) node.name = pod.node;
  node.pods.insert(place_of(node.pods, pod), &pod);
  if (!pod.has_ended) add(node.requested, pod.requested);
}

std::vector<std::string> changes_since(const engine::World& world, int64_t& revision) {
  std::vector<std::string> sentences;
  const LocalStore* const store = find_store(world);
  const int64_t now = store == nullptr ? 0 : store->revision();
  const int64_t from = std::exchange(revision, now);
  if (from == 0 || from >= now) return sentences;
  const std::deque<StoreEvent>& changes = store->changes();
  const int64_t known_from = now - static_cast<int64_t>(changes.size());
  for (auto i = static_cast<size_t>(std::max(from - known_from, int64_t{0})); i < changes.size();
       ++i) {
    const StoreEvent& change = changes[i];
    std::string sentence(kind_of(change.value));
    sentence += ' ';
    const std::string_view space = namespace_of(change.value);
    if (!space.empty()) sentence.append(space) += '/';
    sentence += name_of(change.value);
    sentence += change.deleted ? " is deleted" : change.previous ? " changes" : " is created";
    sentences.push_back(std::move(sentence));
  }
  return sentences;
}

}  // namespace sim::k8s::view
