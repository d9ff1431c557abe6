#include "web/run/capture.h"

#include <algorithm>
#include <utility>

#include "engine/view/context_view.h"
#include "engine/world/object.h"

namespace web {

using engine::EventKind;
using sim::net::Drop;
using sim::net::PacketView;

void Capture::catch_up(const engine::World& world, bool has_network) {
  step_ = world.state().step;
  if (call_notes_.size() < kNotesMax) sim::grpc::append_notes_of_step(world, call_notes_);
  if (has_network) return read_network(world);
  world.trace().read_on(read_to_, [&](const auto& placed) { note_context(world, placed.event); });
}

void Capture::note_context(const engine::World& world, const engine::Event& event) {
  const bool is_new = event.kind == EventKind::kCreate &&
                      static_cast<engine::ObjectKind>(event.arg) == engine::ObjectKind::kContext;
  if ((!is_new && event.kind != EventKind::kCancel) || contexts_.size() >= kNotesMax) return;
  if (auto view = engine::look_at_context(world, event.subject)) {
    contexts_.push_back({step_, std::move(*view)});
  }
}

void Capture::note_incident(const engine::World& world, const engine::TraceLog::Placed& placed) {
  constexpr size_t kPrintedMax = 120;
  const engine::Event& event = placed.event;
  const auto note = [&](NetIncident::Kind kind, uint32_t machine, std::string_view text = {}) {
    if (incidents_.size() >= kNotesMax || placed.step == 0) return;
    incidents_.push_back({placed.step, placed.at, kind, machine, std::string(text)});
  };
  if (event.kind == EventKind::kNodeCrash) note(NetIncident::kCrashed, event.subject);
  if (event.kind == EventKind::kNodeStart) note(NetIncident::kBooted, event.subject);
  if (event.kind == EventKind::kNodePause) {
    note(event.aux != 0 ? NetIncident::kPaused : NetIncident::kResumed, event.subject);
  }
  if (event.kind == EventKind::kLinkChange) {
    const NetIncident::Kind passage = event.subject == 0 ? NetIncident::kCut : NetIncident::kMended;
    note(event.aux != 0 ? NetIncident::kLinkChanged : passage, 0);
  }
  // All that a step prints is taken at its first output.
  if (event.kind != EventKind::kOutput) return;
  if (!incidents_.empty() && incidents_.back().step == placed.step) return;
  world.output().for_each_of(placed.step, [&](const auto& chunk, std::string_view text) {
    if (!engine::is_terminal(chunk.stream)) return;
    note(NetIncident::kPrinted, sim::net::machine_of_process(world, chunk.process),
         text.substr(0, std::min(text.find('\n'), kPrintedMax)));
  });
}

void Capture::read_network(const engine::World& world) {
  std::vector<Send> sends;
  // The last packet sent, as long as only choices about it have followed; the one that arrived.
  bool may_be_lost = false;
  size_t arrived = SIZE_MAX;
  world.trace().read_on(read_to_, [&](const engine::TraceLog::Placed& placed) {
    const engine::Event& event = placed.event;
    switch (event.kind) {
      case EventKind::kPacketSend:
        sends.push_back({event.subject, event.aux, event.arg, {}});
        may_be_lost = true;
        return;
      case EventKind::kPacketArrive:
        end(placed, {});
        arrived = last_ended_;
        break;
      case EventKind::kPacketDrop: {
        const auto reason = static_cast<Drop>(event.arg);
        const bool just_sent = may_be_lost && sends.back().from == event.subject &&
                               sends.back().to == event.aux && !sends.back().lost;
        if (just_sent) {
          sends.back().lost = reason;
        } else if (reason == Drop::kMachineDown || reason == Drop::kChecksum) {
          end(placed, reason);
        } else if (arrived != SIZE_MAX) {
          // It arrived, and nobody took it.
          packets_[arrived].fate = CapturedPacket::Fate::kDropped;
          packets_[arrived].reason = reason;
        }
        break;
      }
      case EventKind::kChoice:
        return;
      default:
        note_incident(world, placed);
        break;
    }
    may_be_lost = false;
  });
  if (!sends.empty()) add_sent(world, sends);
}

void Capture::add(PacketView packet, bool is_twin) {
  if (full()) return;
  changes_.push_back({packets_.size(), false});
  CapturedPacket entry;
  entry.sent_step = step_;
  entry.is_twin = is_twin;
  bytes_ += packet.wire.size();
  if (bytes_ > kBytesMax && packet.wire.size() > kSnapBytes) {
    packet.wire.resize(kSnapBytes);
    entry.is_cut_short = true;
  }
  if (packet.lost) {
    entry.fate = CapturedPacket::Fate::kDropped;
    entry.reason = *packet.lost;
    entry.end_step = step_;
    entry.end_at = packet.sent_at;
  } else {
    open_.push_back(packets_.size());
  }
  entry.packet = std::make_shared<const PacketView>(std::move(packet));
  packets_.push_back(std::move(entry));
}

// Events name packets by their hash. Those of equal content are told apart by their order.
void Capture::add_sent(const engine::World& world, const std::vector<Send>& sends) {
  std::vector<PacketView> seen = sim::net::packets_of_step(world);
  for (const Send& send : sends) {
    const auto is_it = [&](const PacketView& p) {
      return p.from == send.from && p.to == send.to && p.hash == send.hash && p.lost == send.lost;
    };
    const auto found = std::find_if(seen.begin(), seen.end(), is_it);
    if (found == seen.end()) continue;
    add(std::move(*found), false);
    seen.erase(found);
  }
  // What the links have doubled.
  for (PacketView& twin : seen) {
    if (!twin.lost) add(std::move(twin), true);
  }
}

void Capture::end(const engine::TraceLog::Placed& placed, std::optional<Drop> dropped) {
  const engine::Event& event = placed.event;
  for (auto at = open_.begin(); at != open_.end(); ++at) {
    CapturedPacket& entry = packets_[*at];
    const PacketView& packet = *entry.packet;
    if (packet.from != event.subject || packet.to != event.aux || packet.due != placed.at) continue;
    if (dropped ? *dropped == Drop::kChecksum && !packet.is_corrupt : packet.hash != event.arg) {
      continue;
    }
    entry.fate = dropped ? CapturedPacket::Fate::kDropped : CapturedPacket::Fate::kArrived;
    entry.reason = dropped.value_or(Drop());
    entry.end_step = placed.step;
    entry.end_at = placed.at;
    last_ended_ = *at;
    changes_.push_back({*at, true});
    open_.erase(at);
    return;
  }
}

Capture Capture::until(const engine::TraceLog::Place& place) const {
  const uint64_t position = place.step;
  Capture past;
  for (const CapturedPacket& entry : packets_) {
    if (entry.sent_step > position) break;
    past.packets_.push_back(entry);
    past.bytes_ += entry.packet->wire.size();
    CapturedPacket& copy = past.packets_.back();
    if (copy.end_step <= position) continue;
    copy.end_step = UINT64_MAX;
    copy.end_at = engine::kEndOfTime;
    copy.fate = CapturedPacket::Fate::kInFlight;
    past.open_.push_back(past.packets_.size() - 1);
  }
  for (const Change& change : changes_) {
    if (step_of(change) <= position) past.changes_.push_back(change);
  }
  const auto copy_past = [position](const auto& all, auto& copies) {
    for (size_t i = 0; i < all.size() && all[i].step <= position; ++i) copies.push_back(all[i]);
  };
  copy_past(incidents_, past.incidents_);
  copy_past(call_notes_, past.call_notes_);
  copy_past(contexts_, past.contexts_);
  past.read_to_ = place;
  past.step_ = position;
  return past;
}

std::vector<size_t> Capture::on_their_way(uint64_t from, uint64_t to) const {
  // Few packets take long, so looking back over a bounded number of them is enough.
  constexpr size_t kLookedAt = 20'000;
  const auto end = std::upper_bound(
      packets_.begin(), packets_.end(), to,
      [](uint64_t step, const CapturedPacket& entry) { return step < entry.sent_step; });
  const auto last = static_cast<size_t>(end - packets_.begin());
  std::vector<size_t> places;
  for (size_t i = last > kLookedAt ? last - kLookedAt : 0; i < last; ++i) {
    if (packets_[i].end_step >= from) places.push_back(i);
  }
  return places;
}

}  // namespace web
