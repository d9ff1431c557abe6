#include "web/run/cargo.h"

#include <algorithm>

#include "sim/net/dns_message.h"
#include "web/run/words.h"

namespace web {
namespace cargo {
namespace {

using sim::net::Segment;

constexpr uint16_t kDnsPort = 53;

Cargo of_datagram(const Flow& flow, std::string_view payload) {
  const auto decoded = sim::net::dns::decode(flow.server.port == kDnsPort ? payload : "");
  if (!decoded.message || decoded.message->questions.empty())
    return {Cargo::kHead, preview(payload)};
  const std::string& name = decoded.message->questions.front().name;
  if (!decoded.message->qr) return {Cargo::kHead, "DNS: who is " + name};
  return {Cargo::kHead,
          (decoded.message->answers.empty() ? "DNS: nothing for " : "DNS: found ") + name};
}

Cargo of_flags(const Flow& flow, const FlowPacket& packet, const sim::net::PacketView& sent) {
  if ((sent.flags & Segment::kRst) != 0) {
    const bool has_accepted = flow.first_seq[static_cast<size_t>(Side::kServer)] != 0;
    return {Cargo::kFailure, has_accepted ? "RST: connection reset" : "RST: connection refused"};
  }
  if ((sent.flags & Segment::kSyn) != 0) {
    return {Cargo::kControl, (sent.flags & Segment::kAck) != 0 ? "SYN ACK" : "SYN"};
  }
  if ((sent.flags & Segment::kFin) != 0) return {Cargo::kControl, "FIN"};
  const uint32_t has = sent.ack - flow.first_seq[static_cast<size_t>(other(packet.side))];
  if (packet.tells_of_gap) return {Cargo::kBody, "ACK: still " + grouped(has)};
  return {Cargo::kAck, has == 0 ? "ACK" : "ACK: has " + grouped(has)};
}

std::string words_of(const Flow& flow, Side side, const Part& part) {
  if (part.exchange == SIZE_MAX || part.kind == Part::kControl) return part.text;
  const Exchange& exchange = flow.decoding.exchanges[part.exchange];
  const std::string request = request_name(flow, exchange);
  if (side == Side::kClient && part.kind == Part::kHead) return request;
  return part.text + " · " + request.substr(request.find(' ') + 1);
}

/// Names the parts that say most. No words: the decoder knows none.
Cargo of_parts(const Flow& flow, const FlowPacket& packet) {
  constexpr Cargo::Kind kKinds[] = {Cargo::kBody, Cargo::kControl, Cargo::kHead, Cargo::kFailure};
  const std::span<const Part> parts =
      flow.decoding.parts_in(packet.side, packet.offset, packet.offset + packet.length);
  if (parts.empty()) return {};
  const Part& first = *std::ranges::max_element(parts, {}, &Part::kind);
  Cargo cargo{kKinds[first.kind], words_of(flow, packet.side, first), first.exchange};
  const Part* last = &first;
  size_t others = 0;
  for (const Part& part : parts) {
    if (&part == &first || part.kind != first.kind) continue;
    if (part.exchange != SIZE_MAX && part.exchange == last->exchange) continue;
    last = &part;
    ++others;
  }
  if (first.exchange != SIZE_MAX && flow.decoding.exchanges[first.exchange].stream != 0) {
    cargo.words += " · stream " + grouped(flow.decoding.exchanges[first.exchange].stream);
  }
  if (others > 0) cargo.words += " · +" + grouped(others);
  return cargo;
}

}  // namespace
}  // namespace cargo

std::string request_name(const Flow& flow, const Exchange& exchange) {
  if (flow.decoding.protocol != "gRPC") return exchange.request;
  return exchange.request.substr(exchange.request.rfind('/') + 1);
}

Cargo cargo_of(const Flow& flow, const FlowPacket& packet, const CapturedPacket& entry) {
  const std::string_view wire = entry.packet->wire;
  const std::string_view payload = wire.substr(header_bytes(wire));
  if (entry.is_twin) return {Cargo::kBody, "doubled by the link"};
  if (flow.protocol == sim::net::Protocol::kUdp) return cargo::of_datagram(flow, payload);
  if (packet.length == 0) return cargo::of_flags(flow, packet, *entry.packet);
  Cargo found = cargo::of_parts(flow, packet);
  if (found.words.empty()) {
    constexpr size_t kShortText = 40;
    found = {Cargo::kHead, preview(payload, kShortText)};
    if (packet.length > kShortText || !found.words.starts_with('"')) {
      found = {Cargo::kBody, "bytes " + grouped(packet.offset + 1) + "–" +
                                 grouped(packet.offset + packet.length)};
    }
  }
  if (!packet.is_repeated) return found;
  return {Cargo::kAgain, "sent again: " + found.words, found.exchange};
}

}  // namespace web
