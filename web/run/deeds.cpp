#include "web/run/deeds.h"

#include <algorithm>

#include "engine/sync/chan.h"

namespace web {
namespace deeds {
namespace {

using engine::EventKind;
using Kind = Deed::Kind;

constexpr uint64_t kRecentEvents = 600;

constexpr std::pair<EventKind, Kind> kKinds[] = {
    {EventKind::kSend, Kind::kPuts},
    {EventKind::kReceive, Kind::kTakes},
    {EventKind::kHandOver, Kind::kGets},
    {EventKind::kTakeOver, Kind::kGets},
    {EventKind::kClose, Kind::kCloses},
    {EventKind::kCancel, Kind::kCancels},
    {EventKind::kWaitGroupAdd, Kind::kCounts},
    {EventKind::kSignal, Kind::kSignals},
    {EventKind::kCreate, Kind::kMakes},
    {EventKind::kRead, Kind::kReads},
    {EventKind::kWrite, Kind::kWrites},
    {EventKind::kLock, Kind::kLocks},
    {EventKind::kUnlock, Kind::kUnlocks},
    {EventKind::kReadLock, Kind::kLocksToRead},
    {EventKind::kReadUnlock, Kind::kUnlocksFromReading},
};

/// How many values lay in the buffer before a receive.
uint64_t buffered_before(const engine::Event& event) {
  return event.kind == EventKind::kTakeOver ? event.arg >> 32 : event.arg + 1;
}

/// The oldest value of a buffer is the one that was put so many puts ago.
size_t put_of(const std::vector<Deed>& all, const engine::Event& receive) {
  uint64_t left = buffered_before(receive);
  for (size_t i = all.size(); i-- > 0;) {
    if (all[i].kind == Kind::kPuts && all[i].object == receive.subject && --left == 0) return i;
  }
  return kNoDeed;
}

}  // namespace
}  // namespace deeds

std::optional<Deed> deed_of(const engine::TraceLog::Placed& placed, const engine::TraceLog& log) {
  using deeds::Kind;
  using engine::EventKind;
  const engine::Event& event = placed.event;
  const auto* const row = std::find_if(std::begin(deeds::kKinds), std::end(deeds::kKinds),
                                       [&](const auto& each) { return each.first == event.kind; });
  if (row == std::end(deeds::kKinds)) return {};
  const engine::EventValues values = log.values().of(placed.number);
  Deed deed{row->second, placed.step, event.aux, event.subject,
            std::string(values.given.empty() ? values.taken : values.given)};
  if (deed.kind == Kind::kMakes && deed.value.empty()) return {};
  if (deed.kind == Kind::kTakes && event.arg == engine::detail::kReceivedClosed) return {};
  if (deed.kind == Kind::kCounts) deed.value = std::to_string(static_cast<int64_t>(event.arg));
  if (deed.kind == Kind::kSignals && event.arg != 0) deed.kind = Kind::kBroadcasts;
  deed.giver = engine::woken_by(event);
  if (event.kind == EventKind::kHandOver) std::swap(deed.task, deed.giver);
  if (event.kind == EventKind::kTakeOver && deeds::buffered_before(event) > 0) {
    deed = {Kind::kTakes, placed.step, event.aux, event.subject, std::string(values.taken)};
  }
  return deed;
}

RecentSteps recent_steps(const engine::TraceLog& log, uint64_t end) {
  RecentSteps recent;
  const auto read = [&](const engine::TraceLog::Placed& placed) {
    if (placed.step == 0) return true;
    if (recent.steps.empty() || recent.steps.back().number != placed.step) {
      recent.steps.push_back({placed.step, placed.at, recent.deeds.size()});
    }
    std::optional<Deed> deed = deed_of(placed, log);
    if (!deed || deed->task == 0) return true;
    const bool takes = deed->kind == Deed::Kind::kTakes;
    if (takes) deed->put = deeds::put_of(recent.deeds, placed.event);
    recent.deeds.push_back(*deed);
    if (takes && placed.event.kind == engine::EventKind::kTakeOver) {
      // The value of a sender that waited moves into the place that became free.
      recent.deeds.push_back({Deed::Kind::kPuts, placed.step, engine::woken_by(placed.event),
                              deed->object, std::string(log.values().of(placed.number).given)});
    }
    recent.steps.back().deeds = recent.deeds.size() - recent.steps.back().first_deed;
    return true;
  };
  log.for_each(end - std::min(end, deeds::kRecentEvents), end, read);
  return recent;
}

}  // namespace web
