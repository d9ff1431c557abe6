#include "web/shell/dock.h"

#include <array>

#include "web/panels/panels.h"
#include "web/shell/commands.h"
#include "web/shell/frame.h"
#include "web/stages/stage.h"

namespace web::shell {
namespace dock {
namespace {

using ui::Icon;

struct Door {
  std::string_view panel;
  const char* word;
  Icon icon;
};
constexpr Door kOutput{"output", "Output", Icon::kLines};
constexpr Door kEvents{"events", "Events", Icon::kClock};
constexpr Door kSource{"source", "Source", Icon::kCode};
constexpr Door kConsole{"console", "Console", Icon::kPrompt};
constexpr Door kChange{"setup", "Change", Icon::kBolt};
constexpr Door kMore{"more", "More", Icon::kDots};

std::array<Door, 6> doors_of(const Session& session) {
  if (session.has_cluster()) {
    return {{{"why", "Why", Icon::kQuestion},
             {"objects", "Objects", Icon::kList},
             kOutput,
             kConsole,
             kChange,
             kMore}};
  }
  if (session.has_network()) {
    return {
        {{"connections", "Packets", Icon::kArrows}, kOutput, kEvents, kConsole, kChange, kMore}};
  }
  const bool has_console = stages::name_for(session) == "containers";
  return {{{"goroutines", "Goroutines", Icon::kList},
           has_console ? kConsole : kSource,
           kOutput,
           kEvents,
           kChange,
           kMore}};
}

void draw(App& app, const Door& door, const ui::Rect& room) {
  const bool is_more = door.panel == kMore.panel;
  const bool is_open = app.desk.more_open ? is_more : app.desk.door == door.panel;
  const char* const word = is_more && is_open ? "Stage" : door.word;
  const std::string id = "door." + std::string(door.panel);
  const bool asked = ui::mirrored_button(id, word, is_open);
  ImGui::SetCursorScreenPos(room.Min);
  const ui::Spot spot =
      ui::spot(id, room.GetSize(), {.chosen = is_open ? 0.1F : 0, .hover = 0.6F, .rounding = 8});
  const ImVec2 middle = ImFloor(room.GetCenter());
  ui::draw_icon(door.icon, middle - ImVec2(0, 9), 16, is_open ? colors.accent : colors.text);
  ui::draw_centered(middle + ImVec2(0, 11), ui::tr(word), ui::kPlain,
                    is_open ? colors.accent : colors.muted);
  if (!asked && !spot.is_clicked) return;
  if (is_more) return app.later(command("more").run);
  app.later([panel = is_open ? std::string_view() : door.panel](App& a) {
    a.desk.more_open = false;
    a.desk.door = panel;
  });
}

}  // namespace
}  // namespace dock

void draw_dock(App& app, const ui::Rect& room) {
  const bool is_row = room.GetWidth() > room.GetHeight();
  const auto window =
      part_window("##doors", room, {.ground = is_row ? colors.ground : colors.panel});
  const ui::Region region("dock", "Doors");
  const auto doors = dock::doors_of(app.session());
  const ImVec2 edge(3, 3);
  const ImVec2 inner = room.GetSize() - edge * 2;
  const auto count = static_cast<float>(doors.size());
  const ImVec2 size =
      is_row ? ImVec2(inner.x / count, inner.y) : ImVec2(inner.x, ImMin(inner.y / count, 58.0F));
  ImVec2 at = room.Min + edge;
  for (const dock::Door& door : doors) {
    dock::draw(app, door, {at, at + size});
    at += is_row ? ImVec2(size.x, 0) : ImVec2(0, size.y);
  }
}

bool has_door(const App& app) {
  const panels::Panel* const panel = panels::named(app.desk.door);
  return !app.desk.more_open && panel != nullptr && panel->draw != nullptr &&
         panels::is_shown(*panel, app.session());
}

void draw_door(App& app, const ui::Rect& room) {
  constexpr float kHead = 40;
  const panels::Panel& panel = *panels::named(app.desk.door);
  const auto window = part_window("##door", room, {.padding = {16, 8}});
  const ui::Region region(panel.id, panel.title);
  ui::draw_text(room.Min + ImVec2(16, 14), ui::tr(panel.title), {ui::Face::kStrong, 18},
                colors.text);
  ImGui::SetCursorScreenPos({room.Max.x - 42, room.Min.y + 6});
  app.later_if(ui::icon_button("door.close", ui::Icon::kClose, "Close", {34, 34}),
               [](App& a) { a.desk.door.clear(); });
  ImGui::SetCursorScreenPos(room.Min + ImVec2(0, kHead));
  ImGui::BeginChild(panel.id, room.GetSize() - ImVec2(0, kHead + 4),
                    ImGuiChildFlags_AlwaysUseWindowPadding);
  panel.draw(app);
  ImGui::EndChild();
}

}  // namespace web::shell
