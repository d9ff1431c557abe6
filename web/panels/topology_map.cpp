#include "web/panels/topology_map.h"

#include <algorithm>
#include <cmath>
#include <set>

#include "web/looks/packet_look.h"

namespace web::panels {
namespace topology_map_panel {
namespace {

constexpr size_t kAllLinkedUpTo = 6;
constexpr float kZoneGap = 14.0F;
constexpr float kZoneTitle = 22.0F;
constexpr float kPi = 3.14159265F;

struct ZoneMembers {
  std::string name;
  std::vector<uint32_t> machines;
};

std::vector<ZoneMembers> zones_of(const sim::net::NetView& view) {
  std::vector<ZoneMembers> zones;
  for (const sim::net::MachineView& machine : view.machines) {
    auto zone = std::find_if(zones.begin(), zones.end(),
                             [&](const ZoneMembers& z) { return z.name == machine.zone; });
    if (zone == zones.end()) zone = zones.insert(zones.end(), {machine.zone, {}});
    zone->machines.push_back(machine.id);
  }
  return zones;
}

/// Two side by side (or one above the other, where that is longer), more on an ellipse, or one
/// below the other where there is no room for one. `height` is the share of the room that is used.
void place_members(NetworkMap& map, const std::vector<uint32_t>& machines, const ui::Rect& box,
                   float height) {
  const ImVec2 center = box.GetCenter();
  const ImVec2 free = (box.GetSize() - map.node_size) * 0.5F;
  const float room_x = std::max(0.0F, free.x - 10);
  const float room_y = std::max(0.0F, free.y - 8) * height;
  const bool is_narrow = 2 * room_x < map.node_size.x + 12;
  const size_t count = machines.size();
  for (size_t i = 0; i < count; ++i) {
    ImVec2& at = map.centers[machines[i] - 1];
    if (count == 1) {
      at = center;
      continue;
    }
    if (count == 2) {
      const float way = i == 0 ? -1.0F : 1.0F;
      const bool is_wide = room_x >= room_y;
      const float apart = std::min(is_wide ? room_x : room_y, 230.0F);
      at = center + (is_wide ? ImVec2(way * apart, 0) : ImVec2(0, way * apart));
      continue;
    }
    if (is_narrow) {
      const float share = static_cast<float>(i) / static_cast<float>(count - 1);
      at = center + ImVec2(i % 2 == 0 ? -room_x : room_x, (2 * share - 1) * room_y);
      continue;
    }
    // Three have one of them above; else the ring begins at its upper left.
    const float turn = count == 3 ? -kPi / 2 : -kPi / 2 - kPi / static_cast<float>(count);
    const float angle = turn + 2 * kPi * static_cast<float>(i) / static_cast<float>(count);
    at = center + ImVec2(std::cos(angle) * std::min(room_x, 320.0F), std::sin(angle) * room_y);
  }
}

/// Side by side where there is room for the links between them, else one below the other.
void place_row(NetworkMap& map, const std::vector<uint32_t>& row, const ui::Rect& box) {
  constexpr float kLinkMost = 220;
  const auto links = static_cast<float>(row.size() - 1);
  const ImVec2 free = (box.GetSize() - map.node_size * (links + 1)) / links;
  const ImVec2 step = free.x >= free.y ? ImVec2(map.node_size.x + std::min(free.x, kLinkMost), 0)
                                       : ImVec2(0, map.node_size.y + std::min(free.y, kLinkMost));
  for (size_t i = 0; i < row.size(); ++i) {
    map.centers[row[i] - 1] = box.GetCenter() + step * (static_cast<float>(i) - links / 2);
  }
}

/// How many columns make the boxes of zones least stretched.
size_t columns_for(size_t zones, ImVec2 size) {
  size_t best = 1;
  float best_badness = FLT_MAX;
  for (size_t columns = 1; columns <= zones; ++columns) {
    const auto rows = static_cast<float>((zones + columns - 1) / columns);
    const float ratio = (size.x / static_cast<float>(columns)) / (size.y / rows);
    const float badness = std::fabs(std::log(ratio / 1.3F));
    if (badness >= best_badness) continue;
    best_badness = badness;
    best = columns;
  }
  return best;
}

std::vector<MapLink> links_of(const Session& session, const std::vector<uint32_t>& row) {
  const sim::net::NetView& view = session.network();
  std::set<std::pair<uint32_t, uint32_t>> pairs;
  std::set<std::pair<uint32_t, uint32_t>> cut_pairs;
  const auto count = static_cast<uint32_t>(view.machines.size());
  const bool looks_at_pairs = count <= kAllLinkedUpTo || !view.cuts.empty();
  for (uint32_t a = 1; a <= count && looks_at_pairs; ++a) {
    for (uint32_t b = a + 1; b <= count; ++b) {
      const sim::net::MachineView& from = view.machines[a - 1];
      const sim::net::MachineView& to = view.machines[b - 1];
      if (count <= kAllLinkedUpTo && row.empty()) pairs.emplace(a, b);
      if (view.cut(from, to) != nullptr || view.cut(to, from) != nullptr) cut_pairs.emplace(a, b);
    }
  }
  for (size_t i = 1; i < row.size(); ++i) pairs.emplace(std::minmax(row[i - 1], row[i]));
  for (const Flow& flow : session.conversations().flows()) {
    if (flow.client_machine == 0 || flow.server_machine == 0 ||
        flow.client_machine == flow.server_machine || flow.client_machine > count ||
        flow.server_machine > count) {
      continue;
    }
    pairs.emplace(std::minmax(flow.client_machine, flow.server_machine));
  }
  // Of a cut between zones, the lines that have carried something are enough.
  const bool shows_cut = std::any_of(cut_pairs.begin(), cut_pairs.end(),
                                     [&](const auto& pair) { return pairs.contains(pair); });
  if (!shows_cut) pairs.insert(cut_pairs.begin(), cut_pairs.end());
  std::vector<MapLink> links;
  for (const auto& [a, b] : pairs) links.push_back({a, b});
  return links;
}

constexpr float kSmallWords = 11.5F;

/// The middle of words of that size beside a line, on the side that faces away from the other
/// machines, or else below it; packets pass between.
ImVec2 place_beside(const NetworkMap& map, ImVec2 from, ImVec2 to, ImVec2 size) {
  constexpr float kPackets = 22.0F;
  ImVec2 heart;
  for (const ImVec2& center : map.centers) heart += center / static_cast<float>(map.centers.size());
  const float length = std::max(std::hypot(to.x - from.x, to.y - from.y), 1.0F);
  const ImVec2 middle = (from + to) * 0.5F;
  ImVec2 away((from.y - to.y) / length, (to.x - from.x) / length);
  float outwards = away.x * (middle.x - heart.x) + away.y * (middle.y - heart.y);
  if (std::fabs(outwards) < 1) outwards = away.y;
  if (outwards < 0) away = -away;
  const float distance =
      kPackets + std::fabs(away.x) * size.x * 0.5F + std::fabs(away.y) * size.y * 0.5F;
  const ImVec2 corner = ImGui::GetWindowPos();
  const float half = size.x * 0.5F + 8;
  const float right = corner.x + ImGui::GetWindowWidth() - half;
  const float wanted = middle.x + away.x * distance;
  return {std::max(std::min(wanted, right), corner.x + half), middle.y + away.y * distance};
}

/// Small words on the panel's own ground, so that lines do not run through them.
void words_on_ground(ImVec2 center, const std::string& words, ImU32 color) {
  if (words.empty()) return;
  const ImVec2 size = ui::text_size(words, {ui::Face::kBody, kSmallWords});
  const ImVec2 at = ImFloor(center - size * 0.5F);
  canvas().AddRectFilled(at - ImVec2(5, 2), at + size + ImVec2(5, 2), colors.panel, 4);
  ui::draw_text(at, words, {ui::Face::kBody, kSmallWords}, color);
}

}  // namespace
}  // namespace topology_map_panel

NetworkMap lay_out(const Session& session, const ui::Rect& area) {
  using namespace topology_map_panel;
  const sim::net::NetView& view = session.network();
  const std::vector<ZoneMembers> zones = zones_of(view);
  NetworkMap map;
  map.centers.resize(view.machines.size());
  const std::vector<uint32_t> row = view.row();
  map.links = links_of(session, row);
  const ImVec2 size = area.GetSize();
  const size_t columns = columns_for(zones.size(), size);
  const size_t rows = (zones.size() + columns - 1) / columns;
  const bool many = view.machines.size() > 6;
  size_t most = 1;
  for (const ZoneMembers& zone : zones) most = std::max(most, zone.machines.size());
  const float widest = size.x / static_cast<float>(columns) / (most > 3 ? 2.4F : 1.4F);
  map.node_size = {ImClamp(widest, 64.0F, 124.0F), many && size.y < 300 ? 32.0F : 42.0F};
  // A line that passes a machine by would run through it.
  if (zones.size() == 1 && row.size() > 2 && row.size() <= kAllLinkedUpTo &&
      map.links.size() < row.size()) {
    place_row(map, row, area);
    return map;
  }
  const ImVec2 step((size.x + kZoneGap) / static_cast<float>(columns),
                    (size.y + kZoneGap) / static_cast<float>(rows));
  for (size_t i = 0; i < zones.size(); ++i) {
    const ImVec2 cell(static_cast<float>(i % columns), static_cast<float>(i / columns));
    const ImVec2 corner = area.Min + cell * step;
    const ui::Rect box(corner, corner + step - ImVec2(kZoneGap, kZoneGap));
    ui::Rect inside = box;
    const bool is_titled = !zones[i].name.empty() && zones.size() > 1;
    if (is_titled) inside.Min.y += kZoneTitle;
    // Zones beside each other use different heights, so that lines do not run through machines.
    place_members(map, zones[i].machines, inside, i % columns % 2 == 0 ? 1.0F : 0.6F);
    if (is_titled) map.zones.push_back({zones[i].name, box});
  }
  return map;
}

std::pair<ImVec2, ImVec2> NetworkMap::line(uint32_t from, uint32_t to, float aside) const {
  const ImVec2 a = center(from);
  const ImVec2 b = center(to);
  const float length = std::max(std::hypot(b.x - a.x, b.y - a.y), 1.0F);
  const ImVec2 unit = (b - a) / length;
  // From the edge of one box to that of the other, with a little air.
  const float reach_x = std::fabs(unit.x) > 0.001F ? node_size.x * 0.5F / std::fabs(unit.x) : 1e6F;
  const float reach_y = std::fabs(unit.y) > 0.001F ? node_size.y * 0.5F / std::fabs(unit.y) : 1e6F;
  const float reach = std::min(std::min(reach_x, reach_y) + 7, length * 0.5F);
  const ImVec2 side(unit.y * aside, -unit.x * aside);
  return {a + unit * reach + side, b - unit * reach + side};
}

void draw_zone(const PlacedZone& zone) {
  canvas().AddRectFilled(zone.box.Min, zone.box.Max, ui::faded(colors.raised, 0.45F), 10);
  canvas().AddRect(zone.box.Min, zone.box.Max, colors.line, 10, 1.0F);
  ui::draw_text(zone.box.Min + ImVec2(12, 7), zone.name, {ui::Face::kStrong, 11.5F}, colors.muted);
}

void draw_node(const sim::net::MachineView& machine, const NetworkMap& map, bool hovered,
               bool looked_at) {
  const ImVec2 center = map.center(machine.id);
  const ImVec2 from = ImFloor(center - map.node_size * 0.5F);
  const ImVec2 to = from + map.node_size;
  const ImU32 edge = !machine.is_up ? colors.failed
                     : looked_at    ? colors.accent
                     : hovered      ? colors.muted
                                    : colors.pressed;
  canvas().AddRectFilled(
      from, to, machine.is_up ? (hovered ? colors.hover : colors.raised) : colors.panel, 8);
  if (!machine.is_up) canvas().AddRectFilled(from, to, ui::faded(colors.failed, 0.10F), 8);
  canvas().AddRect(from, to, edge, 8, looked_at || !machine.is_up ? 1.8F : 1.2F);
  const ImVec2 sign(from.x + 15, center.y);
  ui::draw_state(!machine.is_up              ? ui::Look::kFailed
                 : machine.is_paused         ? ui::Look::kWaiting
                 : machine.processes.empty() ? ui::Look::kDone
                                             : ui::Look::kRunning,
                 sign, 11);
  const bool two_lines = map.node_size.y > 38;
  const float room = map.node_size.x - 34;
  const float line = ui::text_size("x", {ui::Face::kStrong, 13}).y;
  const float y = two_lines ? from.y + 6 : std::floor(center.y - line * 0.5F);
  ui::draw_text({from.x + 27, y}, machine.name, {ui::Face::kStrong, 13},
                machine.is_up ? colors.text : colors.failed, room);
  if (!two_lines) return;
  const std::string below = !machine.is_up      ? "no power"
                            : machine.is_paused ? "paused"
                                                : sim::net::ip_text(machine.ip);
  ui::draw_text(from + ImVec2(27, 23), ui::tr(below), {ui::Face::kBody, 11},
                machine.is_up ? colors.muted : colors.failed, room);
}

std::string cut_words(const sim::net::NetView& view, const MapLink& link) {
  const sim::net::MachineView& a = *view.machine(link.from);
  const sim::net::MachineView& b = *view.machine(link.to);
  const bool there = view.cut(a, b) != nullptr;
  const bool back = view.cut(b, a) != nullptr;
  if (there && back) return "cut both ways";
  if (there) return "cut from " + a.name + " to " + b.name;
  return back ? "cut from " + b.name + " to " + a.name : std::string();
}

void draw_link(const sim::net::NetView& view, const NetworkMap& map, const MapLink& link,
               bool hovered, bool with_words) {
  using namespace topology_map_panel;
  const auto [from, to] = map.line(link.from, link.to, 0);
  const std::string cut = cut_words(view, link);
  constexpr float kShortest = 6.0F;
  if (std::hypot(to.x - from.x, to.y - from.y) < kShortest) return;
  if (cut.empty()) {
    canvas().AddLine(from, to, hovered ? colors.muted : colors.pressed, hovered ? 2.4F : 1.6F);
  } else {
    ui::draw_dashed(from, to, colors.failed, hovered ? 2.4F : 1.6F);
    draw_drop((from + to) * 0.5F, 13, 1);
  }
  if (!with_words) return;
  std::string words = ui::tr_report(
      cut.empty() ? link_words(view.direction(*view.machine(link.from), *view.machine(link.to)))
                  : cut);
  constexpr float kNarrow = 420.0F;
  if (ImGui::GetWindowWidth() < kNarrow) {
    // One below the other.
    const std::string_view between = kDot;
    for (size_t dot = 0; (dot = words.find(between)) != std::string::npos;) {
      words.replace(dot, between.size(), "\n");
    }
  }
  const ImVec2 at =
      place_beside(map, from, to, ui::text_size(words, {ui::Face::kBody, kSmallWords}));
  words_on_ground(at, words, cut.empty() ? colors.muted : colors.failed);
}

}  // namespace web::panels
