// web/panels/cluster.cpp: the nodes of a Kubernetes cluster by zone, each with its pods and with
// how much of it is asked for.
//
// Hover for details; a click selects the node or pod in all panels of the cluster. Thousands of
// pods are drawn as small marks, and only those in sight.

#include <algorithm>
#include <cmath>

#include "web/looks/pod_look.h"
#include "web/panels/cluster_map.h"
#include "web/panels/panels.h"

namespace web::panels::cluster_panel {
namespace {

using sim::k8s::view::Amounts;
using sim::k8s::view::ClusterView;
using sim::k8s::view::NodeView;
using sim::k8s::view::PodLook;
using sim::k8s::view::PodView;

constexpr size_t kNodesMirrored = 60;
constexpr size_t kPodsMirrored = 150;
constexpr float kMarkShare = 0.72F;  // of the space from one mark to the next

constexpr PodLook kLooks[] = {PodLook::kReady,  PodLook::kStarting, PodLook::kPending,
                              PodLook::kEnding, PodLook::kFailing,  PodLook::kDone};

void legend(const ClusterView& view) {
  const float right = ImGui::GetCursorScreenPos().x + ImGui::GetContentRegionAvail().x;
  for (const PodLook look : kLooks) {
    const size_t count = view.count(look);
    const std::string words = ui::tr_report(grouped(count) + " " + pod_word(look));
    const float width = 15 + ui::text_size(words, ui::kSmall).x;
    if (ImGui::GetCursorScreenPos().x + width > right) break;
    ui::legend(words, count > 0 ? colors.muted : colors.faint, {15, 13},
               [&](ImVec2 at) { draw_pod(look, at, 9); });
  }
  ImGui::NewLine();
}

/// Draws what is in sight, and finds what lies under the pointer.
class Painter {
 public:
  Painter(App& app, bool hovered)
      : session_(app.session()),
        selected_(app.selection.object),
        mouse_(hovered ? ImGui::GetIO().MousePos : ImVec2(-1e6F, -1e6F)) {}

  void pod(const PodView& pod, ImVec2 at, float step) {
    const float size = std::floor(step * kMarkShare);
    draw_pod(pod.look, at, size);
    const ImVec2 reach(step * 0.5F, step * 0.5F);
    const ui::Rect box(at - reach, at + reach);
    if (pod.key == selected_) canvas().AddRect(box.Min, box.Max, colors.accent, 3, 2);
    if (!box.Contains(mouse_)) return;
    under_pod_ = &pod;
    canvas().AddRect(box.Min, box.Max, colors.text, 3, 1);
  }

  void node(const ClusterMap& map, const NodeView& node, ImVec2 at) {
    const ImVec2 to = at + map.tile;
    const bool hovered = ui::Rect(at, to).Contains(mouse_);
    if (hovered) under_node_ = &node;
    const float rounding = map.style.title > 0 ? 7 : 3;
    canvas().AddRectFilled(at, to, hovered ? colors.hover : colors.raised, rounding);
    const ImU32 edge = edge_of(node);
    if (edge != 0) canvas().AddRect(at, to, edge, rounding, 1.5F);
    const bool looked_at = session_.looks_at<sim::scenario::LookAtNode>(node.name);
    if (looked_at) canvas().AddRectFilled(at, to, ui::faded(colors.accent, 0.13F), rounding);
    if (node.key == selected_ && !node.key.empty()) {
      canvas().AddRect(at, to, colors.accent, rounding, 2);
    }
    if (map.style.title > 0) {
      title(map, node, at);
      ui::focus_ring("cluster.node." + node.name, {at, to}, rounding);
    }
    const float y = at.y + map.style.padding + map.style.title;
    const Amounts& has = node.allocatable;
    const Amounts& asked = node.requested;
    bar(map, {at.x, y}, {"CPU", asked.cpu_milli, has.cpu_milli, cpu_text});
    const float below = map.style.says_amounts ? kAmountLine : map.style.bar + 2;
    bar(map, {at.x, y + below}, {"Mem", asked.memory_bytes, has.memory_bytes, memory_text});
    for (size_t i = 0; i < node.pods.size(); ++i) {
      pod(*node.pods[i], at + map.pod_at(i), map.style.pod);
    }
  }

  [[nodiscard]] const PodView* under_pod() const { return under_pod_; }
  [[nodiscard]] const NodeView* under_node() const { return under_node_; }

 private:
  struct Part {
    const char* name;
    int64_t used;
    int64_t of;
    std::string (*text)(int64_t amount);
  };

