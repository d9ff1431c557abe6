// web/panels/scenario.cpp: the scenario's text. It can be changed, and the change can be run.

#include <algorithm>

#include "sim/scenario/completion.h"
#include "web/panels/panels.h"
#include "web/ui/code.h"

namespace web::panels::scenario_panel {
namespace {

constexpr size_t kProblemsShown = 3;

ui::CodeOffers offers_at(std::string_view text, size_t caret) {
  ui::CodeOffers offers;
  sim::scenario::Completions found = sim::scenario::complete(text, caret);
  offers.replaced = found.replaced;
  for (sim::scenario::Completion& each : found.all) {
    offers.all.push_back({std::move(each.text), std::move(each.about)});
  }
  return offers;
}

void draw_buttons(App& app, const Draft& draft) {
  const bool is_ready = draft.has_changed() && draft.problems().empty();
  app.later_if(ui::button("scenario.run", {.label = "Run it",
                                           .tooltip = "Start this text as a run of its own",
                                           .shortcut = "Ctrl+Enter",
                                           .enabled = is_ready,
                                           .primary = true,
                                           .height = 27}),
               [](App& a) { a.run_draft(); });
  if (ui::visible()) ImGui::SameLine(0, 6);
  app.later_if(ui::button("scenario.undo", {.label = "Forget changes",
                                            .tooltip = "Back to the text of this run",
                                            .enabled = draft.has_changed(),
                                            .height = 27}),
               [](App& a) { a.draft.write(a.draft.running()); });
  if (draft.original().empty() || !draft.is_own()) return;
  if (ui::visible()) ImGui::SameLine(0, 6);
  app.later_if(
      ui::button("scenario.original",
                 {.label = "Original", .tooltip = "The text that comes with Orrery", .height = 27}),
      [](App& a) { a.draft.write(a.draft.original()); });
}

std::string words_of(const sim::scenario::Problem& problem) {
  return "Line " + std::to_string(problem.line) + ": " + problem.message;
}

/// As high as what it says.
float problems_height(const Draft& draft, float width) {
  float height = 0;
  for (size_t i = 0; i < std::min(draft.problems().size(), kProblemsShown); ++i) {
    height += ui::paragraph_height(width, words_of(draft.problems()[i])) + 4;
  }
  return height;
}

void draw_problems(const Draft& draft) {
  const ui::Region list("scenario.problems", "Mistakes", ui::Role::kList);
  const ui::Letters letters(ui::kPlain, colors.failed);
  for (size_t i = 0; i < std::min(draft.problems().size(), kProblemsShown); ++i) {
    const std::string words = words_of(draft.problems()[i]);
    ui::tell("scenario.problem." + std::to_string(i), words, ui::Role::kItem);
    ui::paragraph(words);
  }
}

}  // namespace
}  // namespace web::panels::scenario_panel

void web::panels::scenario(App& app) {
  using namespace scenario_panel;
  Draft& draft = app.draft;
  draw_buttons(app, draft);
  std::vector<ui::CodeMark> marks;
  for (const sim::scenario::Problem& problem : draft.problems()) {
    marks.push_back({problem.line, problem.column, problem.message});
  }
  const ImVec2 room = ui::visible() ? ImGui::GetContentRegionAvail() : ImVec2(300, 200);
  const float below = ui::visible() ? problems_height(draft, room.x) : 0;
  std::string text = draft.text();
  const ImVec2 size(room.x, std::max(room.y - below - 6, 60.0F));
  if (ui::code_area("scenario.text", "Text of the scenario", text, size, marks, offers_at)) {
    draft.write(std::move(text));
    if (draft.problems().empty()) app.notices.forget_problems();
  }
  if (ui::mirror().take("scenario.text", "key") == "Run") {
    app.later([](App& a) { a.run_draft(); });
  }
  draw_problems(draft);
}
