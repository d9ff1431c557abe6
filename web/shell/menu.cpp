#include "web/shell/menu.h"

#include "web/shell/frame.h"

namespace web::shell {
namespace menu {
namespace {

constexpr float kRow = 32;
constexpr float kIndent = 10;
constexpr ImVec2 kPadding(6, 8);
constexpr ui::Style kItem{ui::Face::kBody, 17};

ImVec2 size_of(const Menu& menu) {
  const ImVec2 most = ImGui::GetMainViewport()->Size - ImVec2(2 * kMargin, 2 * kMargin);
  float width = 230;
  for (const Menu::Item& item : menu.items)
    width = ImMax(width, ui::text_size(ui::tr(item.label), kItem).x);
  const float sides = 2 * (kPadding.x + kIndent);
  width = ImMin(width + 2, most.x - sides);
  float height = kRow * static_cast<float>(menu.items.size() + 1) + 2 * kPadding.y + 4;
  for (const std::string& line : menu.lines) height += ui::paragraph_height(width, ui::tr(line));
  return {width + sides, ImMin(height, most.y)};
}

bool row(const Menu::Item& item, float width) {
  const std::string id = "menu." + item.id;
  const bool asked = ui::mirrored_button(id, item.label);
  const ui::Spot spot = ui::spot(id, {width, kRow}, {.hover = 1});
  ui::draw_text(spot.at + ImVec2(kIndent, 7), ui::tr(item.label), kItem, colors.text,
                width - kIndent);
  return asked || spot.is_clicked;
}

}  // namespace
}  // namespace menu

ImVec2 place_beside(const ui::Rect& thing, ImVec2 size) {
  const ImVec2 edge(kMargin, kMargin);
  const ImVec2 last = ImMax(ImGui::GetMainViewport()->Size - size - edge, edge);
  const ImVec2 before = thing.Min - size - edge;
  const ImVec2 after = thing.Max + edge;
  ImVec2 at(thing.Max.x - size.x, after.y <= last.y ? after.y : before.y);
  if (after.x <= last.x || before.x >= edge.x)
    at = {after.x <= last.x ? after.x : before.x, thing.Min.y};
  return ImFloor(ImClamp(at, edge, last));
}

void draw_menu(App& app) {
  if (!app.desk.menu) return;
  const Menu& shown = *app.desk.menu;
  const bool is_new = std::exchange(app.desk.menu_is_new, false);
  const ImVec2 size = menu::size_of(shown);
  ImGui::SetNextWindowPos(place_beside(app.desk.menu_thing, size));
  ImGui::SetNextWindowSize(size);
  const ui::Overlay window("##menu", {.padding = menu::kPadding,
                                      .rounding = kRounding,
                                      .border = 1,
                                      .ground = colors.raised,
                                      .scrolls = true});
  ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
  const ui::Region region("menu", shown.title, ui::Role::kDialog);
  const float width = ImGui::GetContentRegionAvail().x;
  const ImVec2 head = ImGui::GetCursorScreenPos();
  ui::draw_text(head + ImVec2(menu::kIndent, 7), ui::tr(shown.title), {ui::Face::kStrong, 17},
                colors.text, width - menu::kRow - menu::kIndent);
  float y = head.y + menu::kRow;
  for (size_t i = 0; i < shown.lines.size(); ++i) {
    ui::tell("menu.line." + std::to_string(i), shown.lines[i]);
    y += ui::draw_paragraph({head.x + menu::kIndent, y}, width - 2 * menu::kIndent,
                            ui::tr(shown.lines[i]), colors.muted);
  }
  bool closes = ImGui::IsKeyPressed(ImGuiKey_Escape) || (!is_new && ui::is_clicked_beside());
  for (const Menu::Item& item : shown.items) {
    ImGui::SetCursorScreenPos({head.x, y + 4});
    y += menu::kRow;
    if (!menu::row(item, width)) continue;
    app.later(item.change);
    closes = true;
  }
  ImGui::SetCursorScreenPos({head.x + width - menu::kRow, head.y});
  if (ui::icon_button("menu.close", ui::Icon::kClose, "Close", {menu::kRow, menu::kRow}) || closes)
    app.desk.menu.reset();
}

}  // namespace web::shell
