// web/panels/connections.cpp: every connection that was opened so far, with the figures of its TCP;
// of the chosen one, its packets, and of the chosen packet, its bytes.

#include <algorithm>
#include <cmath>

#include "web/looks/packet_look.h"
#include "web/panels/panels.h"
#include "web/run/cargo.h"
#include "web/ui/table.h"

namespace web::panels::connections_panel {
namespace {

constexpr ui::Column kColumns[] = {{"Connection", 0, 1.55F}, {"State", 0, 1.0F}, {"Window", 52, 0},
                                   {"In flight", 54, 0},     {"RTT", 52, 0},     {"Resent", 46, 0}};
constexpr float kRow = 24.0F;
constexpr float kPacketRow = 24.0F;
constexpr float kSideBySide = 640.0F;
constexpr size_t kFlowsMax = 100;
constexpr size_t kMirrored = 40;

/// Beside the stage, with no room for lists and bytes at once.
bool is_door(const App& app) {
  return !app.desk.more_open && ImGui::GetContentRegionAvail().x < kSideBySide;
}

const sim::net::ConnectionView* end_of(const sim::net::NetView& view, sim::net::Address local,
                                       sim::net::Address remote) {
  for (const sim::net::ConnectionView& connection : view.connections) {
    if (connection.local == local && connection.remote == remote) return &connection;
  }
  return nullptr;
}

/// A later connection between the same ports has taken its place.
bool is_replaced(const std::vector<Flow>& flows, size_t place, uint64_t position) {
  for (size_t i = place + 1; i < flows.size(); ++i) {
    if (flows[i].first_step <= position && flows[i].client == flows[place].client &&
        flows[i].server == flows[place].server) {
      return true;
    }
  }
  return false;
}

std::string bytes_text(uint64_t bytes) {
  constexpr uint64_t kMany = 10'000;
  return bytes < kMany ? grouped(bytes) : grouped((bytes + 512) / 1024) + "k";
}

/// Both ends' figures in one.
struct Figures {
  std::string state = {};
  std::string window = {};
  std::string in_flight = {};
  std::string rtt = {};
  std::string repeated = {};
  std::string details = {};  // of a tooltip
  bool is_open = false;
};

std::string details_of(const std::string& name, const sim::net::ConnectionView& end) {
  std::string out = name + ": " + end.state + ", sent " + grouped(end.sent) + ", received " +
                    grouped(end.received) + " bytes; window " + grouped(end.congestion_window);
  if (end.slow_start_threshold) out += ", threshold " + grouped(*end.slow_start_threshold);
  out += "; " + grouped(end.in_flight) + " in flight, " + grouped(end.unsent) + " not sent, " +
         grouped(end.unread) + " not read; " + grouped(end.retransmissions) + " sent again";
  return out;
}

Figures figures_of(const sim::net::NetView& view, const Flow& flow, bool replaced) {
  if (flow.protocol == sim::net::Protocol::kUdp) return {.state = "datagrams", .is_open = true};
  const auto* const client = replaced ? nullptr : end_of(view, flow.client, flow.server);
  const auto* const server = replaced ? nullptr : end_of(view, flow.server, flow.client);
  if (client == nullptr && server == nullptr) return {.state = "closed"};
  Figures figures{.is_open = true};
  const std::string client_state = client == nullptr ? "closed" : client->state;
  const std::string server_state = server == nullptr ? "closed" : server->state;
  figures.state = client_state == server_state ? client_state : client_state + " / " + server_state;
  // Those of the end that sends more.
  const auto weight = [](const sim::net::ConnectionView* end) {
    return end == nullptr ? 0 : end->sent + end->in_flight + end->unsent + 1;
  };
  const auto* const busy = weight(server) > weight(client) ? server : client;
  figures.window = bytes_text(busy->congestion_window);
  figures.in_flight = bytes_text((client == nullptr ? 0 : client->in_flight) +
                                 (server == nullptr ? 0 : server->in_flight));
  if (busy->smoothed_rtt.ns > 0) figures.rtt = rough_time(busy->smoothed_rtt);
  figures.repeated = grouped((client == nullptr ? 0 : client->retransmissions) +
                             (server == nullptr ? 0 : server->retransmissions));
  if (client != nullptr) figures.details = details_of(place_name(view, flow.client), *client);
  if (client != nullptr && server != nullptr) figures.details += "\n";
  if (server != nullptr) figures.details += details_of(place_name(view, flow.server), *server);
  return figures;
}

void name_cell(App& app, ui::Table& table, size_t place, const std::string& name,
               const Figures& figures) {
  const bool chosen = app.selection.flow == place;
  const std::string id = "flow." + std::to_string(place);
  table.cell("");
  bool is_clicked = ui::mirrored_button(id, name, chosen);
  if (table.shown()) {
    const float room = ImGui::GetContentRegionAvail().x;
    const ui::Spot cell = ui::spot(id, {room, table.row_height()}, {.rounding = 4});
    ui::hint(figures.details.empty() ? name : name + "\n" + figures.details);
    const float line = ui::text_size("x", ui::kStrong).y;
    ui::draw_text({cell.at.x, std::floor(cell.at.y + (table.row_height() - line) * 0.5F)}, name,
                  ui::kStrong,
                  chosen            ? colors.accent
                  : figures.is_open ? colors.text
                                    : colors.muted,
                  room);
    is_clicked = is_clicked || cell.is_clicked;
  }
  if (is_clicked) app.later([place](App& a) { a.select({.flow = place}); });
}

void flow_table(App& app, const std::vector<size_t>& shown, size_t listed) {
  const Session& session = app.session();
  const sim::net::NetView& view = session.network();
  const auto& flows = session.conversations().flows();
  const bool is_narrow = is_door(app);
  ui::Table table("connections.table", "Connections",
                  is_narrow ? std::span<const ui::Column>(kColumns, 2) : kColumns);
  for (const size_t place : shown) {
    const Flow& flow = flows[place];
    const Figures figures = figures_of(view, flow, is_replaced(flows, place, session.position()));
    table.row("connection." + std::to_string(place),
              place == listed ? ui::Emphasis::kLook : ui::Emphasis::kNone, kRow);
    name_cell(app, table, place,
              place_name(view, flow.client) + kArrow + place_name(view, flow.server), figures);
    table.text_cell(figures.state, figures.is_open ? colors.running : colors.faint);
    if (is_narrow) continue;
    table.text_cell(figures.window, colors.text, ui::Face::kMono);
    table.text_cell(figures.in_flight, colors.text, ui::Face::kMono);
    table.text_cell(figures.rtt, colors.text, ui::Face::kMono);
    table.text_cell(
        figures.repeated,
        figures.repeated.empty() || figures.repeated == "0" ? colors.faint : colors.waiting,
        ui::Face::kMono);
  }
}

/// What a packet says, with sequence numbers counted from the connection's first byte.
std::string short_words(const Flow& flow, const FlowPacket& packet,
                        const sim::net::PacketView& sent) {
  if (flow.protocol == sim::net::Protocol::kUdp) return grouped(packet.length) + " bytes";
  std::string words = flags_words(sent.flags);
  if (packet.length > 0) {
    words +=
        " " + grouped(packet.offset) + "\xE2\x80\x93" + grouped(packet.offset + packet.length - 1);
  } else if (sent.flags == sim::net::Segment::kAck) {
    const uint32_t base = flow.first_seq[static_cast<size_t>(other(packet.side))];
    words += " " + grouped(sent.ack - base);
  }
  if (packet.is_repeated) words += " again";
  return words;
}

void choose_packet(App& app, size_t place) {
  app.later([place](App& a) {
    a.select({.flow = a.session().conversations().seat_of(place).flow, .packet = place});
  });
}

void mirror_packets(App& app, const Flow& flow, size_t count, size_t chosen) {
  const Session& session = app.session();
  const ui::Region list("packets", "Packets of the connection, newest last", ui::Role::kList);
  for (size_t i = count > kMirrored ? count - kMirrored : 0; i < count; ++i) {
    const FlowPacket& packet = flow.packets[i];
    const CapturedPacket& entry = session.capture().packets()[packet.place];
    const std::string words = machine_name(session.network(), entry.packet->from) + ": " +
                              short_words(flow, packet, *entry.packet) + ", " +
                              fate_words(entry, session.position());
    if (ui::mirrored_item("segment." + std::to_string(packet.place), words, i == chosen)) {
      choose_packet(app, packet.place);
    }
  }
}

void draw_packet_row(App& app, const Flow& flow, const FlowPacket& packet, ImVec2 at, float width,
                     bool chosen) {
  const Session& session = app.session();
  const CapturedPacket& entry = session.capture().packets()[packet.place];
  ImGui::PushID(static_cast<int>(packet.place));
  ImGui::SetCursorScreenPos(at);
  const ui::Spot row = ui::spot("packet", {width, kPacketRow},
                                {.chosen = chosen ? 0.14F : 0, .hover = 0.6F, .rounding = 4});
  if (row.is_clicked) choose_packet(app, packet.place);
  ui::hint(packet_words(session.network(), *entry.packet) + "\nsent at " +
           clock_text(entry.packet->sent_at) + " in step " + grouped(entry.sent_step) + ", " +
           fate_words(entry, session.position()));
  const float middle = at.y + kPacketRow * 0.5F;
  const bool to_server = packet.side == Side::kClient;
  const bool dropped = entry.dropped_by(session.position());
  const PacketLook look = look_of(*entry.packet);
  // An arrow in the packet's direction.
  const float tip = to_server ? at.x + 20 : at.x + 6;
  const float tail = to_server ? at.x + 6 : at.x + 20;
  const float way = to_server ? -1.0F : 1.0F;
  const ImU32 color = dropped ? colors.failed : ui::faded(packet_color(look), 0.9F);
  canvas().AddLine({tail, middle}, {tip + way * 3, middle}, color, 1.5F);
  canvas().AddTriangleFilled({tip, middle}, {tip + way * 5, middle - 3.5F},
                             {tip + way * 5, middle + 3.5F}, color);
  const bool flies = entry.in_flight_at(session.position());
  if (dropped) {
    draw_drop({at.x + 33, middle}, 10, 1);
  } else {
    draw_packet(look, {at.x + 33, middle}, 10, flies ? 1 : 0.75F);
  }
  const float line = ui::text_size("x", {ui::Face::kBody, 15}).y;
  const std::string words = tr_parts(cargo_of(flow, packet, entry).words);
  ui::draw_text({at.x + 44, std::floor(middle - line * 0.5F)},
                flies ? words + " \xE2\x80\xA6" : words, {ui::Face::kBody, 15},
                dropped ? colors.failed
                : flies ? colors.text
                        : colors.muted,
                width - 48);
  ImGui::PopID();
}

void draw_packets(App& app, const Flow& flow, size_t count, size_t chosen) {
  const float width = ImGui::GetContentRegionAvail().x;
  const ImVec2 top = ImGui::GetCursorScreenPos();
  const float scroll = ImGui::GetScrollY();
  const auto first = static_cast<size_t>(std::max(0.0F, scroll / kPacketRow - 1));
  const auto rows = static_cast<size_t>(ImGui::GetWindowHeight() / kPacketRow) + 3;
  for (size_t i = first; i < std::min(count, first + rows); ++i) {
    draw_packet_row(app, flow, flow.packets[i], {top.x, top.y + static_cast<float>(i) * kPacketRow},
                    width, i == chosen);
  }
  ImGui::SetCursorScreenPos({top.x, top.y + static_cast<float>(count) * kPacketRow});
  ImGui::Dummy({1, 1});
  // What is chosen stays in sight; nothing chosen: the newest.
  static uint64_t seen_moves = 0;
  static size_t seen_place = SIZE_MAX;
  const size_t place = chosen < count ? flow.packets[chosen].place : SIZE_MAX;
  if (seen_moves == app.session().moves() && seen_place == place) return;
  seen_moves = app.session().moves();
  seen_place = place;
  const float at = static_cast<float>(chosen) * kPacketRow;
  const float height = ImGui::GetWindowHeight();
  if (at < scroll || at + 2 * kPacketRow > scroll + height) {
    ImGui::SetScrollY(std::max(0.0F, at - height + 2 * kPacketRow));
  }
}

/// Where there is little room: the bytes at once, below buttons that lead through the packets.
void one_packet(App& app, const Flow& flow, size_t count, size_t chosen) {
  const ImVec2 size(36, ui::kControlHeight);
  const size_t number = app.selection.flow;
  app.later_if(ui::button("packets.all", {.label = "All packets"}),
               [number](App& a) { a.select({.flow = number}); });
  ImGui::SameLine(0, 6);
  if (ui::icon_button("packets.before", ui::Icon::kStepBack, "The packet before", size, {},
                      chosen > 0)) {
    choose_packet(app, flow.packets[chosen - 1].place);
  }
  ImGui::SameLine(0, 2);
  if (ui::icon_button("packets.next", ui::Icon::kStepForward, "The next packet", size, {},
                      chosen + 1 < count)) {
    choose_packet(app, flow.packets[chosen + 1].place);
  }
  const CapturedPacket& entry = app.session().capture().packets()[flow.packets[chosen].place];
  const sim::net::NetView& view = app.session().network();
  ImGui::SameLine(0, 8);
  ui::draw_text(
      ImGui::GetCursorScreenPos() + ImVec2(0, 7),
      machine_name(view, entry.packet->from) + kArrow + machine_name(view, entry.packet->to),
      ui::kStrong, colors.muted, ImGui::GetContentRegionAvail().x);
  ImGui::NewLine();
  ImGui::BeginChild("connections.bytes");
  ui::title("packets.title", tr_parts(cargo_of(flow, flow.packets[chosen], entry).words),
            ui::kTitleSize);
  packet_bytes(app, flow, flow.packets[chosen]);
  ImGui::EndChild();
}

/// `is_alone`: no list of connections stands above it.
void chosen_flow(App& app, const Flow& flow, bool is_alone) {
  const size_t count = flow.packets_until(app.session().position(), app.session().capture());
  if (count == 0) return;
  size_t chosen = count - 1;
  for (size_t i = 0; i < count; ++i) {
    if (flow.packets[i].place == app.selection.packet) chosen = i;
  }
  mirror_packets(app, flow, count, chosen);
  if (!ui::visible()) return packet_bytes(app, flow, flow.packets[chosen]);
  if (is_alone) return one_packet(app, flow, count, chosen);
  const float room = ImGui::GetContentRegionAvail().x;
  const float left = is_door(app) ? room : ImClamp(room * 0.33F, 150.0F, 330.0F);
  const float height = std::max(ImGui::GetContentRegionAvail().y, 90.0F);
  ImGui::BeginChild("connections.packets", {left, height});
  draw_packets(app, flow, count, chosen);
  ImGui::EndChild();
  if (left == room) return;
  ImGui::SameLine(0, 14);
  ImGui::BeginChild("connections.bytes", {0, height});
  packet_bytes(app, flow, flow.packets[chosen]);
  ImGui::EndChild();
}

}  // namespace
}  // namespace web::panels::connections_panel

