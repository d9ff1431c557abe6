// web/run/incidents.h: a history in things that people name, and where two such differ.
//
// Of every run: lines that are printed, machines that lose power or boot, processes that are killed
// for memory. Without a cluster also lost packets; on one machine also locks, channels and
// variables. Not modelled: changes of a cluster's objects, whose names differ from run to run.
// Bounded: the first kMost.

#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>
#include "web/run/session.h"

namespace web {

struct Incident {
  uint64_t step = 0;
  engine::Instant at;
  std::string words;
};

class Incidents {
 public:
  static constexpr size_t kMost = 2'000;

  /// Those of the session's active branch, up to its position.
  std::span<const Incident> of(const Session& session);

 private:
  void read(const Session& session, const engine::TraceLog::Placed& placed);

  uint64_t serial_ = 0;
  uint32_t branch_ = 0;
  engine::TraceLog::Place read_to_;
  uint64_t printed_in_ = 0;  // the last step whose output was read
  std::vector<Incident> all_;
};

/// The first that differs in more than its time, as a sentence, placed in `now` if it has it.
std::optional<Incident> first_difference(std::span<const Incident> before,
                                         std::span<const Incident> now);
/// What `these` have and `others` have not, or less often; in whatever order.
std::vector<Incident> only_in(std::span<const Incident> these, std::span<const Incident> others);

}  // namespace web
