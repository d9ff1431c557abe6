#include "sim/k8s/view/decisions.h"

#include "sim/k8s/scheduler/decision_log.h"
#include "sim/node/clock.h"

namespace sim::k8s::view {

std::vector<scheduler::Explanation> decisions_about(const engine::World& world,
                                                    std::string_view pod) {
  std::vector<scheduler::Explanation> out;
  const auto* const log = engine::find_world_local<scheduler::DecisionLog>(world);
  if (log == nullptr || log->decisions.empty()) return out;
  if (pod.empty()) out.push_back(log->decisions.back());
  for (const scheduler::Explanation& decision : log->decisions) {
    if (decision.pod == pod) out.push_back(decision);
  }
  return out;
}

const scheduler::Explanation* last_decision(const engine::World& world, std::string_view pod) {
  const auto* const log = engine::find_world_local<scheduler::DecisionLog>(world);
  for (size_t i = log == nullptr ? 0 : log->decisions.size(); i-- > 0;) {
    if (pod.empty() || log->decisions[i].pod == pod) return &log->decisions[i];
  }
  return nullptr;
}

engine::Instant instant_of(const scheduler::Explanation& decision) {
  return {decision.at_ns - node::Clock({}).unix_ns({})};
}

}  // namespace sim::k8s::view