void web::panels::connections(App& app) {
  using namespace connections_panel;
  const auto& flows = app.session().conversations().flows();
  std::vector<size_t> shown;
  for (size_t i = 0; i < flows.size(); ++i) {
    if (flows[i].first_step <= app.session().position()) shown.push_back(i);
  }
  if (shown.empty()) {
    return ui::empty_panel("connections.none", "Nobody has opened a connection yet.");
  }
  if (shown.size() > kFlowsMax) shown.erase(shown.begin(), shown.end() - kFlowsMax);
  const Selection& chosen = app.selection;
  const bool is_shown = chosen.flow <= shown.back();
  const size_t flow = is_shown ? chosen.flow : shown.back();
  if (is_shown && chosen.packet != SIZE_MAX && is_door(app))
    return chosen_flow(app, flows[flow], true);
  if (ui::visible()) {
    // Room for a few connections; more scroll.
    const float header = 24 + 2 * ImGui::GetStyle().CellPadding.y;
    const float row = kRow + 2 * ImGui::GetStyle().CellPadding.y;
    const float wanted = header + static_cast<float>(shown.size()) * row + 6;
    const float most = std::max(ImGui::GetContentRegionAvail().y * 0.36F, header + 2 * row);
    ImGui::BeginChild("connections.list", {0, std::min(wanted, most)});
    flow_table(app, shown, flow);
    ImGui::EndChild();
  } else {
    flow_table(app, shown, flow);
  }
  chosen_flow(app, flows[flow], false);
}
