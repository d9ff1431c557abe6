#include "web/run/causes.h"

#include <algorithm>

#include "sim/k8s/view/workloads.h"
#include "sim/net/words.h"
#include "web/run/words.h"

namespace web {
namespace causes_parts {
namespace {

using namespace sim::k8s::view;

/// The visitor's command that made this change: the latest of those words, unless the scenario has
/// run the same since.
std::optional<size_t> input_behind(const Session& session, const ChangeView& change) {
  const auto is_it = [&](const std::string& input) {
    const auto words = sim::net::split_words(input.substr(0, input.find('\n')));
    return words && joined(*words, " ").starts_with("run " + change.machine + " " + change.command);
  };
  const auto& inputs = session.timeline().inputs();
  for (size_t i = inputs.size(); i-- > 0;) {
    if (inputs[i].step > change.step || !is_it(inputs[i].text)) continue;
    for (const sim::scenario::Fault& fault : session.scenario().faults) {
      const auto* const command = std::get_if<sim::scenario::Command>(&fault.action);
      if (command == nullptr || fault.at_ns <= inputs[i].at.ns || fault.at_ns > change.at.ns)
        continue;
      if (is_it("run " + command->node + " " + command->text)) return {};
    }
    return i;
  }
  return {};
}

/// What was done to a machine that was not well at `step`.
std::optional<Cause> fault_of(const Session& session, const std::string& machine, uint64_t step) {
  const auto* const note = session.chronicle().last(Chronicle::Topic::kHealth, machine, step);
  if (note == nullptr || note->value == 0) return {};
  constexpr const char* kDeeds[] = {"", " cut the line to ", " paused the machine ",
                                    " took the power from "};
  Cause cause{.words = {}, .explains_last = true, .step = note->step, .at = note->at};
  const auto& inputs = session.timeline().inputs();
  const auto input = std::ranges::find(inputs, note->step, &engine::Input::step);
  if (input != inputs.end()) cause.input = static_cast<size_t>(input - inputs.begin());
  cause.words =
      (cause.input ? "you" : "the scenario") + (kDeeds[static_cast<size_t>(note->value)] + machine);
  return cause;
}

void add_chain(const Session& session, const std::vector<ChangeView>& chain,
               std::vector<Cause>& out) {
  for (size_t i = 0; i < chain.size(); ++i) {
    const ChangeView& change = chain[i];
    if (i == 0 || i + 1 == chain.size() || change.gist.is_turn || !change.lost_node.empty()) {
      out.push_back(cause_from(change));
      out.back().explains_last = i > 0;
    }
    if (change.command.starts_with("kubectl")) {
      const auto input = input_behind(session, change);
      out.push_back({.words = input ? "you ran a command" : "a command was run",
                     .quoted = change.command,
                     .explains_last = true,
                     .step = change.step,
                     .at = change.at,
                     .input = input});
      return;
    }
    if (change.command.starts_with("kube-addons")) out.back().detail = "the scenario asks for it";
    if (change.lost_node.empty()) continue;
    out.push_back({.words = "the lease of " + change.lost_node + " was not renewed in time",
                   .explains_last = true});
    const uint64_t step = change.has_writer ? change.step : session.position();
    if (auto fault = fault_of(session, change.lost_node, step)) out.push_back(std::move(*fault));
    return;
  }
}

const PodView* pod_of(const Session& session, const std::string& key) {
  const auto found = session.cluster().pods().find(key);
  return found == session.cluster().pods().end() ? nullptr : &found->second;
}

/// The node with that key, or the one that the pod with that key is on.
const NodeView* node_of(const Session& session, const std::string& key) {
  const PodView* const pod = pod_of(session, key);
  if (pod == nullptr && !key.starts_with(kNodeKeys)) return nullptr;
  const auto found =
      session.cluster().nodes().find(pod != nullptr ? pod->node : key.substr(kNodeKeys.size()));
  return found == session.cluster().nodes().end() ? nullptr : &found->second;
}

/// Its machine is not well, and the API server has not found out. True if that is so.
bool add_unnoticed(const Session& session, const NodeView* node, std::vector<Cause>& out) {
  if (node == nullptr || !node->is_ready) return false;
  auto fault = fault_of(session, node->name, session.position());
  if (!fault) return false;
  const auto age = lease_age(session.world(), node->name);
  out.push_back({"The API server knows only the lease of " + node->name,
                 "renewed " + length_text(age.value_or(engine::Duration{})) +
                     " ago, and nobody has called it lost yet"});
  out.push_back({"No renewal comes any more"});
  out.push_back(std::move(*fault));
  return true;
}

/// The last change of the object up to `step` that people would speak of.
int64_t last_turn(const Session& session, const std::string& key, uint64_t step) {
  constexpr size_t kChangesMost = 60;
  const std::vector<ChangeView> changes = changes_of(session.world(), key, kChangesMost);
  for (const ChangeView& change : changes) {
    if (change.gist.is_turn && change.step <= step) return change.revision;
  }
  return changes.empty() ? 0 : changes.front().revision;
}

void add_failures(const Session& session, const Traffic::Tally& tally, std::vector<Cause>& out) {
  const Traffic& traffic = session.chronicle().traffic();
  const Traffic::Request& last = *tally.last_failed;
  std::string server = traffic.routes()[last.route].server;
  out.push_back({.words = "Requests that failed here: " + grouped(tally.failed),
                 .detail = failure_words(traffic, last),
                 .step = last.end_step,
                 .at = last.end_at,
                 .key = server});
  // Where nobody got it, the question is what became of the pod that served before.
  for (const Traffic::Route& route : traffic.routes()) {
    if (!out.back().key.empty() || route.first_step > last.step) break;
    if (route.service == traffic.routes()[last.route].service && !route.server.empty())
      server = route.server;
  }
  const NodeView* const node = node_of(session, server);
  if (auto fault = node == nullptr ? std::nullopt : fault_of(session, node->name, last.end_step)) {
    return out.push_back(std::move(*fault));
  }
  add_chain(session, reasons_for(session.world(), last_turn(session, server, last.end_step)), out);
}

bool is_wrong(const PodView& pod) {
  return pod.look == PodLook::kFailing || pod.look == PodLook::kPending;
}

}  // namespace
}  // namespace causes_parts

std::string length_text(engine::Duration length) {
  constexpr int64_t kMinute = 60;
  const int64_t seconds = length.ns / engine::kSecond.ns;
  return seconds < 15 * kMinute ? std::to_string(seconds) + " s"
                                : std::to_string(seconds / kMinute) + " min";
}

std::string failure_words(const sim::k8s::view::Traffic& traffic,
                          const sim::k8s::view::Traffic::Request& request) {
  using enum sim::k8s::view::Traffic::Outcome;
  const auto& route = traffic.routes()[request.route];
  if (route.backend == route.asked) return "the last found no endpoint";
  if (request.outcome == kStatus) return "the last got status " + std::to_string(request.status);
  if (request.outcome == kRefused) return "the last was refused";
  return request.outcome == kBroken ? "the last was broken off" : "the last got no answer";
}

Cause cause_from(const sim::k8s::view::ChangeView& change) {
  Cause cause{.words = change.gist.words,
              .step = change.step,
              .at = change.at,
              .key = change.key,
              .revision = change.revision};
  if (change.kind.empty()) cause.words = "something changed that the store has forgotten";
  if (!change.gist.says_all) cause.quoted = joined(change.differences, "\n");
  if (change.has_writer) {
    const std::string& writer = change.command.empty() ? change.client : change.command;
    cause.detail =
        "written by " + writer.substr(0, writer.find_first_of("/ ")) + " on " + change.machine;
    if (!change.queue.empty()) {
      const bool was_told = change.how == decltype(change.how)::kChange;
      cause.detail += (was_told ? "\nits watch put it into the queue \"" : "\nfrom its queue \"") +
                      change.queue + "\"";
    }
  } else if (change.is_unanswered) {
    cause.detail = "The answer is still on its way to who wrote it.";
  }
  return cause;
}

std::vector<Cause> causes_of(const Session& session, const std::string& key, int64_t revision) {
  using namespace causes_parts;
  const engine::World& world = session.world();
  std::vector<Cause> out;
  // Back in time, or on another branch, it may not have happened, or to another object.
  if (const auto chain = reasons_for(world, revision); !chain.empty() && chain.front().key == key) {
    add_chain(session, chain, out);
    return out;
  }
  if (const auto tally = session.chronicle().traffic().tally(key, session.position());
      tally.failed > 0) {
    add_failures(session, tally, out);
    return out;
  }
  if (add_unnoticed(session, node_of(session, key), out)) return out;
  for (const Election& election : elections(world)) {
    if (election.key != key) continue;
    out.push_back({"The lease names " + election.holder,
                   "another may write its name there when it has seen no renewal for long enough"});
    if (auto fault = fault_of(session, election.holder, session.position())) {
      out.push_back({"No renewal comes any more"});
      out.push_back(std::move(*fault));
    }
    return out;
  }
  if (const PodView* const pod = pod_of(session, key); pod != nullptr && is_wrong(*pod)) {
    if (const std::string words = last_words(world, *pod); !words.empty()) {
      out.push_back({.words = "The last words of its program", .quoted = words});
    } else if (!pod->message.empty()) {
      out.push_back({.words = pod->node.empty() ? "The scheduler says" : "Its kubelet says",
                     .quoted = pod->message});
    }
  }
  add_chain(session, reasons_for(world, last_turn(session, key, UINT64_MAX)), out);
  return out;
}

std::string question_about(const Session& session, const std::string& key) {
  using namespace causes_parts;
  const PodView* const pod = pod_of(session, key);
  const NodeView* const node = node_of(session, key);
  const std::string name = pod != nullptr ? pod->short_name() : key.substr(key.rfind('/') + 1);
  if (session.chronicle().traffic().tally(key, session.position()).failed > 0) {
    return "Why did requests to " + name + " fail?";
  }
  if (pod == nullptr && node == nullptr) return "What has led to " + name + " as it is?";
  if (pod != nullptr && pod->node.empty()) return "Why does " + name + " have no node?";
  const std::string state = pod != nullptr      ? pod->status
                            : !node->is_ready   ? "NotReady"
                            : node->is_cordoned ? "cordoned"
                                                : "Ready";
  return "Why does " + name + " count as " + state + "?";
}

std::vector<std::string> worth_asking(const Session& session) {
  using namespace causes_parts;
  constexpr size_t kMost = 4;
  const auto& kubernetes = session.scenario().kubernetes;
  if (!kubernetes) return {};
  std::vector<std::string> keys;
  const auto add = [&](bool is_worth_it, const std::string& key) {
    if (is_worth_it && keys.size() < kMost && std::ranges::count(keys, key) == 0)
      keys.push_back(key);
  };
  const Workloads workloads = look_at_workloads(session.world());
  for (const auto& service : workloads.services) {
    add(session.chronicle().traffic().tally(service.key, session.position()).failed > 0,
        service.key);
  }
  const Healths unwell = unwell_machines(session.world(), kubernetes->members.front().name);
  for (const auto& [name, node] : session.cluster().nodes()) {
    add(!node.key.empty() && (!node.is_ready || node.is_cordoned || unwell.contains(name)),
        node.key);
  }
  for (const auto& [key, pod] : session.cluster().pods())
    add(is_wrong(pod) || pod.look == PodLook::kEnding, key);
  for (const auto& owner : workloads.owners) add(true, owner.key);
  for (const Election& election : elections(session.world())) add(true, election.key);
  for (const auto& [key, pod] : session.cluster().pods()) add(pod.space != kSystemSpace, key);
  return keys;
}

}  // namespace web
