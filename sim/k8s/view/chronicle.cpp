#include "sim/k8s/view/chronicle.h"

#include <algorithm>

#include "sim/k8s/view/stored.h"

namespace sim::k8s::view {

void Chronicle::catch_up(const engine::World& world, std::string_view api) {
  if (world.state().step <= read_to_.step) return;
  bool has_fault = false;
  world.trace().read_on(read_to_, [&](const engine::TraceLog::Placed& placed) {
    using enum engine::EventKind;
    const engine::EventKind kind = placed.event.kind;
    if (kind == kPacketArrive) traffic_.arrived(world, placed.event.arg);
    if (kind == kNodeCrash || kind == kNodeStart || kind == kNodePause || kind == kLinkChange) {
      has_fault = true;
    }
  });
  if (has_fault) read_health(unwell_machines(world, api));
  traffic_.read_step(world);
  const LocalStore* const store = find_store(world);
  if (store == nullptr) return;
  const int64_t known = std::exchange(revision_, store->revision());
  if (known == 0) return;
  const auto& changes = store->changes();
  const size_t fresh = std::min(changes.size(), static_cast<size_t>(revision_ - known));
  for (size_t i = changes.size() - fresh; i < changes.size(); ++i) read(changes[i]);
}

void Chronicle::note(Topic topic, std::string_view name, int64_t value, int64_t usage,
                     int64_t target) {
  std::vector<Note>& all = notes_[static_cast<size_t>(topic)];
  if (all.size() >= kNotesMax) return;
  all.push_back({read_to_.step, read_to_.at, std::string(name), value, usage, target});
}

void Chronicle::read_health(const Healths& now) {
  Healths before;
  for (const Note& each : notes(Topic::kHealth, read_to_.step)) {
    before[each.name] = static_cast<Health>(each.value);
  }
  for (const auto& [name, health] : now) {
    if (before[name] != health) note(Topic::kHealth, name, static_cast<int64_t>(health));
  }
  for (const auto& [name, health] : before) {
    if (health != Health::kWell && !now.contains(name)) note(Topic::kHealth, name, 0);
  }
}

void Chronicle::read(const StoreEvent& change) {
  if (change.deleted || !change.previous) return;
  const Value& is = change.value;
  const Value& was = change.previous;
  const std::string_view kind = kind_of(is);
  if (kind == "Pod" && restarts_of(is) > restarts_of(was)) {
    note(Topic::kRestart, change.key, restarts_of(is));
  } else if (kind == "Node" && condition_is_true(was, "Ready") && !condition_is_true(is, "Ready")) {
    note(Topic::kNotReady, name_of(is), 0);
  } else if (kind == "Lease" && holder_of(is) != holder_of(was) && !holder_of(is).empty()) {
    note(Topic::kLeader, holder_of(is), 0);
  } else if (kind == "HorizontalPodAutoscaler") {
    const Value& status = is["status"];
    const int64_t wish = status["desiredReplicas"].integer();  // 0 until it has measured
    note(Topic::kScale, change.key, wish > 0 ? wish : status["currentReplicas"].integer(),
         status["currentMetrics"][0]["resource"]["current"]["averageUtilization"].integer(-1),
         is["spec"]["metrics"][0]["resource"]["target"]["averageUtilization"].integer(-1));
  }
}

Chronicle Chronicle::until(const engine::TraceLog::Place& place, const engine::World& world) const {
  Chronicle past = *this;
  for (std::vector<Note>& all : past.notes_) {
    while (!all.empty() && all.back().step > place.step) all.pop_back();
  }
  past.traffic_.forget_after(place.step);
  past.read_to_ = place;
  const LocalStore* const store = find_store(world);
  past.revision_ = store == nullptr ? 0 : store->revision();
  return past;
}

std::span<const Chronicle::Note> Chronicle::notes(Topic topic, uint64_t position) const {
  const std::vector<Note>& all = notes_[static_cast<size_t>(topic)];
  return {all.begin(), std::ranges::upper_bound(all, position, {}, &Note::step)};
}

const Chronicle::Note* Chronicle::last(Topic topic, std::string_view name,
                                       uint64_t position) const {
  const std::span<const Note> all = notes(topic, position);
  for (size_t i = all.size(); i-- > 0;) {
    if (all[i].name == name) return &all[i];
  }
  return nullptr;
}

}  // namespace sim::k8s::view
