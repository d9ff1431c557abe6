#include "web/shell/story.h"

#include <algorithm>

namespace web::shell {

float Story::height(const App& /*app*/, float width, float most) {
  return std::min(width < ui::kPhone ? 220.0F : 138.0F, most);
}

void Story::draw(App& app, const ui::Rect& room) {
  const sim::scenario::Scenario& scenario = app.session().scenario();
  const auto step = app.session().story_step();
  const std::string_view words =
      step ? sim::scenario::in_language(scenario.story[*step].say, ui::language()) : scenario.about;
  const ui::Letters letters({ui::Face::kBody, 18}, colors.text);
  const ImVec2 margin(20, 14);
  const ImVec2 button(196, 44);
  ui::tell("story.text", words, ui::Role::kStatus);
  ui::draw_paragraph(room.Min + margin, room.GetWidth() - 2 * margin.x, words, colors.text);
  ImGui::SetCursorScreenPos(room.Max - margin - button);
  app.later_if(ui::button("story.next", {.label = "Go on",
                                         .shortcut = "Enter",
                                         .primary = true,
                                         .width = button.x,
                                         .height = button.y}),
               go_on);
}

void go_on(App& app) {
  if (app.session().at_end()) return app.player.begin_again();
  app.player.follow_story();
}

}  // namespace web::shell
