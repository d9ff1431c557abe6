// web/panels/goroutines.cpp: every goroutine with its state and what it waits for, and two ways to
// intervene: choose who runs next, and kill a process.

#include <cmath>

#include "web/looks/goroutine_look.h"
#include "web/panels/panels.h"
#include "web/ui/table.h"

namespace web::panels::goroutines_panel {
namespace {

constexpr ui::Column kColumns[] = {
    {"Goroutine", 0, 0.9F}, {"State", 0, 1.35F}, {"At", 0, 0.9F}, {"", 92, 0}};
/// Beside the stage the state needs the room; the source tells where they are.
constexpr ui::Column kFewColumns[] = {{"Goroutine", 0, 1.0F}, {"State", 0, 1.5F}, {"", 68, 0}};
constexpr float kNarrow = 480;

/// Beyond this many, rows cost more than they tell; the lanes still show all.
constexpr size_t kRowsMax = 400;
constexpr size_t kProcessesMax = 60;

void name_cell(App& app, ui::Table& table, const engine::GoroutineView& goroutine) {
  const engine::EventNames& names = app.session().names();
  table.cell(names.task_in_full(goroutine.id));
  if (!table.shown()) return;
  const float room = ImGui::GetContentRegionAvail().x;
  const ui::Spot cell =
      ui::spot("pick." + std::to_string(goroutine.id), {room, table.row_height()});
  if (cell.is_clicked)
    app.later(
        [task = goroutine.id](App& a) { a.select({.task = a.selection.task == task ? 0 : task}); });
  ui::hint("goroutine " + std::to_string(goroutine.id) + ", started at " + goroutine.created +
           "\nClick to point it out in the timeline");
  const float middle = cell.at.y + table.row_height() * 0.5F;
  ui::draw_state(ui::look_of(goroutine), {cell.at.x + 7, middle}, 12);
  const float top = std::floor(middle - ImGui::GetTextLineHeight() * 0.5F);
  const float end =
      ui::draw_text({cell.at.x + 22, top}, goroutine.name, ui::kStrong,
                    goroutine.id == app.selection.task ? colors.accent : colors.text, room - 24);
  ui::draw_aside(names.owner_of_task(goroutine.id), {end, top + 1}, cell.at.x + room);
}

void action_cell(App& app, ui::Table& table, const engine::GoroutineView& goroutine) {
  table.cell("");
  const bool in_order = app.session().spec().policy == engine::Policy::kFifo;
  if (app.session().last_life() != nullptr) return;
  if (goroutine.queue_place == 0 || (in_order && goroutine.queue_place == 1)) return;
  const std::string id = std::to_string(goroutine.id);
  if (table.shown()) ImGui::SetCursorPosY(ImGui::GetCursorPosY() + 2);
  app.later_if(ui::button("run-next." + id,
                          {.label = "Run next",
                           .tooltip = "Move " + goroutine.name + " to the front of the run queue",
                           .width = 68,
                           .height = 26}),
               [id](App& a) { a.player.intervene("run-next " + id); });
}

void process_line(App& app, const engine::ProcessView& process) {
  const std::string id = std::to_string(process.id);
  const bool running = process.status == "running";
  const std::string exit = running ? "" : ", exit code " + std::to_string(process.exit_code);
  const ui::Region region("process." + id, "Process " + process.name);
  ui::tell("process." + id + ".status", "Process " + process.name + ": " + process.status + exit);
  if (ui::visible()) {
    ImGui::AlignTextToFramePadding();
    ui::write(process.name, ui::kStrong, colors.text);
    ImGui::SameLine(0, 10);
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() + 5);
    const ImU32 color = running                  ? colors.running
                        : process.exit_code == 0 ? colors.muted
                                                 : colors.failed;
    ui::badge(ui::tr_report(process.status + exit), color);
  }
  if (!running) return;
  if (ui::visible()) {
    ImGui::SameLine(ImGui::GetContentRegionMax().x - 66);
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() - 3);
  }
  app.later_if(
      ui::button("kill." + id, {.label = "Kill",
                                .icon = ui::Icon::kClose,
                                .tooltip = "Kill process " + process.name + " here and now",
                                .quiet = true,
                                .width = 66,
                                .height = 28}),
      [id](App& a) { a.player.intervene("kill " + id); });
}

}  // namespace
}  // namespace web::panels::goroutines_panel

void web::panels::goroutines(App& app) {
  using namespace goroutines_panel;
  const Session& session = app.session();
  const engine::WorldView& view = session.view();
  size_t lines = 0;
  for (const engine::ProcessView& process : view.processes) {
    if (++lines > kProcessesMax) {
      ui::note("processes.more",
               grouped(view.processes.size() - kProcessesMax) + " more processes");
      break;
    }
    process_line(app, process);
  }
  const std::vector<engine::GoroutineView>& all = session.living_view().goroutines;
  if (all.empty()) return ui::empty_panel("goroutines.none", "No goroutine has started yet.");
  note_last_life(session, "goroutines.last");
  const bool is_narrow = ImGui::GetContentRegionAvail().x < kNarrow;
  const uint32_t ran = session.history().ran_in(session.position());
  ui::Table table("goroutines.table", "Goroutines",
                  is_narrow ? std::span<const ui::Column>(kFewColumns) : kColumns);
  size_t rows = 0;
  for (const engine::GoroutineView& goroutine : all) {
    if (++rows > kRowsMax) {
      table.row("goroutines.more");
      table.text_cell(grouped(all.size() - kRowsMax) + " more", colors.muted);
      break;
    }
    const bool shown = session.looks_at<sim::scenario::LookAtGoroutine>(goroutine.name);
    table.row("goroutine." + std::to_string(goroutine.id), shown ? ui::Emphasis::kLook
                                                           : goroutine.id == ran
                                                               ? ui::Emphasis::kRan
                                                               : ui::Emphasis::kNone);
    name_cell(app, table, goroutine);
    table.text_cell(state_text(goroutine, session.spec().policy),
                    ui::look_color(ui::look_of(goroutine)));
    if (!is_narrow) {
      table.text_cell(short_place(goroutine.where.empty() ? goroutine.created : goroutine.where),
                      colors.muted, ui::Face::kMono, true);
    }
    action_cell(app, table, goroutine);
  }
}
