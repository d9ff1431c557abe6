#include "web/shell/time_bar.h"

#include "sim/text/ascii.h"
#include "web/shell/commands.h"
#include "web/shell/frame.h"
#include "web/shell/time_line.h"

namespace web::shell {
namespace time_bar {
namespace {

/// How the run stands, in a few words.
const char* standing(const App& app) {
  const Session& session = app.session();
  if (app.player.is_moving()) return "Playing";
  if (!session.at_end()) return session.position() == 0 ? "At the start" : "Paused";
  switch (session.verdict().kind) {
    case sim::scenario::VerdictKind::kHeld:
      break;
    case sim::scenario::VerdictKind::kInvariantFailed:
      return "Wrong result";
    case sim::scenario::VerdictKind::kProgramFailed:
      return "Program failed";
    case sim::scenario::VerdictKind::kLimit:
      return "Stopped at a limit";
  }
  return "Finished";
}

const char* words_of(const Tempo& tempo) {
  return tempo.by_time ? kPaces[tempo.speed].label : kSpeeds[tempo.speed].label;
}

void draw_pace(App& app, float width) {
  const Tempo tempo = app.player.tempo();
  if (!ui::button("pace", {.label = words_of(tempo),
                           .tooltip = "Speed",
                           .shortcut = "+ -",
                           .quiet = true,
                           .width = width,
                           .height = 34}))
    return;
  Menu menu{"Speed"};
  for (Tempo other{0, tempo.by_time}; other.speed < kSpeeds.size(); ++other.speed) {
    menu.add("speed-" + std::to_string(other.speed), words_of(other),
             [other](App& a) { a.player.set_tempo(other); });
  }
  menu.add("pace", tempo.by_time ? "Count steps instead" : "Follow virtual time instead",
           command("pace").run);
  app.desk.open_menu(std::move(menu), {ImGui::GetItemRectMin(), ImGui::GetItemRectMax()});
}

void draw_play(App& app, float size) {
  const bool is_moving = app.player.is_moving();
  const char* const label = is_moving ? "Pause" : "Play";
  ui::mirror().add({.id = "play", .role = ui::Role::kButton, .label = label, .shortcut = "Space"});
  const ui::Spot spot = ui::spot("play", {size, size}, {.rounding = size / 2});
  ui::hint(label);
  const ImVec2 middle = (spot.at + spot.to) / 2;
  canvas().AddCircleFilled(middle, size / 2, spot.is_hovered ? colors.hover : colors.pressed);
  ui::draw_icon(is_moving ? ui::Icon::kPause : ui::Icon::kPlay, middle, 15, colors.text);
  app.later_if(ui::mirror().take_click("play") || spot.is_clicked, command("play").run);
}

}  // namespace
}  // namespace time_bar

void TimeBar::tell_place(const App& app) {
  const Session& session = app.session();
  const bool has_ended = session.timeline().run_end() != engine::RunEnd::kNotYet;
  const std::string step = ui::tr("Step " + grouped(session.position())) +
                           ui::tr(" of " + grouped(session.known_end()) + (has_ended ? "" : "+"));
  const std::string at = clock_text(session.now());
  // Announcing each step while playing would drown everything else.
  if (!app.player.is_moving()) {
    announced_ = step + ", " + at + ": " +
                 ui::tr_report(session.position() == 0 ? "before the first step"
                                                       : first_event(session, session.position()));
  }
  // Where the story speaks, it alone is announced.
  const bool is_told =
      std::any_of(session.story().begin(), session.story().end(),
                  [&](const auto& place) { return place.position == session.position(); });
  ui::mirror().add({.id = "position", .label = step, .value = std::to_string(session.position())});
  ui::tell("history.hash", "Hash of history " + sim::text::hex(session.hash(), 16));
  ui::tell("clock", "Virtual time " + at);
  ui::tell("outcome", time_bar::standing(app));
  ui::tell("announcement", is_told ? "" : announced_, ui::Role::kStatus);
}

void TimeBar::draw(App& app, const ui::Rect& room, std::vector<stages::Mark> marks,
                   bool is_embedded) {
  constexpr float kButton = 34;
  constexpr float kPlay = 40;
  constexpr float kClock = 84;
  const Session& session = app.session();
  scale_.catch_up(session);
  const auto window = part_window("##time", room, {.ground = colors.ground});
  const ui::Region region("transport", "Time");
  const bool is_narrow = room.GetWidth() < ui::kPhone;
  ImVec2 at(room.Min.x, ImFloor(room.GetCenter().y));
  const auto place = [&at](float size) {
    ImGui::SetCursorScreenPos(at - ImVec2(0, size / 2));
    at.x += size + 2;
  };
  const auto button = [&](const char* id) {
    place(kButton);
    command_button(app, id);
  };
  if (!is_narrow) button("to-start");
  button("step-back");
  place(kPlay);
  time_bar::draw_play(app, kPlay);
  button("step");
  if (!is_narrow) button("to-end");

  tell_place(app);
  const std::string step = ui::tr("Step " + grouped(session.position()));
  const bool has_time = scale_.end().ns > 0;
  ui::draw_centered(at + ImVec2(kClock / 2, 0), has_time ? short_clock(session.now()) : step,
                    {ui::Face::kMono, 18}, colors.text);
  if (has_time) ui::draw_centered(at + ImVec2(kClock / 2, 17), step, ui::kSmall, colors.faint);
  const float last = !is_narrow ? 120 : is_embedded ? kButton : 0;
  draw_time_line(app, scale_, std::move(marks),
                 {at.x + kClock, room.Min.y + 3, room.Max.x - last - 4, room.Max.y - 3});
  if (last == 0) return;
  at.x = room.Max.x - last;
  place(kButton);
  const ui::Letters letters({ui::Face::kBody, 16}, colors.text);
  if (!is_embedded) return time_bar::draw_pace(app, last);
  app.later_if(ui::button("whole", {.label = "Open in Orrery",
                                    .icon = is_narrow ? ui::Icon::kNext : ui::Icon::kNone,
                                    .icon_only = is_narrow,
                                    .quiet = true,
                                    .width = last,
                                    .height = kButton}),
               [](App& a) { a.wish = HostWish::kWholePage; });
}

}  // namespace web::shell
