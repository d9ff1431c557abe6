#include "web/looks/packet_look.h"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "web/run/words.h"

namespace web {

using sim::net::PacketView;
using sim::net::Segment;

namespace {

/// `2%`, `0.05%`
std::string percent_text(int64_t ppm) {
  return fmt::format("{:g}%", static_cast<double>(ppm) / 10'000);
}

/// `20Mbps`
std::string bandwidth_text(int64_t bps) {
  constexpr const char* kUnits[] = {"bps", "kbps", "Mbps", "Gbps", "Tbps"};
  size_t unit = 0;
  for (; bps % 1000 == 0 && unit + 1 < std::size(kUnits); ++unit) bps /= 1000;
  return std::to_string(bps) + kUnits[unit];
}

struct Sign {
  const char* word;
  ImU32 ui::Palette::* color;
};
/// By PacketLook.
constexpr Sign kSigns[] = {{"SYN", &ui::Palette::accent}, {"data", &ui::Palette::ready},
                           {"ACK", &ui::Palette::muted},  {"FIN", &ui::Palette::waiting},
                           {"RST", &ui::Palette::failed}, {"UDP", &ui::Palette::sleeping}};

}  // namespace

PacketLook look_of(const PacketView& packet) {
  if (packet.protocol == sim::net::Protocol::kUdp) return PacketLook::kDatagram;
  if ((packet.flags & Segment::kRst) != 0) return PacketLook::kReset;
  if ((packet.flags & Segment::kSyn) != 0) return PacketLook::kOpen;
  if (packet.payload_bytes > 0) return PacketLook::kData;
  return (packet.flags & Segment::kFin) != 0 ? PacketLook::kEnd : PacketLook::kAck;
}

ImU32 packet_color(PacketLook look) {
  return colors.*kSigns[static_cast<size_t>(look)].color;
}

const char* packet_word(PacketLook look) {
  return kSigns[static_cast<size_t>(look)].word;
}

void draw_packet(PacketLook look, ImVec2 center, float size, float opacity) {
  constexpr ui::Stroke kStrokes[] = {
      {PacketLook::kOpen, ui::Stroke::kRing, {0, 0, 0.85F}, 2.2F},
      {PacketLook::kData, ui::Stroke::kBar, {-0.85F, -0.85F, 0.85F, 0.85F}, 0, 2},
      {PacketLook::kAck, ui::Stroke::kDisc, {0, 0, 0.6F}},
      {PacketLook::kEnd, ui::Stroke::kFrame, {-0.75F, -0.75F, 0.75F, 0.75F}, 2, 1.5F},
      {PacketLook::kReset, ui::Stroke::kTriangle, {0, -1, 1, 0.8F, -1, 0.8F}},
      {PacketLook::kDatagram, ui::Stroke::kDiamond, {1}},
  };
  ui::draw_sign(kStrokes, static_cast<size_t>(look), center, size,
                ui::faded(packet_color(look), opacity));
}

void draw_drop(ImVec2 center, float size, float opacity) {
  const ImVec2 down(size * 0.32F, size * 0.32F);
  const ImVec2 up(down.x, -down.y);
  const ImU32 color = ui::faded(colors.failed, opacity);
  canvas().AddCircleFilled(center, size * 0.62F, ui::faded(colors.panel, opacity));
  canvas().AddCircle(center, size * 0.62F, color, 0, 1.4F);
  canvas().AddLine(center - down, center + down, color, 2);
  canvas().AddLine(center - up, center + up, color, 2);
}

double share_of_way(const sim::net::PacketView& packet, double now_ns) {
  const auto sent = static_cast<double>(packet.sent_at.ns);
  const auto length = static_cast<double>((packet.due - packet.sent_at).ns);
  return length <= 0 ? 0 : std::clamp((now_ns - sent) / length, 0.0, 1.0);
}

float share_when_dropped(sim::net::Drop reason) {
  using sim::net::Drop;
  const bool has_left = reason != Drop::kQueueFull && reason != Drop::kNoSuchAddress;
  return reason == Drop::kLoss ? 0.5F : reason == Drop::kCut ? 0.43F : has_left ? 0.96F : 0.04F;
}

std::string machine_name(const sim::net::NetView& view, uint32_t machine) {
  const sim::net::MachineView* const found = view.machine(machine);
  return found == nullptr ? "nobody" : found->name;
}

std::string place_name(const sim::net::NetView& view, sim::net::Address address) {
  for (const sim::net::MachineView& machine : view.machines) {
    if (machine.ip == address.ip) return machine.name + ":" + std::to_string(address.port);
  }
  return sim::net::address_text(address);
}

std::string flags_words(uint8_t flags) {
  constexpr std::pair<uint8_t, const char*> kNames[] = {{Segment::kSyn, "SYN"},
                                                        {Segment::kFin, "FIN"},
                                                        {Segment::kRst, "RST"},
                                                        {Segment::kPsh, "PSH"},
                                                        {Segment::kAck, "ACK"}};
  std::vector<std::string> words;
  for (const auto& [flag, word] : kNames) {
    if ((flags & flag) != 0) words.emplace_back(word);
  }
  return joined(words, " ");
}

std::string packet_words(const sim::net::NetView& view, const PacketView& packet) {
  std::string out = place_name(view, packet.source) + kArrow + place_name(view, packet.destination);
  out += packet.protocol == sim::net::Protocol::kUdp ? " UDP" : " " + flags_words(packet.flags);
  if (packet.payload_bytes > 0) out += ", " + grouped(packet.payload_bytes) + " bytes";
  if (packet.is_corrupt) out += ", damaged";
  return out;
}

std::string fate_words(const CapturedPacket& entry, uint64_t position) {
  if (entry.end_step > position)
    return ui::tr_report("in flight, due at " + clock_text(entry.packet->due));
  if (entry.fate == CapturedPacket::Fate::kDropped) {
    return ui::tr_report("dropped at " + clock_text(entry.end_at) + ": " +
                         std::string(sim::net::drop_text(entry.reason)));
  }
  return ui::tr_report("arrived at " + clock_text(entry.end_at));
}

std::string link_words(const sim::net::DirectionView* direction) {
  const sim::net::LinkOptions plain;
  const sim::net::LinkOptions& options = direction == nullptr ? plain : direction->options;
  std::string out = clock_text({options.latency.ns});
  const auto percent = [&](int64_t ppm, const char* what) {
    if (ppm > 0) out += kDot + percent_text(ppm) + what;
  };
  if (options.jitter.ns > 0) out += " to " + clock_text({(options.latency + options.jitter).ns});
  percent(options.loss_ppm, " lost");
  percent(options.duplicate_ppm, " doubled");
  percent(options.reorder_ppm, " reordered");
  percent(options.corrupt_ppm, " damaged");
  if (options.bandwidth_bps > 0) {
    out += kDot + bandwidth_text(options.bandwidth_bps);
  }
  return out;
}

}  // namespace web
