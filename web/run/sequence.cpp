#include "web/run/sequence.h"

#include <algorithm>

namespace web {
namespace sequence {
namespace {

constexpr double kBetweenLines = 2;
constexpr int kRowsInBurst = 3;
constexpr uint32_t kCrowd = 3;
constexpr uint32_t kBulkBytes = 8'000;
constexpr int64_t kFlightsOfSilence = 3;

double way_down(int64_t ns, int64_t flight_ns) {
  const double flights = static_cast<double>(ns) / static_cast<double>(flight_ns);
  return Sequence::kFlight * std::clamp(flights, 0.0, 1.0);
}

}  // namespace
}  // namespace sequence

void Sequence::catch_up(const Capture& capture, const Conversations& talks, uint64_t position) {
  talks_.resize(talks.flows().size());
  const auto& changes = capture.changes();
  while (true) {
    const uint64_t packet_step =
        next_change_ < changes.size() ? capture.step_of(changes[next_change_]) : UINT64_MAX;
    const size_t next = incidents_.size();
    if (next < capture.incidents().size() &&
        capture.incidents()[next].step <= std::min(packet_step, position)) {
      take_incident(capture.incidents()[next], talks);
    } else if (packet_step <= position) {
      const auto [place, is_end] = changes[next_change_++];
      const CapturedPacket& entry = capture.packets()[place];
      if (entry.packet->from == entry.packet->to) continue;
      if (is_end) {
        take_end(entry, talks, place);
      } else {
        take_sent(entry, talks, place);
      }
    } else {
      return;
    }
    if (!levels_.empty() && levels_.back().point.step == now_.point.step) levels_.pop_back();
    levels_.push_back(now_);
  }
}

const Sequence::Line* Sequence::line_of(size_t place) const {
  const auto found = std::ranges::lower_bound(lines_, place, {}, &Line::place);
  return found != lines_.end() && found->place == place ? &*found : nullptr;
}

double Sequence::depth_at(uint64_t position, engine::Instant now) const {
  const auto after = std::ranges::partition_point(
      levels_, [&](const Level& level) { return level.point.step <= position; });
  if (after == levels_.begin()) return 0;
  const Level& last = after[-1];
  return last.point.depth + sequence::way_down((now - last.at).ns, last.flight_ns);
}

void Sequence::move_to(uint64_t step, engine::Instant at) {
  const int64_t passed_ns = ticks_.empty() ? 0 : (at - now_.at).ns;
  now_.point = {step, now_.point.depth + sequence::way_down(passed_ns, now_.flight_ns)};
  now_.at = at;
  if (passed_ns == 0 && !ticks_.empty()) return;
  ticks_.push_back({now_.point, at, passed_ns > sequence::kFlightsOfSilence * now_.flight_ns});
}

bool Sequence::make_row(uint32_t machine, bool insists) {
  Sender& sender = senders_[machine];
  if ((now_.at - sender.burst_at).ns >= now_.flight_ns) {
    sender.burst_at = now_.at;
    sender.burst_rows = 0;
  }
  if (++sender.burst_rows > sequence::kRowsInBurst * (insists ? 2 : 1)) return false;
  sender.row = now_.point.depth = std::max(now_.point.depth, sender.row + kRow);
  return true;
}

void Sequence::take_incident(const NetIncident& incident, const Conversations& talks) {
  move_to(incident.step, incident.at);
  if (senders_.size() <= incident.machine) senders_.resize(incident.machine + 1);
  make_row(incident.machine, incident.kind != NetIncident::kPrinted);
  incidents_.push_back(now_.point);
  if (incident.kind != NetIncident::kCrashed) return;
  for (size_t i = 0; i < talks_.size(); ++i) {
    if (talks.flows()[i].client_machine == incident.machine) close_all(talks_[i]);
  }
}

void Sequence::take_sent(const CapturedPacket& entry, const Conversations& talks, size_t place) {
  const sim::net::PacketView& sent = *entry.packet;
  const Conversations::Seat seat = talks.seat_of(place);
  const Flow& flow = talks.flows()[seat.flow];
  const FlowPacket& packet = flow.packets[seat.packet];
  move_to(entry.sent_step, sent.sent_at);
  if (sent.due > sent.sent_at) now_.flight_ns = (sent.due - sent.sent_at).ns;
  if (senders_.size() <= sent.from) senders_.resize(sent.from + 1);
  Line line;
  line.place = place;
  line.kind = cargo_of(flow, packet, entry).kind;
  line.has_row = line.kind >= Cargo::kControl && make_row(sent.from, line.kind >= Cargo::kAgain);
  double& last = senders_[sent.from].line;
  if (packet.length > 0 || line.kind >= Cargo::kControl) {
    last = now_.point.depth = std::max(now_.point.depth, last + sequence::kBetweenLines);
  }
  line.sent = now_.point;
  if (sent.lost) line.ended = {entry.sent_step, line.sent.depth + kFlight / 2};
  line.window = static_cast<uint32_t>(sent.congestion_window);
  line.window_used = static_cast<uint32_t>(sent.in_flight);
  if (packet.length > 0) follow_sent(flow, seat.flow, packet, line);
  if (line.window_used > sequence::kBulkBytes) bulky_from_ = std::min(bulky_from_, entry.sent_step);
  const bool leaves = (sent.flags & (sim::net::Segment::kRst | sim::net::Segment::kFin)) != 0;
  if (leaves && packet.side == Side::kClient) close_all(talks_[seat.flow]);
  lines_.push_back(line);
}

void Sequence::follow_sent(const Flow& flow, size_t number, const FlowPacket& packet, Line& line) {
  Talk& talk = talks_[number];
  const auto side = static_cast<size_t>(packet.side);
  line.is_stream_window = flow.decoding.stream_window[side] > 0;
  if (line.is_stream_window) line.window = line.window_used = 0;
  line.window_before = std::exchange(talk.window[side], line.window);
  if (packet.is_repeated) return;
  const uint64_t end = packet.offset + packet.length;
  for (const Part& part : flow.decoding.parts_in(packet.side, packet.offset, end)) {
    if (part.exchange == SIZE_MAX) continue;
    if (part.exchange >= talk.exchanges) {
      talk.exchanges = part.exchange + 1;
      talk.open.push_back(lanes_.size());
      Lane& lane = lanes_.emplace_back();
      lane.flow = number;
      lane.exchange = part.exchange;
      lane.place = packet.place;
      lane.begun = now_.point;
      lane.slot = static_cast<uint32_t>(std::ranges::find(slots_, 0) - slots_.begin());
      if (lane.slot == slots_.size()) slots_.push_back(0);
      slots_[lane.slot] = 1;
      if (lane.slot + 1 >= sequence::kCrowd)
        crowded_from_ = std::min(crowded_from_, line.sent.step);
    }
    Lane* const lane = lane_of(talk, part.exchange);
    if (lane == nullptr) continue;
    if (part.window_bytes < 0) {
      if (part.begin >= packet.offset) lane->unanswered[side] -= part.window_bytes;
      line.window = flow.decoding.stream_window[side];
      line.window_used = static_cast<uint32_t>(std::max<int64_t>(lane->unanswered[side], 0));
    }
    if (part.kind == Part::kFailure && packet.side == Side::kClient) close(*lane, true);
  }
}

void Sequence::take_end(const CapturedPacket& entry, const Conversations& talks, size_t place) {
  move_to(entry.end_step, entry.end_at);
  lines_[static_cast<size_t>(line_of(place) - lines_.data())].ended = now_.point;
  if (entry.fate != CapturedPacket::Fate::kArrived) return;
  const Conversations::Seat seat = talks.seat_of(place);
  const Flow& flow = talks.flows()[seat.flow];
  const FlowPacket& packet = flow.packets[seat.packet];
  Talk& talk = talks_[seat.flow];
  if ((entry.packet->flags & sim::net::Segment::kRst) != 0) close_all(talk);
  const uint64_t whole = flow.arrived_by(packet.side, entry.end_step);
  const uint64_t before = std::exchange(talk.arrived[static_cast<size_t>(packet.side)], whole);
  const bool is_early = packet.offset > whole;
  const uint64_t end = is_early ? packet.offset + packet.length : whole;
  for (const Part& part :
       flow.decoding.parts_in(packet.side, is_early ? packet.offset : before, end)) {
    Lane* const lane = lane_of(talk, part.exchange);
    if (lane == nullptr) continue;
    if (!is_early && part.window_bytes > 0 && part.end <= whole) {
      lane->unanswered[static_cast<size_t>(other(packet.side))] -= part.window_bytes;
    }
    if (packet.side == Side::kClient) continue;
    if (is_early) lane->held_to = std::max(lane->held_to, std::min(part.end, end));
    const bool was_held = lane->held.size() % 2 == 1;
    if (was_held != (lane->held_to > whole)) lane->held.push_back(now_.point);
    if (is_early) continue;
    if (part.kind != Part::kControl) lane->pieces.push_back(now_.point);
    const Exchange& exchange = flow.decoding.exchanges[part.exchange];
    const bool is_reset = exchange.reset_by == Side::kServer && exchange.reset_end == part.end;
    if (is_reset || (exchange.response_end > 0 && exchange.response_end <= whole)) {
      close(*lane, exchange.failed);
    }
  }
}

Sequence::Lane* Sequence::lane_of(const Talk& talk, size_t exchange) {
  for (const size_t lane : talk.open) {
    if (lanes_[lane].exchange == exchange) return &lanes_[lane];
  }
  return nullptr;
}

void Sequence::close(Lane& lane, bool failed) {
  lane.ended = now_.point;
  lane.failed = failed;
  if (lane.held.size() % 2 == 1) lane.held.push_back(now_.point);
  slots_[lane.slot] = 0;
  std::erase(talks_[lane.flow].open, static_cast<size_t>(&lane - lanes_.data()));
}

void Sequence::close_all(Talk& talk) {
  while (!talk.open.empty()) close(lanes_[talk.open.back()], true);
}

}  // namespace web
