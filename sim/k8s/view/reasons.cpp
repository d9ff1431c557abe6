#include "sim/k8s/view/reasons.h"

#include "sim/k8s/api/object.h"
#include "sim/k8s/store/local_store.h"
#include "sim/k8s/view/difference.h"

namespace sim::k8s::view {
namespace {

using causes::Journal;
using causes::Write;

constexpr size_t kLinksMost = 200;
constexpr size_t kDifferencesMost = 4;

const StoreEvent* change_at(const LocalStore& store, int64_t revision) {
  const auto& changes = store.changes();
  if (changes.empty()) return nullptr;
  const int64_t first = changes.front().revision;
  const int64_t place = revision - first;
  if (place < 0 || place >= static_cast<int64_t>(changes.size())) return nullptr;
  return &changes[static_cast<size_t>(place)];
}

bool is_binding(const StoreEvent& change) {
  return change.previous && change.previous["spec"]["nodeName"].text().empty() &&
         !change.value["spec"]["nodeName"].text().empty();
}

// Some answers do not say which revision they made: then it is what the request asked for.
bool made(const Write& write, const StoreEvent& change) {
  std::string_view path = write.path.text();
  path = path.substr(0, path.find('?'));
  std::string end = "/";
  end += name_of(change.value);
  if (const std::string_view space = namespace_of(change.value); !space.empty()) {
    if (path.find("/namespaces/" + std::string(space) + "/") == std::string_view::npos)
      return false;
  }
  if (is_binding(change)) return path.ends_with("/pods" + end + "/binding");
  if (!change.deleted || write.method.text() != "DELETE") return false;
  // "/registry/apps/deployments/": the plural is before the last slash.
  std::string_view kind = change.key;
  kind.remove_suffix(name_of(change.value).size() + 1);
  if (const std::string_view space = namespace_of(change.value); !space.empty()) {
    kind.remove_suffix(space.size() + 1);
  }
  const std::string plural(kind.substr(kind.rfind('/')));
  return path.ends_with(plural + end) || path.ends_with(plural);
}

const Write* writer_of(const Journal& journal, int64_t revision, const StoreEvent* change) {
  // The first one: who changes nothing is answered with the revision that there was.
  for (const Write& write : journal.writes) {
    if (write.revision == revision) return &write;
  }
  if (change == nullptr) return nullptr;
  for (auto write = journal.writes.rbegin(); write != journal.writes.rend(); ++write) {
    if (write->revision == 0 && made(*write, *change)) return &*write;
  }
  return nullptr;
}

int64_t latest_answer(const Journal& journal) {
  for (auto write = journal.writes.rbegin(); write != journal.writes.rend(); ++write) {
    if (write->revision != 0) return write->revision;
  }
  return 0;
}

void describe(const StoreEvent& change, ChangeView& out) {
  out.type = change.deleted     ? ChangeType::kDeleted
             : !change.previous ? ChangeType::kCreated
                                : ChangeType::kChanged;
  out.key = change.key;
  out.kind = kind_of(change.value);
  out.name = key_of(change.value);
  out.gist = gist_of(change);
  if (condition_of(change.value, "Ready")["status"].text() == "Unknown" && out.kind == "Node") {
    out.lost_node = out.name;
  }
  if (out.type == ChangeType::kChanged) {
    out.differences = differences(change.previous, change.value, kDifferencesMost);
  }
}

ChangeView view_of(const LocalStore& store, const Journal* journal, int64_t revision) {
  ChangeView out;
  out.revision = revision;
  const StoreEvent* const change = change_at(store, revision);
  if (change != nullptr) describe(*change, out);
  const Write* const write = journal == nullptr ? nullptr : writer_of(*journal, revision, change);
  if (write == nullptr) {
    out.is_unanswered = journal != nullptr && revision > latest_answer(*journal);
    return out;
  }
  if (change == nullptr) out.name = write->path.text();
  out.has_writer = true;
  out.client = write->client.text();
  out.machine = write->machine.text();
  out.queue = write->queue.text();
  out.command = write->command.text();
  out.at = write->at;
  out.step = write->step;
  out.how = write->cause.kind;
  // The controller of nodes, which goes by the clock, is the only one to say so of pods.
  if (out.kind == "Pod" && !write->cause && !out.client.starts_with("kubelet") &&
      condition_is_true(change->previous, "Ready") && !condition_is_true(change->value, "Ready")) {
    out.lost_node = change->value["spec"]["nodeName"].text();
  }
  return out;
}

/// Those that `matters` says yes to.
template <class Matters>
std::vector<ChangeView> newest(const engine::World& world, size_t most, Matters matters) {
  std::vector<ChangeView> out;
  const LocalStore* const store = find_store(world);
  if (store == nullptr) return out;
  const auto* const journal = engine::find_world_local<Journal>(world);
  const auto& changes = store->changes();
  for (auto change = changes.rbegin(); change != changes.rend() && out.size() < most; ++change) {
    if (matters(*change)) out.push_back(view_of(*store, journal, change->revision));
  }
  return out;
}

}  // namespace

std::vector<ChangeView> changes_of(const engine::World& world, std::string_view key, size_t most) {
  return newest(world, most, [&](const StoreEvent& change) { return change.key == key; });
}

std::vector<ChangeView> latest_changes(const engine::World& world, size_t most) {
  return newest(world, most, [](const StoreEvent& change) {
    const std::string_view kind = kind_of(change.value);
    return kind != "Lease" && kind != "Event";
  });
}

std::vector<ChangeView> reasons_for(const engine::World& world, int64_t revision) {
  std::vector<ChangeView> out;
  const LocalStore* const store = find_store(world);
  if (store == nullptr) return out;
  const auto* const journal = engine::find_world_local<Journal>(world);
  while (revision > 0 && out.size() < kLinksMost) {
    out.push_back(view_of(*store, journal, revision));
    if (!out.back().has_writer) break;
    const Write* const write = writer_of(*journal, revision, change_at(*store, revision));
    // What somebody reacts to came before.
    if (write->cause.revision >= revision) break;
    revision = write->cause.revision;
  }
  return out;
}

}  // namespace sim::k8s::view
