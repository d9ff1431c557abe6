// sim/k8s/view/reasons.h: why something happened to an object: the chain of changes that led to it.
//
// Concept: each change of the store was somebody's write, and who writes has seen another change
// before (sim/k8s/client/causes.h). Followed back, that ends at a user's command, at somebody who
// acts by the clock, or where the journal begins. Everything is copied out of the world.
// Not modelled: changes that the API server makes by itself have no writer.

#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/world/world.h"
#include "sim/k8s/client/causes.h"
#include "sim/k8s/view/gist.h"

namespace sim::k8s::view {

enum class ChangeType : uint8_t { kUnknown, kCreated, kChanged, kDeleted };

/// A change of an object, and who made it.
struct ChangeView {
  int64_t revision = 0;
  ChangeType type = ChangeType::kUnknown;  // unknown: the store has forgotten it
  std::string key;                         // in the store; empty if unknown
  std::string kind;                        // "Pod"
  std::string name;                        // "namespace/name" or "name"
  std::vector<std::string> differences;
  Gist gist;
  /// The node that it is, or that it is on, if the change takes that for lost.
  std::string lost_node;

  bool has_writer = false;
  bool is_unanswered = false;  // whoever wrote it waits for the answer, and is not known yet
  std::string client;          // "kube-scheduler"
  std::string machine;         // that it runs on
  std::string queue;           // that it got its task from; empty: it had none
  std::string command;         // of a program that acted by itself: its name and arguments
  engine::Instant at;          // when the writer had the answer
  uint64_t step = 0;
  causes::Cause::Kind how = causes::Cause::Kind::kNone;  // it came to know of the change before
};

/// The latest changes of the object with that key in the store, newest first.
std::vector<ChangeView> changes_of(const engine::World& world, std::string_view key, size_t most);

/// The latest changes of any object, newest first. Leases and Events, which change all the time,
/// are left out.
std::vector<ChangeView> latest_changes(const engine::World& world, size_t most);

/// The change that made `revision`, then the one that its writer reacted to, and so on.
std::vector<ChangeView> reasons_for(const engine::World& world, int64_t revision);

}  // namespace sim::k8s::view
