#include "web/stages/stage.h"

namespace web::stages {

void Scene::headline(std::string_view title, std::string_view aside) {
  constexpr float kHeight = 34;
  constexpr float kGap = 20;
  ui::tell(std::string(prefix) + "title", title, ui::Role::kHeading);
  const float end = ui::draw_text(room.Min, ui::tr(title), kHeadline, colors.text, room.GetWidth());
  if (!aside.empty()) {
    tell("aside", aside);
    const std::string words = ui::tr(aside);
    if (end + kGap + ui::text_size(words, kWords).x <= room.Max.x) {
      ui::draw_text({end + kGap, room.Min.y + 3}, words, kWords, colors.muted);
    } else {
      ui::draw_text(room.Min + ImVec2(0, kHeadline.size + 4), words, kAside, colors.muted,
                    room.GetWidth());
      room.Min.y += kAside.size;
    }
  }
  room.Min.y += kHeight;
}

void Scene::tell(std::string_view id, std::string_view words) const {
  ui::tell(std::string(prefix).append(id), words);
}

Touch Scene::touch(std::string_view id, std::string_view words, const ui::Rect& where,
                   bool is_selected, bool has_menu) const {
  constexpr float kRounding = 12;
  if (!is_live) {
    tell(id, words);
    return {};
  }
  const std::string whole = std::string(prefix).append(id);
  Touch touched;
  touched.is_clicked = ui::mirrored_button(whole, words, is_selected);
  touched.wants_menu = has_menu && ui::mirrored_button(whole + ".menu", "What can be done to it");
  if (!ui::visible()) return touched;
  ImGui::SetCursorScreenPos(where.Min);
  ImGui::SetNextItemAllowOverlap();
  const ui::Spot spot =
      ui::spot(whole, ImMax(where.GetSize(), ImVec2(1, 1)), {.rounding = kRounding});
  if (has_menu) ui::focus_ring(whole + ".menu", where, kRounding);
  touched.is_hovered = spot.is_hovered;
  touched.is_clicked = touched.is_clicked || spot.is_clicked;
  touched.wants_menu = touched.wants_menu || (has_menu && ui::is_asked_for_menu());
  if (spot.is_hovered && !app.desk.menu) {
    ui::hint(std::string(words) + (has_menu ? "\nRight click: what can be done to it" : ""));
  }
  const ImVec2 gap(4, 4);
  if (is_selected)
    canvas().AddRect(where.Min - gap, where.Max + gap, colors.accent, kRounding + gap.x, 2.0F);
  return touched;
}

void Scene::select(Selection what, std::string panel) const {
  app.later(
      [chosen = std::move(what), shown = std::move(panel)](App& a) { a.select(chosen, shown); });
}

std::string_view name_for(const Session& session) {
  if (!session.origin().stage.empty()) return session.origin().stage;
  if (!session.scenario().stage.empty()) return session.scenario().stage;
  if (session.has_cluster()) return "cluster";
  return session.has_network() ? "messages" : "lanes";
}

}  // namespace web::stages
