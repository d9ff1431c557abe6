// web/panels/locks.cpp: locks with owner and waiters, conditions, wait groups with their counter,
// contexts with what ends them, shared variables.

#include <algorithm>

#include "web/looks/goroutine_look.h"
#include "web/panels/panels.h"
#include "web/ui/table.h"

namespace web::panels::locks_panel {
namespace {

struct Cell {
  std::string words;
  ImU32 color;
  ui::Face face = ui::Face::kBody;
};

/// The first of them; a table of thousands helps nobody. Rows are named as the table is, but for
/// its last letter.
template <class Each, class Cells>
void show(const Session& session, std::string id, const char* label,
          std::span<const ui::Column> columns, const std::vector<Each>& all,
          const Cells& cells_of) {
  constexpr size_t kRowsMax = 400;
  constexpr float kRow = 24.0F;
  if (all.empty()) return;
  ui::Table table(id + ".table", label, columns);
  id.back() = '.';
  for (const Each& each : std::span(all).first(std::min(all.size(), kRowsMax))) {
    const bool looked_at = id == "lock." && session.looks_at<sim::scenario::LookAtLock>(each.name);
    table.row(id + std::to_string(each.id), looked_at ? ui::Emphasis::kLook : ui::Emphasis::kNone,
              kRow);
    for (const Cell& cell : cells_of(each)) table.text_cell(cell.words, cell.color, cell.face);
  }
}

std::string owner_text(const engine::LockView& lock, const engine::EventNames& names) {
  if (lock.owner != 0) return names.task(lock.owner) + (lock.starving ? " (starving)" : "");
  if (lock.readers == 0) return "unlocked";
  return std::to_string(lock.readers) + (lock.readers == 1 ? " reader" : " readers");
}

std::string waiters_text(const engine::LockView& lock, const engine::EventNames& names) {
  const bool is_free = lock.owner == 0 && lock.readers == 0;
  if (lock.read_waiters.empty()) return names_of(lock.waiters, names, is_free ? "" : "nobody");
  const std::string readers = names_of(lock.read_waiters, names, "") + " (to read)";
  return lock.waiters.empty() ? readers : names_of(lock.waiters, names, "") + ", " + readers;
}

std::string end_text(const engine::ContextView& context) {
  if (!context.err.empty()) {
    return context.cause.empty() ? context.err : context.err + ": " + context.cause;
  }
  if (!context.can_end) return "never";
  if (context.ends_at_ns < 0) return "when cancelled";
  return "at " + clock_text(engine::Instant{context.ends_at_ns});
}

}  // namespace
}  // namespace web::panels::locks_panel

void web::panels::locks(App& app) {
  using namespace locks_panel;
  using Cells = std::vector<Cell>;
  const Session& session = app.session();
  const engine::WorldView& view = session.living_view();
  const engine::EventNames& names = session.names();
  if (view.locks.empty() && view.conditions.empty() && view.wait_groups.empty() &&
      view.contexts.empty() && view.variables.empty()) {
    return ui::empty_panel("locks.none",
                           "No lock, wait group, context or shared variable exists at this step.");
  }
  constexpr ui::Face kStrong = ui::Face::kStrong;
  constexpr ui::Face kMono = ui::Face::kMono;
  const auto waiting = [&](const std::vector<uint32_t>& tasks) {
    return Cell{names_of(tasks, names, "nobody"), tasks.empty() ? colors.faint : colors.waiting};
  };
  const auto name_of = [&](uint32_t object, const char* otherwise) {
    return object == 0 ? Cell{otherwise, colors.faint} : Cell{names.object(object), colors.text};
  };
  note_last_life(session, "locks.last");
  constexpr ui::Column kVariables[] = {{"Variable", 0, 0.8F}, {"Value", 0, 2.0F}};
  show(session, "variables", "Shared variables", kVariables, view.variables,
       [&](const engine::SharedView& variable) {
         return Cells{{variable.name, colors.text, kStrong}, {variable.value, colors.text, kMono}};
       });
  constexpr ui::Column kLocks[] = {{"Lock", 0, 0.8F}, {"Owner", 0, 1.0F}, {"Waiting", 0, 1.0F}};
  show(session, "locks", "Locks", kLocks, view.locks, [&](const engine::LockView& lock) {
    const bool is_free = lock.owner == 0 && lock.readers == 0;
    const bool is_wanted = !lock.waiters.empty() || !lock.read_waiters.empty();
    return Cells{{lock.name, colors.text, kStrong},
                 {owner_text(lock, names), is_free ? colors.faint : colors.accent},
                 {waiters_text(lock, names), is_wanted ? colors.waiting : colors.faint}};
  });
  constexpr ui::Column kConditions[] = {
      {"Condition", 0, 0.8F}, {"Lock", 0, 1.0F}, {"Waiting", 0, 1.0F}};
  show(session, "conditions", "Conditions", kConditions, view.conditions,
       [&](const engine::CondView& condition) {
         return Cells{{condition.name, colors.text, kStrong},
                      name_of(condition.lock, "none"),
                      waiting(condition.waiters)};
       });
  constexpr ui::Column kGroups[] = {
      {"Wait group", 0, 0.8F}, {"Counter", 0, 1.0F}, {"Waiting", 0, 1.0F}};
  show(session, "groups", "Wait groups", kGroups, view.wait_groups,
       [&](const engine::WaitGroupView& group) {
         return Cells{{group.name, colors.text, kStrong},
                      {std::to_string(group.counter),
                       group.counter == 0 ? colors.muted : colors.text, kMono},
                      waiting(group.waiters)};
       });
  constexpr ui::Column kContexts[] = {{"Context", 0, 0.8F}, {"Under", 0, 0.7F}, {"Ends", 0, 1.3F}};
  show(session, "contexts", "Contexts", kContexts, view.contexts,
       [&](const engine::ContextView& context) {
         const bool is_alive = context.err.empty();
         return Cells{{context.name, is_alive ? colors.text : colors.muted, kStrong},
                      name_of(context.parent, "background"),
                      {end_text(context), is_alive ? colors.text : colors.failed}};
       });
}
