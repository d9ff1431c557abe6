#include "sim/k8s/view/gist.h"

#include "sim/k8s/view/stored.h"

namespace sim::k8s::view {
namespace {

Gist gist_of_pod(const StoreEvent& change) {
  const PodView is = look_at_pod(change.value);
  const std::string name = is.short_name();
  if (change.deleted) return {"Pod " + name + " was removed"};
  if (!change.previous) return {"Pod " + name + " was created"};
  const PodView was = look_at_pod(change.previous);
  if (is.node != was.node) return {name + " was given to " + is.node};
  if (is.look == PodLook::kEnding && was.look != is.look) return {name + " was told to end"};
  if (is.restarts > was.restarts) return {name + " was started again"};
  if (is.status == was.status) return {"Pod " + name + " changed", false, false};
  if (is.look == PodLook::kReady) return {name + " became ready"};
  return {name + " now counts as " + is.status};
}

}  // namespace

Gist gist_of(const StoreEvent& change) {
  const Value& is = change.value;
  const Value& was = change.previous;
  if (kind_of(is) == "Pod") return gist_of_pod(change);
  const std::string name = std::string(kind_of(is)).append(" ").append(name_of(is));
  if (change.deleted) return {name + " was removed"};
  if (!was) return {name + " was created"};
  const auto differs = [&](std::string_view field) {
    return is["spec"][field] != was["spec"][field];
  };
  if (differs("template")) return {name + " got a new template", false};
  if (differs("replicas")) {
    return {name + " wants " + std::to_string(is["spec"]["replicas"].integer()) + " instead of " +
            std::to_string(was["spec"]["replicas"].integer())};
  }
  if (differs("unschedulable")) {
    return {name + (is["spec"]["unschedulable"].truth() ? " was cordoned" : " was uncordoned")};
  }
  if (const bool is_ready = condition_is_true(is, "Ready");
      is_ready != condition_is_true(was, "Ready")) {
    return {name + " now counts as " + (is_ready ? "Ready" : "NotReady")};
  }
  if (differs("taints")) return {name + " got other taints", false, false};
  return {name + " changed", false, false};
}

}  // namespace sim::k8s::view