  static ImU32 edge_of(const NodeView& node) {
    if (!node.is_ready || node.key.empty()) return colors.failed;
    return node.is_cordoned || !node.pressures.empty() ? colors.waiting : 0;
  }

  /// The name on the left, what is special on the right as far as there is room.
  void title(const ClusterMap& map, const NodeView& node, ImVec2 at) {
    const TileStyle& style = map.style;
    const float size = style.says_amounts ? ui::kTextSize - 1 : ui::kSmallSize - 1;
    float right = at.x + map.tile.x - style.padding;
    const auto badge = [&](const char* words, ImU32 color) {
      const float width = ui::text_size(words, {ui::Face::kStrong, 11}).x + 10;
      if (right - width < at.x + map.tile.x * 0.38F) return;
      right -= width;
      const ImVec2 corner(right, at.y + style.padding - 1);
      canvas().AddRectFilled(corner, corner + ImVec2(width, 16), ui::faded(color, 0.16F), 8);
      ui::draw_text(corner + ImVec2(5, 1), words, {ui::Face::kStrong, 11}, color);
      right -= 4;
    };
    if (style.says_amounts) {
      if (node.key.empty()) badge("deleted", colors.failed);
      if (!node.is_ready && !node.key.empty()) badge("NotReady", colors.failed);
      if (node.is_cordoned) badge("cordoned", colors.waiting);
      for (const std::string& pressure : node.pressures) badge(pressure.c_str(), colors.waiting);
      if (!node.taints.empty()) badge(node.taints.size() == 1 ? "taint" : "taints", colors.muted);
    }
    ui::draw_text(at + ImVec2(style.padding, style.padding - 1), node.name,
                  {ui::Face::kStrong, size}, colors.text, right - at.x - style.padding);
  }

  void bar(const ClusterMap& map, ImVec2 at, const Part& part) {
    const TileStyle& style = map.style;
    float left = at.x + style.padding;
    float right = at.x + map.tile.x - style.padding;
    float top = at.y;
    if (style.says_amounts) {
      const ui::Letters letters({ui::Face::kBody, 11}, colors.muted);
      canvas().AddText({left, at.y}, colors.muted, part.name);
      const std::string words = part.text(part.used) + " / " + part.text(part.of);
      const float width = ui::text_size(words).x;
      const float room = std::max(width, 92.0F);
      if (map.tile.x > 150) canvas().AddText({right - width, at.y}, colors.muted, words.c_str());
      left += 30;
      right -= map.tile.x > 150 ? room + 8 : 0;
      top += 5;
    }
    if (right - left < 4) return;
    const float share =
        part.of <= 0 ? 0
                     : std::min(1.0F, static_cast<float>(part.used) / static_cast<float>(part.of));
    constexpr float kNearlyFull = 0.9F;
    const ImU32 color = share >= kNearlyFull ? colors.waiting : colors.ready;
    canvas().AddRectFilled({left, top}, {right, top + style.bar}, colors.pressed, style.bar * 0.5F);
    if (share > 0) {
      canvas().AddRectFilled(
          {left, top}, {left + std::max((right - left) * share, style.bar * 0.6F), top + style.bar},
          color, style.bar * 0.5F);
    }
  }

