#include "web/shell/worlds.h"

#include "web/shell/frame.h"

namespace web::shell {
namespace {

stages::Scene watched_scene(App& app) {
  return {.app = app,
          .session = app.session(),
          .selection = app.selection,
          .room = rest_of_window(),
          .shown_ns = app.player.shown_ns(),
          .arrival = app.player.arrival()};
}

}  // namespace

void Worlds::draw_heading(App& app, ui::Rect& room) {
  constexpr float kHeight = 28;
  if (!app.experiments.lags(app.session())) {
    const auto both = app.experiments.incidents(app.session());
    difference_ = first_difference(both.before, both.now);
  }
  std::string words = "Two worlds, one time: no difference yet";
  if (difference_) {
    words =
        (difference_->at.ns == 0 ? "First difference: "
                                 : "First difference at " + short_clock(difference_->at) + ": ") +
        difference_->words;
  }
  if (app.experiments.lags(app.session()) &&
      app.experiments.beside()->now() + engine::kSecond < app.session().now()) {
    words = "The run before catches up: " + short_clock(app.experiments.beside()->now());
  }
  const bool asked = ui::mirrored_button("worlds.difference", words);
  ImGui::SetCursorScreenPos(room.Min);
  const ui::Spot spot =
      ui::spot("worlds.difference", {room.GetWidth() - 2 * kHeight, kHeight}, {.hover = 0.6F});
  ui::hint(words);
  ui::draw_text(spot.at + ImVec2(8, 5), ui::tr(words), stages::kWords, colors.text,
                spot.to.x - spot.at.x - 12);
  app.later_if(asked || spot.is_clicked, [](App& a) { a.desk.show("compare"); });
  ImGui::SameLine(0, 0);
  app.later_if(
      ui::icon_button("worlds.swap", ui::Icon::kArrows, "Watch the other run", {kHeight, kHeight}),
      [](App& a) { a.swap_worlds(); });
  ImGui::SameLine(0, 0);
  app.later_if(
      ui::icon_button("worlds.close", ui::Icon::kClose, "Show this run alone", {kHeight, kHeight}),
      [](App& a) { a.experiments.put_beside(nullptr); });
  room.Min.y += kHeight + 4;
}

void Worlds::draw_world(App& app, World& world, bool is_watched, const ui::Rect& room) {
  constexpr float kHead = 28;
  constexpr float kSide = 12;
  const Session& session = is_watched ? app.session() : *app.experiments.beside();
  const std::string id = is_watched ? "worlds.now" : "worlds.before";
  const std::string differs =
      what_differs(session, is_watched ? app.experiments.beside() : &app.session());
  const std::string title =
      ui::tr(is_watched ? "Now" : "Before") + (differs.empty() ? "" : " · " + differs);
  const ui::Region region(id, title);
  canvas().AddRect(room.Min, room.Max, is_watched ? colors.accent : colors.pressed, kRounding,
                   1.5F);
  const float end = ui::draw_text(room.Min + ImVec2(kSide, 8), title, {ui::Face::kStrong, 16},
                                  is_watched ? colors.accent : colors.muted,
                                  room.GetWidth() * (session.at_end() ? 0.55F : 0.9F));
  if (session.at_end()) {
    const std::pair move(session.serial(), session.moves());
    if (std::exchange(world.judged, move) != move) {
      world.outcome =
          sim::scenario::outcome_of(session.scenario(), session.timeline().run(), ui::language());
    }
    ui::tell(id + ".outcome", world.outcome.words);
    ui::draw_text({end + kSide, room.Min.y + 8}, ui::tr(world.outcome.words),
                  {ui::Face::kStrong, 16}, world.outcome.has_failed ? colors.failed : colors.good,
                  room.Max.x - end - 2 * kSide);
  }
  ImGui::SetCursorScreenPos(room.Min + ImVec2(0, kHead));
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(kSide, 4));
  const bool is_seen =
      ImGui::BeginChild(id.c_str(), ImMax(room.GetSize() - ImVec2(2, kHead + 4), ImVec2(1, 1)),
                        ImGuiChildFlags_AlwaysUseWindowPadding);
  ImGui::PopStyleVar();
  if (is_seen && is_watched) {
    world.view.draw(watched_scene(app));
  } else if (is_seen) {
    world.view.draw({.app = app,
                     .session = session,
                     .selection = {},
                     .room = rest_of_window(),
                     .shown_ns = static_cast<double>(session.now().ns),
                     .prefix = "before.",
                     .is_live = false});
  }
  ImGui::EndChild();
}

void Worlds::draw(App& app) {
  constexpr float kNarrowest = 330;
  constexpr float kLowest = 300;
  if (app.experiments.beside() == nullptr) {
    difference_.reset();
    return watched_.view.draw(watched_scene(app));
  }
  ui::Rect room = rest_of_window();
  draw_heading(app, room);
  // Where they lie one above the other, the watched one is in sight.
  const bool is_row = room.GetWidth() >= 2 * kNarrowest;
  const ImVec2 half = ImFloor((room.GetSize() - ImVec2(kMargin, kMargin)) / 2);
  ui::Rect part(room.Min, room.Min + (is_row ? ImVec2(half.x, room.GetHeight())
                                             : ImVec2(room.GetWidth(), ImMax(half.y, kLowest))));
  for (const bool is_watched : {!is_row, is_row}) {
    draw_world(app, is_watched ? watched_ : beside_, is_watched, part);
    part.Translate(is_row ? ImVec2(part.GetWidth() + kMargin, 0)
                          : ImVec2(0, part.GetHeight() + kMargin));
  }
}

std::vector<stages::Mark> Worlds::marks(const App& app) const {
  std::vector<stages::Mark> all = watched_.view.marks(app.session());
  if (difference_) all.insert(all.begin(), {difference_->step, "first difference"});
  return all;
}

}  // namespace web::shell
