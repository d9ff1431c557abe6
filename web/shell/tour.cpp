#include "web/shell/tour.h"

#include <algorithm>

#include "web/shell/menu.h"
#include "web/shell/story.h"

namespace web::shell {
namespace tour {
namespace {

using Since = Tour::Since;

struct Step {
  ui::Rect Frame::* part;
  const char* title;
  const char* words;
  bool (*is_done)(const App& app, const Since& since) = nullptr;
  void (*show)(App& app) = nullptr;  // does what the words ask for
};

constexpr Step kSteps[] = {
    {&Frame::story, "The story leads",
     "It says what to look at on the stage, and plays on until the next thing happens. Press its "
     "big button.",
     [](const App& app, const Since& since) {
       return since.furthest > since.position && !app.player.is_moving();
     },
     go_on},
    {&Frame::time, "Go back",
     "Drag the line to the left, or press the arrow before Play. Everything goes back with it: "
     "memory, locks, output.",
     [](const App& app, const Since& since) { return app.session().position() < since.furthest; },
     [](App& app) { app.player.step_back(); }},
    {&Frame::stage, "Touch the stage",
     "A click selects a thing. A right click or a long press shows what can be done to it. If you "
     "change the past, the old future is kept."},
    {&Frame::dock, "Doors",
     "Output, source and all else open beside the stage when you ask for them. Open Change.",
     [](const App& app, const Since&) { return app.desk.door == "setup"; },
     [](App& app) { app.desk.show("setup"); }},
    {&Frame::door, "Try something else",
     "Switch LOCKED off. The run with the lock stays beside the new one.",
     [](const App& app, const Since& since) { return app.session().serial() != since.serial; },
     [](App& app) { app.rerun([](Link& link) { link.knobs = {{"LOCKED", "false"}}; }); }},
    {&Frame::top, "Show it to somebody",
     "The address leads to this very step, with all you have done. The logo leads to all "
     "scenarios."},
};
constexpr size_t kCount = std::size(kSteps);

/// Each step finds the page as its words have it.
void go_to(App& app, size_t number) {
  app.desk.tour_step = number < kCount ? std::optional(number) : std::nullopt;
  if (number >= kCount) return;
  app.desk.more_open = false;
  app.desk.door = kSteps[number].part == &Frame::door ? "setup" : "";
}

void draw_card(App& app, size_t number, const ui::Rect& part) {
  constexpr ImVec2 kPadding(18, 14);
  const Step& step = kSteps[number];
  const ui::Letters letters({ui::Face::kBody, 16}, colors.text);
  const float width = std::min(350.0F, ImGui::GetMainViewport()->Size.x - 2 * kMargin);
  const ImVec2 size(width, ui::paragraph_height(width - 2 * kPadding.x, ui::tr(step.words)) + 94);
  ImGui::SetNextWindowPos(place_beside(part, size));
  ImGui::SetNextWindowSize(size);
  const ui::Overlay window("##tour", {.padding = kPadding,
                                      .rounding = kRounding,
                                      .border = 1,
                                      .ground = colors.raised,
                                      .flags = ImGuiWindowFlags_NoFocusOnAppearing});
  ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
  const ui::Region region("tour", "Tour");
  ui::title("tour.title", step.title, 19);
  ui::tell("tour.words", step.words, ui::Role::kStatus);
  ui::paragraph(ui::tr(step.words));
  const bool is_last = number + 1 == kCount;
  const char* const label = is_last ? "Done" : step.show != nullptr ? "Show me" : "Next";
  app.later_if(ui::button("tour.next", {.label = label, .primary = true}), [number](App& a) {
    if (kSteps[number].show != nullptr) kSteps[number].show(a);
    go_to(a, number + 1);
  });
  ImGui::SameLine(0, 8);
  app.later_if(!is_last && ui::button("tour.end", {.label = "End the tour", .quiet = true}),
               [](App& a) { go_to(a, kCount); });
  ui::draw_centered(ImGui::GetWindowPos() + size - ImVec2(40, 32),
                    std::to_string(number + 1) + " / " + std::to_string(kCount), ui::kPlain,
                    colors.muted);
}

}  // namespace
}  // namespace tour

void Tour::draw(App& app, const Frame& frame) {
  const Session& session = app.session();
  const std::optional<size_t> present = app.desk.tour_step;
  if (std::exchange(shown_, present) != present) since_ = {session.serial(), session.position(), 0};
  if (!present) return;
  since_.furthest = std::max(since_.furthest, session.position());
  const tour::Step& step = tour::kSteps[*present];
  const ui::Rect& part = has_room(frame.*step.part) ? frame.*step.part : frame.top;
  if (!app.desk.menu)
    ImGui::GetForegroundDrawList()->AddRect(part.Min, part.Max, colors.accent, kRounding, 2.0F);
  tour::draw_card(app, *present, part);
  app.later_if(step.is_done != nullptr && step.is_done(app, since_),
               [next = *present + 1](App& a) { tour::go_to(a, next); });
}

}  // namespace web::shell
