// web/run/causes.h: why an object of a cluster is as it is, down to what somebody did.
//
// Concept: joins the chain of the store's changes (sim/k8s/view/reasons.h) with what the store does
// not know: machines that failed, requests, and which commands were the visitor's. Changes in the
// middle of a chain that only pass something on are left out. Words are English.

#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/k8s/view/reasons.h"
#include "web/run/session.h"

namespace web {

struct Cause {
  std::string words;
  std::string detail = {};
  std::string quoted = {};     // fields that changed, a command, a message
  bool explains_last = false;  // the one before it in the list
  uint64_t step = 0;           // 0: not known, or it is so now
  engine::Instant at = {};
  std::string key = {};  // of the object that it is about
  int64_t revision = 0;
  /// If the visitor did it: its place among the timeline's inputs.
  std::optional<size_t> input = {};
};
Cause cause_from(const sim::k8s::view::ChangeView& change);

/// From last to first. `revision` names one of the object's changes; 0: why it is as it is now.
std::vector<Cause> causes_of(const Session& session, const std::string& key, int64_t revision);

/// "Why has web-k8rtd no node?"
std::string question_about(const Session& session, const std::string& key);
/// Keys of a few objects, what is wrong first.
std::vector<std::string> worth_asking(const Session& session);

/// "the last one got status 503"
std::string failure_words(const sim::k8s::view::Traffic& traffic,
                          const sim::k8s::view::Traffic::Request& request);
/// In whole seconds, "17 s"; from a quarter of an hour on in minutes.
std::string length_text(engine::Duration length);

}  // namespace web
