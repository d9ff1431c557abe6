// sim/k8s/client/candidates.h: what each who wants to lead thinks of its lease, for views.
//
// Promises: nothing that is simulated reads it, and it is no part of the history's hash.

#pragma once

#include <map>
#include <string>
#include <utility>

#include "engine/task/go.h"
#include "engine/world/local.h"

namespace sim::k8s {

struct Candidate {
  engine::ProcessId process;  // which may have ended
  bool leads = false;
  /// A leader stops then unless it has renewed; another may take over unless it has seen a renewal.
  engine::Instant until;
  engine::Duration length;  // of that wait
};

struct Candidates final : engine::WorldLocal {
  /// By the lease's "namespace/name", then the host's name.
  std::map<std::pair<std::string, std::string>, Candidate> all;
};

}  // namespace sim::k8s
