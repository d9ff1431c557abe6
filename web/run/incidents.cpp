#include "web/run/incidents.h"

#include <algorithm>
#include <map>
#include <utility>

#include "web/ui/language.h"

namespace web {
namespace {

bool is_named_by_people(engine::EventKind kind, const Session& session) {
  using enum engine::EventKind;
  const auto is_among = [kind](std::initializer_list<engine::EventKind> kinds) {
    return std::find(kinds.begin(), kinds.end(), kind) != kinds.end();
  };
  if (is_among({kNodeCrash, kNodeStart, kNodePause, kLinkChange, kOomKill, kPanic, kQuiescence}))
    return true;
  if (session.has_network()) return kind == kPacketDrop && !session.has_cluster();
  return is_among(
      {kSend, kReceive, kHandOver, kTakeOver, kClose, kLock, kReadLock, kRead, kWrite, kCancel});
}

}  // namespace

std::span<const Incident> Incidents::of(const Session& session) {
  const uint32_t branch = session.timeline().active_branch();
  if (serial_ != session.serial() || branch_ != branch) *this = Incidents();
  serial_ = session.serial();
  branch_ = branch;
  session.world().trace().read_on(read_to_, [&](const auto& placed) {
    if (all_.size() < kMost) read(session, placed);
  });
  return {all_.begin(), std::partition_point(all_.begin(), all_.end(), [&](const Incident& each) {
            return each.step <= session.position();
          })};
}

void Incidents::read(const Session& session, const engine::TraceLog::Placed& placed) {
  if (is_named_by_people(placed.event.kind, session)) {
    const auto values = session.world().trace().values().of(placed.number);
    all_.push_back(
        {placed.step, placed.at, engine::event_text(placed.event, session.names(), values)});
  }
  if (placed.event.kind != engine::EventKind::kOutput) return;
  if (std::exchange(printed_in_, placed.step) == placed.step) return;
  session.world().output().for_each_of(placed.step, [&](const auto& chunk, std::string_view text) {
    while (engine::is_terminal(chunk.stream) && !text.empty()) {
      std::string line(ui::cut_off(text, '\n'));
      // The width of a table's columns is no difference.
      line.erase(std::unique(line.begin(), line.end(),
                             [](char a, char b) { return a == ' ' && b == ' '; }),
                 line.end());
      if (!line.empty()) all_.push_back({placed.step, placed.at, "“" + line + "”"});
    }
  });
}

std::optional<Incident> first_difference(std::span<const Incident> before,
                                         std::span<const Incident> now) {
  const auto [old, fresh] =
      std::mismatch(before.begin(), before.end(), now.begin(), now.end(),
                    [](const Incident& a, const Incident& b) { return a.words == b.words; });
  if (old == before.end() && fresh == now.end()) return {};
  if (fresh == now.end())
    return Incident{UINT64_MAX, old->at, ui::tr("only before: " + ui::tr_report(old->words))};
  std::string words = ui::tr_report(fresh->words);
  if (old == before.end() || fresh->at + engine::kSecond < old->at) {
    return Incident{fresh->step, fresh->at, ui::tr("only now: " + words)};
  }
  // Of a long beginning that both share, the last word stays.
  constexpr size_t kLong = 24;
  std::string others = ui::tr_report(old->words);
  const auto shared = static_cast<size_t>(std::ranges::mismatch(words, others).in1 - words.begin());
  if (const size_t cut = words.rfind(' ', shared - 2); shared > kLong && cut < shared) {
    const char* const dots = words.starts_with("“") ? "“…" : "…";
    words.replace(0, cut, dots);
    others.replace(0, cut, dots);
  }
  return Incident{fresh->step, fresh->at, ui::tr(words + ", instead of: " + others)};
}

std::vector<Incident> only_in(std::span<const Incident> these, std::span<const Incident> others) {
  std::map<std::string_view, int> left;
  for (const Incident& each : others) ++left[each.words];
  std::vector<Incident> only;
  for (const Incident& each : these) {
    if (--left[each.words] < 0) only.push_back(each);
  }
  return only;
}

}  // namespace web