  const Session& session_;
  const std::string& selected_;
  ImVec2 mouse_;
  const PodView* under_pod_ = nullptr;
  const NodeView* under_node_ = nullptr;
};

/// The pods that have no node, in a strip of their own above the nodes. Returns its height.
float draw_waiting(const ClusterView& view, Painter& painter, ImVec2 at, float width) {
  const auto& pods = view.without_node();
  if (pods.empty()) return 0;
  constexpr float kStep = 14;
  constexpr float kPadding = 8;
  const std::string words = ui::tr_report(counted(pods.size(), "pod") +
                                          (pods.size() == 1 ? " has" : " have") + " no node");
  const float begin = kPadding * 2 + ui::text_size(words, ui::kSmallStrong).x + 6;
  const auto in_row = std::max<size_t>(1, static_cast<size_t>((width - begin - kPadding) / kStep));
  constexpr size_t kRowsMost = 3;
  const size_t rows = std::min(kRowsMost, (pods.size() + in_row - 1) / in_row);
  const float height = static_cast<float>(rows) * kStep + 2 * kPadding;
  canvas().AddRectFilled(at, at + ImVec2(width, height), ui::faded(colors.waiting, 0.08F), 7);
  canvas().AddRect(at, at + ImVec2(width, height), ui::faded(colors.waiting, 0.45F), 7);
  ui::draw_text(at + ImVec2(kPadding + 2, kPadding - 1), words, ui::kSmallStrong, colors.waiting);
  for (size_t i = 0; i < pods.size() && i < in_row * rows; ++i) {
    const ImVec2 cell(static_cast<float>(i % in_row) + 0.5F, static_cast<float>(i / in_row) + 0.5F);
    painter.pod(*pods[i], at + ImVec2(begin, kPadding) + cell * kStep, kStep);
  }
  return height + 10;
}

void draw_nodes(const ClusterMap& map, Painter& painter, ImVec2 origin) {
  const float top = canvas().GetClipRectMin().y - origin.y;
  const float bottom = canvas().GetClipRectMax().y - origin.y;
  for (const ClusterMap::Zone& zone : map.zones) {
    if (zone.y > bottom) break;
    if (zone.y + 20 > top && (map.zones.size() > 1 || !zone.name.empty())) {
      const std::string words = ui::tr_report(zone.name.empty() ? "No zone" : "Zone " + zone.name) +
                                "  \xC2\xB7  " + ui::tr_report(counted(zone.count, "node"));
      ui::draw_text(origin + ImVec2(1, zone.y), words, ui::kSmallStrong, colors.muted);
    }
    const auto begin = map.tiles.begin() + static_cast<std::ptrdiff_t>(zone.first);
    const auto end = begin + static_cast<std::ptrdiff_t>(zone.count);
    // Tiles are in rows, so their upper edges ascend.
    auto tile = std::partition_point(
        begin, end, [&](const Tile& each) { return each.at.y + map.tile.y < top; });
    for (; tile != end && tile->at.y <= bottom; ++tile) {
      painter.node(map, *tile->node, origin + tile->at);
    }
  }
}

void tell(App& app, const Painter& painter, bool clicked) {
  const PodView* const pod = painter.under_pod();
  const NodeView* const node = painter.under_node();
  if (pod == nullptr && (node == nullptr || node->key.empty())) return;
  ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  ui::tooltip(pod != nullptr ? pod_words(*pod) : node_words(*node));
  if (!clicked) return;
  const std::string& key = pod != nullptr ? pod->key : node->key;
  app.later([key](App& a) { a.select({.object = key}); });
}

void mirror_object(App& app, const std::string& id, const std::string& key,
                   const std::string& words) {
  const bool is_selected = !key.empty() && key == app.selection.object;
  if (!ui::mirrored_item(id, words, is_selected) || key.empty()) return;
  app.later([key](App& a) { a.select({.object = key}); });
}

void mirror_cluster(App& app, const ClusterView& view) {
  {
    const ui::Region list("cluster.nodes", "Nodes", ui::Role::kList);
    size_t count = 0;
    for (const auto& [name, node] : view.nodes()) {
      if (++count > kNodesMirrored) break;
      mirror_object(app, "cluster.node." + name, node.key, node_words(node));
    }
  }
  const ui::Region list("cluster.pods", "Pods", ui::Role::kList);
  size_t count = 0;
  for (const auto& [key, pod] : view.pods()) {
    if (++count > kPodsMirrored) break;
    mirror_object(app, "cluster.pod." + pod.space + "." + pod.name, key, pod_words(pod));
  }
}

}  // namespace
}  // namespace web::panels::cluster_panel

void web::panels::cluster(App& app) {
  using namespace cluster_panel;
  const ClusterView& view = app.session().cluster();
  mirror_cluster(app, view);
  if (view.nodes().empty()) {
    return ui::empty_panel("cluster.none",
                           view.revision() == 0
                               ? "The API server has not started yet. Play, or step forward."
                               : "No node has registered yet. Play, or step forward.");
  }
  if (!ui::visible()) return;
  legend(view);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(0, 0));
  ImGui::BeginChild("cluster.map");
  ImGui::PopStyleVar();
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const ImVec2 room = ImGui::GetContentRegionAvail();
  // While the button is down, the map's own control holds the mouse.
  Painter painter(app, ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem));
  const float above = draw_waiting(view, painter, at, room.x);
  const ClusterMap map = lay_out(view, {room.x, room.y - above - 2});
  draw_nodes(map, painter, {at.x, at.y + above});
  const ImVec2 size(std::max(room.x, 1.0F), std::max(above + map.height, 1.0F));
  const bool clicked = ImGui::InvisibleButton("cluster.all", size);
  tell(app, painter, clicked);
  ImGui::EndChild();
}
