#include "web/run/search.h"

#include <algorithm>
#include <map>

#include "web/run/calls.h"
#include "web/run/cargo.h"

namespace web {
namespace searching {
namespace {

struct Search {
  const Session& session;
  const Query& query;
  uint64_t first;
  uint64_t last;
  std::map<uint64_t, Finding> found = {};

  void offer(Finding finding) {
    if (query.matches(finding.sentence)) found.try_emplace(finding.step, std::move(finding));
  }

  void in_calls() {
    const Calls& calls = session.calls();
    auto news = std::ranges::lower_bound(calls.news(), first, {}, &Calls::News::step);
    for (; news != calls.news().end() && news->step <= last; ++news) {
      offer({.step = news->step, .sentence = calls.sentence(*news), .call = news->call});
    }
  }

  void in_packet(const Capture::Change& change, uint64_t step) {
    const CapturedPacket& entry = session.capture().packets()[change.place];
    if (change.is_end && !entry.dropped_by(step)) return;
    const auto [number, index] = session.conversations().seat_of(change.place);
    const Flow& flow = session.conversations().flows()[number];
    const FlowPacket& packet = flow.packets[index];
    const std::string way =
        session.names().node(entry.packet->from) + " → " +
        (entry.packet->to == 0 ? "nobody" : session.names().node(entry.packet->to)) + " · ";
    const std::string fate =
        entry.dropped_by(step) ? " · " + std::string(drop_text(entry.reason)) : "";
    offer({step, way + cargo_of(flow, packet, entry).words + fate, change.place});
    if (change.is_end) return;
    const std::vector<DecodedLine>& lines = flow.decoding.of(packet.side);
    auto line = std::ranges::upper_bound(lines, packet.offset, {}, &DecodedLine::end);
    for (; line != lines.end() && line->end <= packet.offset + packet.length; ++line) {
      offer({step, way + line->text, change.place});
    }
  }

  void in_packets() {
    const Capture& capture = session.capture();
    auto change = std::ranges::partition_point(capture.changes(), [&](const Capture::Change& one) {
      return capture.step_of(one) < first;
    });
    for (; change != capture.changes().end() && capture.step_of(*change) <= last; ++change) {
      in_packet(*change, capture.step_of(*change));
    }
  }

  void in_output(uint64_t step) {
    session.world().output().for_each_of(step, [&](const auto& chunk, std::string_view text) {
      if (!engine::is_terminal(chunk.stream)) return;
      offer({step, session.names().process(chunk.process) + " prints " +
                       std::string(text.substr(0, text.find_last_not_of('\n') + 1))});
    });
  }

  void in_events() {
    const engine::TraceLog& log = session.world().trace();
    const uint64_t from = log.first_event_of(first);
    log.for_each(from == UINT64_MAX ? 0 : from, UINT64_MAX, [&](const auto& placed) {
      if (placed.step < first || placed.step > last) return placed.step <= last;
      if (placed.event.kind == engine::EventKind::kOutput) in_output(placed.step);
      offer({placed.step,
             engine::event_text(placed.event, session.names(), log.values().of(placed.number))});
      return true;
    });
  }
};

}  // namespace
}  // namespace searching

std::vector<Finding> search(const Session& session, const Query& query, uint64_t first,
                            uint64_t last) {
  searching::Search all{session, query, first, last};
  all.in_calls();
  all.in_packets();
  all.in_events();
  std::vector<Finding> findings;
  for (auto& [step, finding] : all.found) findings.push_back(std::move(finding));
  return findings;
}

}  // namespace web
