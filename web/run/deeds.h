// web/run/deeds.h: what goroutines did to channels, locks and variables, with the values.
//
// Events of the trace, put as people think of them: who gave which value to whom. Does not: keep
// anything; the last steps are read anew, in time that does not grow with the run.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/world/trace.h"

namespace web {

/// A place in a list of deeds where there is none.
inline constexpr size_t kNoDeed = SIZE_MAX;

struct Deed {
  enum class Kind : uint8_t {
    kPuts,   // a value into a channel's buffer
    kTakes,  // one out of it
    kGets,   // one straight from `giver`
    kCloses,
    kCancels,
    kCounts,  // a wait group, to `value`
    kSignals,
    kBroadcasts,
    kMakes,  // a variable
    kReads,
    kWrites,
    kLocks,
    kUnlocks,
    kLocksToRead,
    kUnlocksFromReading,
  };
  Kind kind = Kind::kPuts;
  uint64_t step = 0;
  uint32_t task = 0;  // 0: the clock, or not known
  uint32_t object = 0;
  std::string value = {};  // empty: it has no text
  uint32_t giver = 0;      // 0: the clock
  size_t put = kNoDeed;    // where what it takes was put, if that is in the same list

  [[nodiscard]] bool passes_value() const { return kind <= Kind::kGets; }
};

/// Nothing, if the event is none of these.
std::optional<Deed> deed_of(const engine::TraceLog::Placed& placed, const engine::TraceLog& log);

struct RecentSteps {
  struct Step {
    uint64_t number = 0;
    engine::Instant at;
    size_t first_deed = 0;
    size_t deeds = 0;
  };
  std::vector<Step> steps;
  std::vector<Deed> deeds;
};

/// The steps among the last few hundred events before number `end`.
RecentSteps recent_steps(const engine::TraceLog& log, uint64_t end);

}  // namespace web
