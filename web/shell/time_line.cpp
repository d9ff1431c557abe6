#include "web/shell/time_line.h"

#include <algorithm>

namespace web::shell {
namespace time_line {
namespace {

constexpr float kKnob = 8;

struct Line {
  const TimeScale& scale;
  float left;
  float right;
  float y;

  [[nodiscard]] float at(double share) const {
    return ImLerp(left, right, static_cast<float>(share));
  }
  [[nodiscard]] float x(uint64_t position) const { return at(scale.share_of(position)); }
  /// Where words about that place lie, `down` from the line.
  [[nodiscard]] ui::Rect box(float middle, float down, std::string_view words) const {
    const ImVec2 size = ui::text_size(words);
    const ImVec2 from(ImClamp(middle - size.x / 2, left - kKnob, right + kKnob - size.x), y + down);
    return {ImFloor(from), from + size};
  }
};

/// The visitor's come first, then the story's: of words that overlap, the first are written.
std::vector<stages::Mark> own_marks(const App& app) {
  constexpr float kWidest = 150;
  const Session& session = app.session();
  std::vector<stages::Mark> marks;
  for (const engine::Input& input : session.timeline().inputs()) {
    std::string_view words = input.text;
    if (words.starts_with("run ")) words.remove_prefix(words.find(' ', 4) + 1);
    marks.push_back({input.step, ui::fitted(ui::cut_off(words, '\n'), kWidest)});
  }
  for (const sim::scenario::StoryPlace& place : session.story()) {
    const auto& mark = session.scenario().story[place.story_step].mark;
    marks.push_back(
        {place.position, std::string(sim::scenario::in_language(mark, ui::language()))});
  }
  return marks;
}

void draw_marks(const App& app, const Line& line, const std::vector<stages::Mark>& marks) {
  std::vector<ui::Rect> taken;
  std::vector<std::string> told;
  for (const stages::Mark& mark : marks) {
    if (mark.step == 0 || mark.step > app.session().position()) continue;
    const float x = line.x(mark.step);
    const ImU32 color = mark.is_failure ? colors.failed : colors.muted;
    canvas().AddRectFilled({x - 1, line.y - 6}, {x + 1, line.y + 2}, color);
    const std::string words = ui::tr(mark.words);
    ui::Rect box = line.box(x, -23, words);
    const auto overlaps = [&](const ui::Rect& other) { return other.Overlaps(box); };
    if (words.empty() || std::any_of(taken.begin(), taken.end(), overlaps)) continue;
    ui::draw_text(box.Min, words, ui::kPlain, color);
    box.Expand(10);
    taken.push_back(box);
    told.push_back(words);
  }
  ui::tell("marks", joined(told));
  for (const Bookmark& bookmark : app.player.bookmarks()) {
    const ImVec2 tip(line.x(bookmark.step), line.y + 4);
    canvas().AddTriangleFilled(tip, tip + ImVec2(5, 9), tip + ImVec2(-5, 9), colors.accent);
  }
}

void draw_axis(const Line& line) {
  constexpr double kBetween = 170;  // pixels
  constexpr int64_t kHalfMinute = 30'000'000'000;
  const auto label = [&](float x, const std::string& words) {
    ui::draw_text(line.box(x, 10, words).Min, words, ui::kPlain, colors.faint);
  };
  const engine::Instant end = line.scale.end();
  label(line.left, ui::tr("start"));
  label(line.right, end.ns == 0 ? ui::tr("end") : short_clock(end));
  if (!line.scale.is_even()) return;
  const auto whole = static_cast<double>(end.ns);
  const double least = whole * kBetween / static_cast<double>(line.right - line.left);
  if (least > whole / 2) return;
  const int64_t unit = least > kHalfMinute       ? 2 * kHalfMinute
                       : 2 * least > kHalfMinute ? kHalfMinute
                                                 : 1;
  const auto stride = static_cast<double>(round_step(least / static_cast<double>(unit))) *
                      static_cast<double>(unit);
  for (double ns = stride; ns < whole - least / 2; ns += stride) {
    label(line.at(ns / whole), short_clock({static_cast<int64_t>(ns)}));
  }
}

/// The pointer is at that share of the line.
void point(App& app, const TimeScale& scale, double share, bool is_pressed) {
  const uint64_t under = scale.position_at(share);
  const engine::Instant at =
      scale.is_even()
          ? engine::Instant{static_cast<int64_t>(share * static_cast<double>(scale.end().ns))}
          : scale.instant_of(under);
  const bool is_known = share <= scale.share_of(app.session().known_end());
  ui::tooltip(short_clock(at) + (is_known ? "\nStep " + grouped(under) : ""));
  if (!is_pressed) return;
  ui::keep_drag();
  if (is_known && under == app.session().position()) return;
  app.later([=](App& a) {
    a.player.seek(under);
    if (!is_known) a.player.hurry([at](const Session& session) { return session.now() >= at; });
  });
}

}  // namespace
}  // namespace time_line

void draw_time_line(App& app, const TimeScale& scale, std::vector<stages::Mark> marks,
                    const ui::Rect& room) {
  using time_line::kKnob;
  const uint64_t end = app.session().known_end();
  const uint64_t at = app.session().position();
  ui::mirror().add({.id = "scrubber",
                    .role = ui::Role::kSlider,
                    .label = "Position in history",
                    .value = std::to_string(at) + "\tstep " + grouped(at) + " of " + grouped(end),
                    .min = 0,
                    .max = static_cast<double>(end)});
  if (const auto wanted = whole_number(ui::mirror().take("scrubber", "set").value_or(""))) {
    app.later([position = *wanted](App& a) { a.player.seek(position); });
  }
  const time_line::Line line{scale, room.Min.x + kKnob, room.Max.x - kKnob,
                             ImFloor(room.GetCenter().y)};
  ImGui::SetCursorScreenPos(room.Min);
  if (ui::spot("scrubber", room.GetSize()).is_hovered || ImGui::IsItemActive()) {
    const float share =
        ImSaturate((ImGui::GetIO().MousePos.x - line.left) / (line.right - line.left));
    time_line::point(app, scale, static_cast<double>(share), ImGui::IsItemActive());
  }
  const ImVec2 knob(line.x(at), line.y);
  canvas().AddRectFilled({line.left, line.y - 2}, {line.right, line.y + 2}, colors.pressed, 2);
  canvas().AddRectFilled({line.left, line.y - 2}, knob + ImVec2(0, 2), colors.accent, 2);
  const std::vector<stages::Mark> own = time_line::own_marks(app);
  marks.insert(marks.begin(), own.begin(), own.end());
  for (const stages::Mark& failure : marks) {
    for (size_t i = 0; failure.is_failure && i < own.size(); ++i) {
      marks[i].is_failure = marks[i].is_failure || marks[i].step == failure.step;
    }
  }
  time_line::draw_axis(line);
  time_line::draw_marks(app, line, marks);
  canvas().AddCircleFilled(knob, kKnob, colors.accent);
}

}  // namespace web::shell
