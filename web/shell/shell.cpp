#include "web/shell/shell.h"

#include <algorithm>

#include "web/shell/commands.h"
#include "web/shell/dock.h"
#include "web/shell/layout.h"
#include "web/shell/menu.h"
#include "web/shell/top_bar.h"

namespace web::shell {
namespace {

/// One above the other, from `foot` upwards.
void draw_notices(const Notices& notices, float foot, std::string_view in_story) {
  const float screen = ImGui::GetMainViewport()->Size.x;
  const float wrap = std::min(560.0F, screen - 80);
  const ui::Letters letters({ui::Face::kBody, 16}, colors.text);
  ImDrawList& list = *ImGui::GetForegroundDrawList();
  for (size_t i = notices.all().size(); i-- > 0;) {
    const Notices::Notice& notice = notices.all()[i];
    ui::tell("message." + std::to_string(i), notice.text, ui::Role::kStatus);
    if (notice.text == in_story) continue;
    const ImVec2 size =
        ImGui::CalcTextSize(notice.text.c_str(), nullptr, false, wrap) + ImVec2(44, 24);
    const ImVec2 at = ImFloor(ImVec2((screen - size.x) / 2, foot - kMargin - size.y));
    list.AddRectFilled(at, at + size, colors.raised, kRounding);
    list.AddRect(at, at + size, notice.is_problem ? colors.failed : colors.pressed, kRounding,
                 1.2F);
    list.AddCircleFilled(at + ImVec2(18, size.y / 2), 4,
                         notice.is_problem ? colors.failed : colors.accent);
    list.AddText(nullptr, 0, at + ImVec2(32, 12), colors.text, notice.text.c_str(), nullptr, wrap);
    foot = at.y;
  }
}

/// In the stage's place, while the player is on its way to where a link leads.
void draw_journey(App& app, const ui::Rect& room) {
  const auto window = part_window("##journey", room, {});
  const uint64_t goal = app.player.destination();
  const uint64_t at = app.session().position();
  const std::string words = goal > 0 ? "On the way to step " + grouped(goal) + ": " +
                                           std::to_string(at * 100 / goal) + " %"
                                     : "The cluster comes up: " + short_clock(app.session().now());
  const ImVec2 middle = ImFloor(room.GetCenter());
  ui::tell("journey", words);
  ui::draw_centered(middle - ImVec2(0, 30), ui::tr(words), stages::kName, colors.text);
  if (goal > 0) {
    const ImVec2 size(280, 5);
    const ImVec2 from = middle - size / 2;
    canvas().AddRectFilled(from, from + size, colors.pressed, 2);
    canvas().AddRectFilled(
        from, from + size * ImVec2(static_cast<float>(at) / static_cast<float>(goal), 1),
        colors.accent, 2);
  }
  ImGui::SetCursorScreenPos(middle + ImVec2(-55, 20));
  app.later_if(ui::button("journey.stop", {.label = "Stop here", .width = 110}),
               [](App& a) { a.player.set_playing(false); });
}

}  // namespace

Shell::Shell(const Start& start) : is_embedded_(start.is_embedded) {
  app_.settings = read_settings(start.settings);
  app_.settings.system_dark = start.system_dark;
  app_.settings.reduces_motion = start.reduces_motion;
  ui::set_language(app_.settings.language.empty() ? start.system_language : app_.settings.language);
  app_.open_scenario("go/waitgroup");  // there is always a run
  app_.desk.gallery_open = true;
}

bool Shell::tick(double seconds) {
  bool changes = std::exchange(has_changed_, false);
  if (app_.desk.gallery_open && app_.player.is_moving()) app_.player.set_playing(false);
  // The gallery is there before its pictures are.
  if (app_.desk.gallery_open && gallery_.is_busy() && drawn_dark_) {
    gallery_.prepare();
    changes = true;
  }
  changes = app_.player.tick(seconds) || changes;
  changes = changes || is_busy();
  constexpr double kSweepSliceMs = 40;
  if (app_.experiments.lags(app_.session())) app_.experiments.keep_step(app_.session());
  if (sweeps() && !app_.player.is_moving()) app_.experiments.sweep.go_on(kSweepSliceMs);
  return app_.notices.tick(seconds) || changes;
}

bool Shell::sweeps() const {
  const Experiments& all = app_.experiments;
  return all.sweep_is_seen && !all.sweep_is_stopped && !all.sweep.is_done();
}

bool Shell::is_busy() const {
  return sweeps() || app_.experiments.lags(app_.session()) || app_.player.is_moving() ||
         (app_.desk.gallery_open && gallery_.is_busy() && drawn_dark_);
}

bool Shell::changes_by_itself() const {
  return is_busy() || has_changed_ || app_.player.arrival() < 1 || !app_.notices.all().empty();
}

float Shell::zoom(float width) const {
  constexpr float kLarge = 1.5F;
  constexpr float kNarrowest = 320;
  constexpr float kLaptop = 1050;  // what a projector's picture is laid out for
  if (!app_.settings.has_large_type || is_embedded_) return 1;
  return std::clamp(width < ui::kPhone ? width / kNarrowest : width / kLaptop, 1.1F, kLarge);
}

const char* Shell::check_result() const {
  if (check_ == Check::kUnchanged) return "unchanged";
  return check_ == Check::kChanged ? "changed" : "pending";
}

void Shell::draw(ui::Mirror& mirror, const ui::TextHost& host) {
  app_.console.read_answers();
  if (!app_.desk.door.empty() && panels::named(app_.desk.door) == nullptr) {
    app_.notices.say("There is no panel \"" + std::exchange(app_.desk.door, {}) + "\".", true);
  }
  const bool is_dark = app_.settings.is_dark();
  if (std::exchange(drawn_dark_, is_dark) != is_dark) ui::apply_theme(is_dark);
  const bool checks = check_ == Check::kAsked;
  const uint64_t before = checks ? app_.player.session_in_place().arena_digest() : 0;
  app_.experiments.sweep_is_seen = false;
  ui::begin_frame(mirror, host);
  handle_keys(app_);
  draw_parts();
  ui::scroll_by_touch();
  ui::end_frame();
  if (checks)
    check_ = before == app_.player.session_in_place().arena_digest() ? Check::kUnchanged
                                                                     : Check::kChanged;
  has_changed_ = app_.make_changes();
}

void Shell::draw_parts() {
  constexpr float kOneLine = 64;
  const Desk& desk = app_.desk;
  const ImVec2 window = ImGui::GetMainViewport()->Size;
  const float most = window.y < kLow ? kOneLine : window.y / 2;
  const bool has_story = !desk.gallery_open && !desk.more_open;
  const Frame frame =
      frame_of({.window = window,
                .story_height = has_story ? story_.height(app_, window.x - 2 * kMargin, most) : 0,
                .has_door = has_door(app_),
                .is_door_wide = desk.door == "console" || desk.door == "editor",
                .is_embedded = is_embedded_});
  keep_panels();
  ui::mirror().hide(desk.palette_open);
  if (has_room(frame.top)) draw_top_bar(app_, frame.top);
  if (desk.gallery_open) {
    gallery_.draw(app_, {frame.top.GetBL(), window}, has_run_);
  } else {
    has_run_ = true;
    draw_run(frame);
  }
  ui::mirror().hide(false);
  draw_menu(app_);
  if (!desk.palette_open) {
    palette_.reset();
  } else {
    (palette_ ? *palette_ : palette_.emplace()).draw(app_);
  }
  draw_notices(app_.notices, frame.stage.Max.y, has_story ? problem_of(app_) : "");
}

// In the order in which keys reach them: what leads on comes first.
void Shell::draw_run(const Frame& frame) {
  tour_.draw(app_, frame);
  if (has_room(frame.story)) {
    const auto window = part_window("##story", frame.story, {});
    const ui::Region region("story", "Story");
    story_.draw(app_, frame.story);
  }
  time_bar_.draw(app_, frame.time, worlds_.marks(app_), is_embedded_);
  if (has_room(frame.dock)) draw_dock(app_, frame.dock);
  if (has_room(frame.door)) draw_door(app_, frame.door);
  if (app_.player.motion() == Motion::kTravels) {
    if (has_room(frame.stage)) draw_journey(app_, frame.stage);
  } else if (app_.desk.more_open) {
    draw_all_panels(app_, frame.stage, [this](const panels::Panel& panel) {
      if (panel.region == panels::Region::kStory)
        return story_.draw(app_, ImGui::GetCurrentWindow()->InnerRect);
      if (ui::visible()) worlds_.draw(app_);
    });
  } else if (has_room(frame.stage)) {
    const ImVec2 alone(frame.stage.GetWidth() < ui::kPhone ? 12 : 20, 14);
    const ImVec2 padding = app_.experiments.beside() == nullptr ? alone : ImVec2(kMargin, 6);
    const auto window = part_window("##stage", frame.stage, {.padding = padding, .scrolls = true});
    const ui::Region region("stage", "Stage");
    worlds_.draw(app_);
  }
}

}  // namespace web::shell
