#include "web/run/capture.h"

#include <algorithm>
#include <utility>

namespace web {

using engine::EventKind;
using sim::net::Drop;
using sim::net::PacketView;

void Capture::catch_up(const engine::World& world) {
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
        break;
    }
    may_be_lost = false;
  });
  step_ = world.state().step;
  if (!sends.empty()) add_sent(world, sends);
}

void Capture::add(PacketView packet, uint64_t step) {
  if (full()) return;
  changes_.push_back({packets_.size(), false});
  CapturedPacket entry;
  entry.sent_step = step;
  bytes_ += packet.wire.size();
  if (bytes_ > kBytesMax && packet.wire.size() > kSnapBytes) {
    packet.wire.resize(kSnapBytes);
    entry.is_cut_short = true;
  }
  if (packet.lost) {
    entry.fate = CapturedPacket::Fate::kDropped;
    entry.reason = *packet.lost;
    entry.end_step = step;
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
    add(std::move(*found), step_);
    seen.erase(found);
  }
  // What the links have doubled.
  for (PacketView& twin : seen) {
    if (!twin.lost) add(std::move(twin), step_);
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
    const CapturedPacket& entry = packets_[change.place];
    const uint64_t step = change.is_end ? entry.end_step : entry.sent_step;
    if (step <= position) past.changes_.push_back(change);
  }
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
