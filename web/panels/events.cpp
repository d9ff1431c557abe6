// web/panels/events.cpp: what happened, one line an event, the newest at the bottom.
//
// The events of the present step are marked, those after it (known from an earlier visit) pale. A
// click goes to the event's step. Hovering shows what caused it. Only rows in sight are put into
// words.

#include <algorithm>
#include <cmath>
#include <utility>

#include "web/panels/panels.h"
#include "web/run/query.h"

namespace web::panels::events_panel {
namespace {

constexpr float kRow = 25.0F;
/// Rows around the present that can be scrolled to; beyond, seek first.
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

/// On to the next event that the words mean, or back to the one before, as far as that is recorded.
void find(App& app, const std::string& words, bool forward) {
  const Query query(words);
  const Session& session = app.session();
  if (query.empty()) return;
  if (forward) {
    const auto is_meant = [query](const Session& s) {
      return s.has_just([&](const engine::TraceLog::Placed& placed) {
        return query.matches(engine::event_text(placed.event, s.names()));
      });
    };
    app.player.find(is_meant, "Nothing like that follows in this run.");
    return;
  }
  constexpr uint64_t kLookedAt = 300'000;
  const engine::TraceLog& log = session.world().trace();
  const uint64_t end = log.first_event_of(session.position());
  uint64_t found = UINT64_MAX;
  log.for_each(end > kLookedAt ? end - kLookedAt : 0, end, [&](const auto& placed) {
    if (query.matches(engine::event_text(placed.event, session.names()))) found = placed.step;
    return true;
  });
  if (found == UINT64_MAX) {
    app.notices.say("Nothing like that has happened before.");
  } else {
    app.player.seek(found);
  }
}

void search_row(App& app) {
  static std::string words;
  constexpr float kButtons = 2 * 32 + 8;
  const float width = ui::visible() ? ImGui::GetContentRegionAvail().x - kButtons : 200;
  ui::search_field("events.search", "Find an event, such as: lock main", words, width);
  const bool is_entered = ui::is_entered("events.search");
  if (ui::visible()) ImGui::SameLine(0, 6);
  const ImVec2 size(32, ui::kControlHeight);
  const bool back = ui::icon_button("events.before", ui::Icon::kStepBack, "The one before", size,
                                    {}, !words.empty());
  if (ui::visible()) ImGui::SameLine(0, 2);
  const bool on = ui::icon_button("events.next", ui::Icon::kStepForward, "Play to the next one",
                                  size, {}, !words.empty());
  if (!back && !on && !is_entered) return;
  app.later([text = words, back](App& a) { find(a, text, !back); });
}

void draw_row(App& app, const engine::EventLine& line, ImVec2 at, float width, bool first_of_step) {
  const uint64_t now = app.session().position();
  const bool future = line.step > now;
  const bool current = line.step == now;
  const float pale = future ? 0.5F : 1.0F;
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
                  {ui::Face::kMono, 11.5F},
                  current ? colors.accent : ui::faded(colors.muted, pale));
  }
  canvas().AddCircleFilled({at.x + 56, middle}, 3.2F, ui::faded(dot_color(line.kind), pale));
  const float height = ui::text_size("x", {ui::Face::kBody, 13}).y;
  ui::draw_text(
      {at.x + 68, std::floor(middle - height * 0.5F)}, ui::tr_report(line.text),
      {ui::Face::kBody, 13},
      ui::faded(engine::begins_step(line.kind) ? colors.text : colors.muted, future ? 0.6F : 1.0F),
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

void draw_rows(App& app, uint64_t known, uint64_t present) {
  const Session& session = app.session();
  const uint64_t first = present > kRowsMax / 2 ? present - kRowsMax / 2 : 0;
  const uint64_t last = std::min(known, first + kRowsMax);
  const ImVec2 top = ImGui::GetCursorScreenPos();
  const float width = ImGui::GetContentRegionAvail().x;
  const float height = ImGui::GetWindowHeight();
  const float scroll = ImGui::GetScrollY();
  const auto row_from = static_cast<uint64_t>(std::max(0.0F, scroll / kRow - 1));
  const auto rows = static_cast<uint64_t>(height / kRow) + 3;
  const uint64_t from = std::min(first + row_from, last);
  const uint64_t to = std::min(from + rows, last);
  uint64_t step_before = UINT64_MAX;
  for (const engine::EventLine& line : engine::events_between(
           session.world().trace(), from, to, static_cast<size_t>(to - from), session.names())) {
    const float y = top.y + static_cast<float>(line.number - first) * kRow;
    draw_row(app, line, {top.x, y}, width, line.step != step_before);
    step_before = line.step;
  }
  ImGui::SetCursorScreenPos({top.x, top.y + static_cast<float>(last - first) * kRow});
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
  const uint64_t known = app.session().history().events();
  const uint64_t present = app.session().events();
  search_row(app);
  mirror_rows(app, present);
  if (!ui::visible()) return;
  ImGui::BeginChild("events.rows");
  draw_rows(app, known, present);
  ImGui::EndChild();
}
