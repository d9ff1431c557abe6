// web/run/happenings.h: what the visitor did to a run and what just happened in it, a line each, in
// the reader's language.

#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "web/run/session.h"

namespace web {

/// The last input up to now that a story cannot have foreseen; null if there is none.
const engine::Input* last_deed(const Session& session);
/// `You took the power from node-2.`
std::string deed_text(std::string_view input);
/// Knobs, policy and seed where they are not the scenario's own; empty if all are.
std::string changes_text(const Session& session);
/// What the last step printed or did; of a cluster, how it stands. May be empty.
std::string happening_text(const Session& session);
/// Holds after the next step that brings a message, output or a failure, or changes a pod or node.
std::function<bool(const Session&)> next_happening(const Session& session);

}  // namespace web
