// Machines are caught with the pointer, and then cut off together.

#include <cmath>

#include "web/app/app.h"
#include "web/looks/menus.h"
#include "web/panels/topology_map.h"

namespace web::panels {
namespace {

constexpr float kPointEvery = 5.0F;

/// Source: the crossing number of a ray to the right.
bool is_inside(const std::vector<ImVec2>& loop, ImVec2 point) {
  bool inside = false;
  for (size_t i = 0, j = loop.size() - 1; i < loop.size(); j = i++) {
    const ImVec2 a = loop[i];
    const ImVec2 b = loop[j];
    if ((a.y > point.y) == (b.y > point.y)) continue;
    if (point.x < (b.x - a.x) * (point.y - a.y) / (b.y - a.y) + a.x) inside = !inside;
  }
  return inside;
}

std::vector<uint32_t> caught(const std::vector<ImVec2>& loop, const NetworkMap& map) {
  std::vector<uint32_t> machines;
  for (size_t i = 0; i < map.centers.size(); ++i) {
    if (is_inside(loop, map.centers[i])) machines.push_back(static_cast<uint32_t>(i + 1));
  }
  return machines;
}

}  // namespace

bool follow_lasso(App& app, const NetworkMap& map) {
  static std::vector<ImVec2> loop;
  if (ImGui::IsItemActive() && ImGui::IsMouseDragging(ImGuiMouseButton_Left, kPointEvery)) {
    ui::keep_drag();
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    if (loop.empty()) loop.push_back(ImGui::GetIO().MouseClickedPos[0]);
    if (std::hypot(mouse.x - loop.back().x, mouse.y - loop.back().y) > kPointEvery) {
      loop.push_back(mouse);
    }
    const int count = static_cast<int>(loop.size());
    canvas().AddConcavePolyFilled(loop.data(), count, ui::faded(colors.accent, 0.12F));
    canvas().AddPolyline(loop.data(), count, colors.accent, ImDrawFlags_Closed, 1.5F);
    for (const uint32_t machine : caught(loop, map)) {
      canvas().AddCircle(map.center(machine), map.node_size.y * 0.75F, colors.accent, 0, 2);
    }
    return true;
  }
  if (loop.empty()) return false;
  const std::vector<uint32_t> group = caught(loop, map);
  const ImVec2 end = loop.back();
  loop.clear();
  if (group.empty() || group.size() == map.centers.size()) return true;
  app.desk.open_menu(group_menu(app.session(), group), {end, end});
  return true;
}

}  // namespace web::panels
