// web/panels/seeds.cpp: results over many seeds, a row for each setting and a bar for each run.

#include <algorithm>

#include "web/panels/panels.h"

namespace web::panels::seeds_panel {
namespace {

using sim::scenario::Outcome;

constexpr ui::Style kTitle{ui::Face::kStrong, 15};
constexpr size_t kBarsInLine = 50;
constexpr float kBar = 18;

/// `31 of 100 fail`, and between which numbers the result lies.
std::string summary_of(const Sweep::Row& row) {
  uint64_t failed = 0;
  int64_t least = INT64_MAX;
  int64_t most = INT64_MIN;
  for (const Outcome& outcome : row.outcomes) {
    failed += outcome.has_failed ? 1 : 0;
    least = std::min(least, outcome.number.value_or(least));
    most = std::max(most, outcome.number.value_or(most));
  }
  const std::string words =
      ui::tr(grouped(failed) + " of " + grouped(row.outcomes.size()) + " runs fail");
  const auto words_for = [&](int64_t number) {
    return ui::tr(std::ranges::find(row.outcomes, std::optional(number), &Outcome::number)->words);
  };
  if (least > most) return words;
  return words + " · " +
         (least == most ? words_for(least)
                        : ui::tr("from “" + words_for(least) + "” to “" + words_for(most) + "”"));
}

/// Failed runs are taller, so that colour is not needed alone. Returns the seed under the pointer.
size_t draw_bars(const Sweep::Row& row, size_t seeds, uint64_t watched, const ui::Rect& room) {
  const ImVec2 cell(room.GetWidth() / static_cast<float>(std::min(seeds, kBarsInLine)), kBar);
  size_t under = 0;
  for (size_t i = 0; i < seeds; ++i) {
    const size_t line = i / kBarsInLine;
    const ImVec2 at =
        room.Min + cell * ImVec2(static_cast<float>(i % kBarsInLine), static_cast<float>(line));
    const ImVec2 to = at + cell - ImVec2(2, 3);
    const bool is_known = i < row.outcomes.size();
    const bool has_failed = is_known && row.outcomes[i].has_failed;
    canvas().AddRectFilled(at + ImVec2(0, has_failed ? 0 : 5), to,
                           has_failed ? colors.failed
                           : is_known ? colors.good
                                      : colors.hover,
                           2);
    if (is_known && ImGui::IsMouseHoveringRect(at, at + cell)) under = i + 1;
    if (i + 1 == watched || i + 1 == under)
      canvas().AddRect(at - ImVec2(2, 2), to + ImVec2(2, 2), colors.text, 3, 1.5F);
  }
  return under;
}

void draw_row(App& app, size_t index) {
  const Sweep& sweep = app.experiments.sweep;
  const Sweep::Row& row = sweep.rows()[index];
  const std::string id = "seeds.row." + std::to_string(index);
  const std::string title = sweep.title_of(row);
  const std::string summary = summary_of(row);
  const bool is_watched = row.is_of(app.session().spec());
  bool is_clicked = ui::mirrored_button(id, title + ": " + summary, is_watched);
  // A row leads to its first run that fails.
  const auto failing = std::ranges::find(row.outcomes, true, &Outcome::has_failed);
  size_t seed =
      failing == row.outcomes.end() ? 1 : static_cast<size_t>(failing - row.outcomes.begin()) + 1;
  if (ui::visible()) {
    const ui::Letters letters({ui::Face::kBody, 16}, colors.text);
    const float width = ImGui::GetContentRegionAvail().x - 16;
    const size_t lines = (sweep.seeds() + kBarsInLine - 1) / kBarsInLine;
    const float foot = 27 + kBar * static_cast<float>(lines);
    const ui::Spot spot =
        ui::spot(id, {width + 16, foot + ui::paragraph_height(width, summary) + 4},
                 {.chosen = is_watched ? 0.08F : 0, .hover = 0.4F});
    const ImVec2 at = spot.at + ImVec2(8, 0);
    ui::draw_text(at + ImVec2(0, 6), title, kTitle, colors.text, width);
    ui::draw_paragraph(at + ImVec2(0, foot), width, summary, colors.text);
    const size_t under = draw_bars(row, sweep.seeds(), is_watched ? app.session().spec().seed : 0,
                                   {at + ImVec2(0, 27), at + ImVec2(width, foot)});
    if (spot.is_hovered && under > 0) {
      seed = under;
      ui::tooltip("seed " + std::to_string(seed) + "\n" + row.outcomes[seed - 1].words);
    }
    is_clicked = is_clicked || spot.is_clicked;
  }
  app.later_if(is_clicked,
               [&row, seed](App& a) { a.rerun([&](Link& link) { row.apply(link, seed); }); });
}

}  // namespace
}  // namespace web::panels::seeds_panel

void web::panels::seeds(App& app) {
  Experiments& experiments = app.experiments;
  Sweep& sweep = experiments.sweep;
  if (!ui::visible()) return;
  experiments.sweep_is_seen = true;
  sweep.include(app.session());
  const bool is_stopped = experiments.sweep_is_stopped;
  if (sweep.is_done()) {
    ui::note("seeds.state", "Each bar is a seed. Touch one to watch that run.");
  } else {
    if (ui::button("seeds.stop", {.label = is_stopped ? "Go on" : "Stop", .height = 19}))
      experiments.sweep_is_stopped = !is_stopped;
    ImGui::SameLine();
    ui::note("seeds.state", grouped(sweep.runs_done()) + " of " +
                                grouped(sweep.seeds() * sweep.rows().size()) + " runs are done");
  }
  for (size_t i = 0; i < sweep.rows().size(); ++i) seeds_panel::draw_row(app, i);
}
