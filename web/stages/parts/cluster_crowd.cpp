// web/stages/parts/cluster_crowd.cpp: thousands of nodes as tiles, their pods as marks.
//
// What is selected or fails keeps its card beside them. Marks take a pod for gone if its machine is
// off; only cards look at containers.

#include <algorithm>
#include <array>

#include "web/stages/parts/cluster_picture.h"

namespace web::stages::cluster_parts {
namespace {

/// So many marks are drawn one by one at most.
constexpr size_t kMarksMost = 12'000;

/// How much it deserves a card.
int urgency_of(const Machine& machine, std::string_view selected) {
  if (machine.name == selected) return 3;
  if (machine.health != Health::kWell || (machine.node != nullptr && !machine.node->is_heard_of))
    return 2;
  const auto fails = [](const PodView* pod) { return pod->look == PodLook::kFailing; };
  return std::ranges::any_of(machine.pods(), fails) ? 1 : 0;
}

std::string_view selected_machine(const Scene& scene) {
  const std::string_view key = scene.selection.object;
  if (key.starts_with(view::kNodeKeys)) return key.substr(view::kNodeKeys.size());
  const auto& pods = scene.session.cluster().pods();
  const auto pod = pods.find(key);
  return pod == pods.end() ? std::string_view() : pod->second.node;
}

/// Without `marks` the tile fills up, and is full with `most` pods.
void draw_tile(const Machine& machine, const ui::Rect& tile, const Grid* marks, size_t most) {
  ImDrawList& list = canvas();
  list.AddRectFilled(tile.Min, tile.Max, machine.node == nullptr ? colors.raised : colors.ground);
  const auto color = [&](PodLook look) {
    return machine.health == Health::kOff ? colors.done : pod_color(look);
  };
  std::array<float, view::kPodLooks> shares{};
  size_t place = 0;
  for (const PodView* pod : machine.pods()) {
    shares[static_cast<size_t>(pod->look)] += 1 / static_cast<float>(most);
    if (marks == nullptr) continue;
    const ui::Rect mark = marks->at(tile.Min + ImVec2(marks->gap, marks->gap), place++);
    list.AddRectFilled(mark.Min, mark.Max, color(pod->look));
  }
  float y = tile.Max.y;
  for (size_t look = 0; marks == nullptr && look < view::kPodLooks; ++look) {
    const float top = y - shares[look] * tile.GetHeight();
    if (top < y)
      list.AddRectFilled({tile.Min.x, top}, {tile.Max.x, y}, color(static_cast<PodLook>(look)));
    y = top;
  }
}

}  // namespace

void draw_crowd(Picture& picture, std::span<const Machine> machines, ui::Rect area) {
  constexpr float kTileMost = 120;
  const bool is_wide = area.GetWidth() > 1.5F * area.GetHeight();
  const size_t large_most = is_wide && area.GetHeight() > 280 ? 2 : 1;
  ui::Rect lens = area;
  if (is_wide) {
    lens.Min.x = area.Max.x - 230 * picture.scale;
    area.Max.x = lens.Min.x - kGap;
  } else {
    lens.Min.y = area.Max.y - 160 * picture.scale;
    area.Max.y = lens.Min.y - kGap;
  }
  size_t most = 1;
  for (const Machine& machine : machines) most = std::max(most, machine.pods().size());
  const Grid tiles = squares(machines.size(), area.GetSize(), kTileMost);
  const Grid marks = squares(most, tiles.cell * 0.92F, tiles.cell.x / 3);
  const bool has_marks =
      marks.cell.x >= 2 && picture.scene.session.cluster().pods().size() <= kMarksMost;
  const std::string_view selected = selected_machine(picture.scene);
  std::vector<int> urgencies;
  for (const Machine& machine : machines) {
    const ui::Rect tile = tiles.at(area.Min, urgencies.size());
    const int urgency = urgencies.emplace_back(urgency_of(machine, selected));
    draw_tile(machine, tile, has_marks ? &marks : nullptr, most);
    if (urgency > 0)
      canvas().AddRect(tile.Min, tile.Max, machine.name == selected ? colors.accent : colors.failed,
                       0, 2.0F);
    if (tile.Contains(ImGui::GetIO().MousePos)) {
      picture.touch("tile", machine.key(), machine_words(picture.scene.session, machine), tile);
    }
  }
  std::vector<Machine> large;
  while (large.size() < large_most) {
    const auto first = std::ranges::max_element(urgencies);
    if (*first <= 0 && !large.empty()) break;
    *first = -1;
    large.push_back(machines[static_cast<size_t>(first - urgencies.begin())]);
  }
  const float height = (lens.GetHeight() + kGap) / static_cast<float>(large.size()) - kGap;
  draw_cards(picture, large, {{1, {lens.GetWidth(), height}, kGap}}, lens.Min);
}

}  // namespace web::stages::cluster_parts
