// web/panels/events.cpp: what happened, one line an event, the newest at the bottom.
//
// The events of the present step are marked, and the list ends with them. A
// click goes to the event's step. Hovering shows what caused it. Only rows in sight are put into
// words. While words are typed, the steps that say them take the place of the events.

#include <algorithm>
#include <cmath>
#include <utility>

#include "web/app/find.h"
#include "web/panels/panels.h"
#include "web/run/captions.h"

namespace web::panels::events_panel {
namespace {

constexpr float kRow = 25.0F;
/// Rows before the present that can be scrolled to; beyond, seek first.
constexpr uint64_t kRowsMax = 20'000;
constexpr uint64_t kMirrored = 40;

ImU32 dot_color(engine::EventKind kind) {
  using engine::EventKind;
  using ui::Palette;
  constexpr std::pair<EventKind, ImU32 Palette::*> kColors[] = {
      {EventKind::kDispatch, &Palette::running},    {EventKind::kSpawn, &Palette::ready},
      {EventKind::kWake, &Palette::ready},          {EventKind::kHandOver, &Palette::ready},
      {EventKind::kTakeOver, &Palette::ready},      {EventKind::kYield, &Palette::ready},
      {EventKind::kPark, &Palette::waiting},        {EventKind::kSleep, &Palette::sleeping},
      {EventKind::kTimerFired, &Palette::sleeping}, {EventKind::kPanic, &Palette::failed},
      {EventKind::kQuiescence, &Palette::failed},   {EventKind::kOutput, &Palette::accent},
      {EventKind::kInput, &Palette::accent}};
  for (const auto& [known, color] : kColors) {
    if (known == kind) return colors.*color;
  }
  return colors.done;
}

void mirror_rows(App& app, uint64_t last) {
  const Session& session = app.session();
  const ui::Region list("events.list", "Events, newest last", ui::Role::kList);
  const uint64_t first = last > kMirrored ? last - kMirrored : 0;
  for (const engine::EventLine& line :
       engine::events_between(session.world().trace(), first, last, kMirrored, session.names())) {
    app.later_if(
        ui::mirrored_item("event." + std::to_string(line.number),
                          ui::tr_report("step " + std::to_string(line.step) + ": " + line.text),
                          line.step == session.position()),
        [step = line.step](App& a) { a.player.seek(step); });
  }
}

/// What is typed, and where the run has said it so far.
struct Searching {
  std::string words;
  std::string searched;
  uint64_t hash = 0;  // of the history that was searched
  std::vector<Finding> found;
};

void list_findings(App& app, Searching& state) {
  constexpr uint64_t kStepsBack = 10'000;
  const Session& session = app.session();
  const uint64_t position = session.position();
  if (state.searched != state.words || state.hash != session.hash()) {
    state.found = search(session, Query(state.words), position - std::min(position, kStepsBack) + 1,
                         position);
    state.searched = state.words;
    state.hash = session.hash();
  }
  const std::string count = grouped(state.found.size());
  ui::note("events.count", position > kStepsBack
                               ? "Found lately: " + count + ". Enter plays on to the next."
                               : "Found so far: " + count + ". Enter plays on to the next.");
  const ui::Region list("events.found", "Found, newest first", ui::Role::kList);
  for (size_t i = 0; i < state.found.size() && i < kMirrored; ++i) {
    const Finding& finding = state.found[state.found.size() - 1 - i];
    const std::string id = "found." + std::to_string(finding.step);
    const std::string words = tr_parts(finding.sentence);
    bool is_clicked = ui::mirrored_item(id, words, finding.step == position);
    if (ui::visible()) {
      constexpr float kStep = 54;
      const float width = ImGui::GetContentRegionAvail().x;
      const ui::Spot row =
          ui::spot(id, {width, ui::paragraph_height(width - kStep, words) + 6},
                   {.chosen = finding.step == position ? 0.12F : 0, .hover = 0.6F});
      ui::draw_text(row.at + ImVec2(4, 5), grouped(finding.step), ui::kSmallMono, colors.muted);
      ui::draw_paragraph(row.at + ImVec2(kStep, 3), width - kStep, words, colors.text);
      is_clicked = is_clicked || row.is_clicked;
    }
    app.later_if(is_clicked, [finding](App& a) { go_to(a, finding); });
  }
}

void search_row(App& app, std::string& words) {
  constexpr float kButtons = 2 * 32 + 8;
  const float width = ui::visible() ? ImGui::GetContentRegionAvail().x - kButtons : 200;
  ui::search_field("events.search",
                   app.session().has_network() ? "Find words, such as: deadline, lost, 404"
                                               : "Find an event, such as: lock main",
                   words, width);
  const bool is_entered = ui::is_entered("events.search");
  if (ui::visible()) ImGui::SameLine(0, 6);
  const ImVec2 size(32, ui::kControlHeight);
  const bool back = ui::icon_button("events.before", ui::Icon::kStepBack, "The one before", size,
                                    {}, !words.empty());
  if (ui::visible()) ImGui::SameLine(0, 2);
  const bool on = ui::icon_button("events.next", ui::Icon::kStepForward, "Play to the next one",
                                  size, {}, !words.empty());
  if (!back && !on && !is_entered) return;
  app.later([text = words, back](App& a) { (back ? find_words_before : find_words)(a, text); });
}

void draw_row(App& app, const engine::EventLine& line, ImVec2 at, float width, bool first_of_step) {
  const uint64_t now = app.session().position();
  const bool current = line.step == now;
  ImGui::PushID(static_cast<int>(line.number));
  ImGui::SetCursorScreenPos(at);
  if (current)
    canvas().AddRectFilled(at, at + ImVec2(width, kRow), ui::faded(colors.accent, 0.12F));
  if (current) canvas().AddRectFilled(at, at + ImVec2(2.5F, kRow), colors.accent);
  const ui::Spot row = ui::spot("event", {width, kRow}, {.hover = 0.6F, .rounding = 4});
  const float middle = at.y + kRow * 0.5F;
  if (first_of_step) {
    const std::string step = grouped(line.step);
    const ImVec2 size = ui::text_size(step, {ui::Face::kMono, 11.5F});
    ui::draw_text({at.x + 42 - size.x, std::floor(middle - size.y * 0.5F)}, step,
                  {ui::Face::kMono, 11.5F}, current ? colors.accent : colors.muted);
  }
  canvas().AddCircleFilled({at.x + 56, middle}, 3.2F, dot_color(line.kind));
  const float height = ui::text_size("x", {ui::Face::kBody, 15}).y;
  ui::draw_text({at.x + 68, std::floor(middle - height * 0.5F)}, ui::tr_report(line.text),
                {ui::Face::kBody, 15}, engine::begins_step(line.kind) ? colors.text : colors.muted,
                width - 74);
  if (row.is_hovered) {
    std::string hint = line.text + "\nStep " + grouped(line.step) + " at " + clock_text(line.at);
    if (line.cause != 0) {
      const auto causes = engine::events_between(app.session().world().trace(), line.cause - 1,
                                                 line.cause, 1, app.session().names());
      if (!causes.empty()) {
        hint +=
            "\nBecause: " + causes.front().text + " (step " + grouped(causes.front().step) + ")";
      }
    }
    ui::hint(ui::tr_report(hint));
  }
  if (row.is_clicked) app.later([step = line.step](App& a) { a.player.seek(step); });
  ImGui::PopID();
}

void draw_rows(App& app, uint64_t present) {
  const Session& session = app.session();
  const uint64_t first = present > kRowsMax ? present - kRowsMax : 0;
  const ImVec2 top = ImGui::GetCursorScreenPos();
  const float width = ImGui::GetContentRegionAvail().x;
  const float height = ImGui::GetWindowHeight();
  const float scroll = ImGui::GetScrollY();
  const auto row_from = static_cast<uint64_t>(std::max(0.0F, scroll / kRow - 1));
  const auto rows = static_cast<uint64_t>(height / kRow) + 3;
  const uint64_t from = std::min(first + row_from, present);
  const uint64_t to = std::min(from + rows, present);
  uint64_t step_before = UINT64_MAX;
  for (const engine::EventLine& line : engine::events_between(
           session.world().trace(), from, to, static_cast<size_t>(to - from), session.names())) {
    const float y = top.y + static_cast<float>(line.number - first) * kRow;
    draw_row(app, line, {top.x, y}, width, line.step != step_before);
    step_before = line.step;
  }
  ImGui::SetCursorScreenPos({top.x, top.y + static_cast<float>(present - first) * kRow});
  ImGui::Dummy({1, 4});

  // After a move the present step's last event is brought to the lower part of the panel.
  static uint64_t seen = 0;
  if (seen != session.moves()) {
    const float bottom = static_cast<float>(present - first) * kRow;
    const float wanted = bottom - (height - 80);
    const bool in_sight = bottom > scroll + kRow * 2 && bottom < scroll + height - 40;
    if (!in_sight) ImGui::SetScrollY(std::max(0.0F, wanted));
    seen = session.moves();
  }
}

}  // namespace
}  // namespace web::panels::events_panel

void web::panels::events(App& app) {
  using namespace events_panel;
  const uint64_t present = app.session().events();
  static Searching searching;
  search_row(app, searching.words);
  mirror_rows(app, present);
  if (!Query(searching.words).empty() && !app.player.is_moving()) {
    if (!ui::visible()) return list_findings(app, searching);
    ImGui::BeginChild("events.findings");
    list_findings(app, searching);
    return ImGui::EndChild();
  }
  if (!ui::visible()) return;
  ImGui::BeginChild("events.rows");
  draw_rows(app, present);
  ImGui::EndChild();
}
