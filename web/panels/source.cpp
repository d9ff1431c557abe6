// web/panels/source.cpp: the program's text, with the goroutines at the lines where they are.
//
// Shows the file of the goroutine that is pointed out, else of the one that ran last. A click on a
// name points that goroutine out.

#include <algorithm>
#include <map>
#include <utility>

#include "generated/program_sources.h"
#include "web/looks/goroutine_look.h"
#include "web/panels/panels.h"
#include "web/run/sharing.h"
#include "web/ui/code.h"

namespace web::panels::source_panel {
namespace {

constexpr float kNumbers = 34.0F;
constexpr float kRoomForNames = 260;
constexpr size_t kNamesShown = 3;

struct Place {
  std::string file;
  uint32_t line = 0;
};

/// Of `sim/programs/go_mutex.cpp:23`.
Place place_of(const std::string& where) {
  const size_t colon = where.rfind(':');
  if (colon == std::string::npos) return {};
  const auto line = whole_number(std::string_view(where).substr(colon + 1));
  return {where.substr(0, colon), line ? static_cast<uint32_t>(*line) : 0};
}

std::string_view text_of(std::string_view file) {
  for (const generated::EmbeddedFile& each : generated::program_sources()) {
    if (each.path == file) return each.bytes;
  }
  return {};
}

/// Where a process begins: go-mutex is the function go_mutex() of go_mutex.cpp.
Place entry_of(std::string program) {
  std::ranges::replace(program, '-', '_');
  const std::string file = "sim/programs/" + program + ".cpp";
  const std::string_view text = text_of(file);
  const size_t at = text.find("Task<> " + program + "(");
  if (at == std::string_view::npos) return {};
  return {file, static_cast<uint32_t>(std::ranges::count(text.substr(0, at), '\n')) + 1};
}

/// Where it is suspended; where it began if it has not run yet, or is deep in a library.
Place place_of(const engine::WorldView& view, const engine::GoroutineView& goroutine) {
  if (goroutine.where.starts_with("sim/programs/")) return place_of(goroutine.where);
  const engine::ProcessView* const process = with_id(view.processes, goroutine.process);
  return goroutine.name == "main" && process != nullptr ? entry_of(process->name)
                                                        : place_of(goroutine.created);
}

/// What is shown until another goroutine has something to show.
struct State {
  uint64_t run = UINT64_MAX;
  uint64_t moves = 0;
  uint32_t selected = 0;
  bool must_scroll = false;  // when it is seen next
  Place at;
};

/// Takes the goroutine of interest, if its program's text is here.
void follow(const App& app, State& state) {
  const Session& session = app.session();
  if (std::exchange(state.run, app.session().serial()) != app.session().serial()) state.at = {};
  const bool has_moved = std::exchange(state.moves, session.moves()) != session.moves() ||
                         std::exchange(state.selected, app.selection.task) != app.selection.task;
  if (!has_moved && !state.at.file.empty()) return;
  state.must_scroll = true;
  const uint32_t ran = session.history().ran_in(session.position());
  const uint32_t wanted = app.selection.task != 0 ? app.selection.task : ran;
  const engine::WorldView& view = session.living_view();
  for (const engine::GoroutineView& goroutine : view.goroutines) {
    if (goroutine.id != wanted && !state.at.file.empty()) continue;
    const Place place = place_of(view, goroutine);
    if (!text_of(place.file).empty()) state.at = place;
  }
}

/// Who is at a line, as small signs behind its text, or over its end if that is out of sight.
void draw_names(App& app, const std::vector<const engine::GoroutineView*>& there, ImVec2 at) {
  const ui::Letters letters({ui::Face::kBody, 11.5F}, colors.text);
  const float right = ImGui::GetCurrentWindow()->InnerClipRect.Max.x;
  const size_t shown = std::min(there.size(), right - at.x < kRoomForNames ? 1 : kNamesShown);
  const std::string more = there.size() > shown ? "+" + grouped(there.size() - shown) : "";
  const float least = ui::text_size(there.front()->name + more).x + 30;
  at.x += 14;
  if (at.x + least > right) {
    at.x = right - least;
    canvas().AddRectFilled(at - ImVec2(4, 1), {right, at.y + ui::kCodeLine - 1}, colors.panel);
  }
  for (size_t i = 0; i < shown; ++i) {
    const engine::GoroutineView& goroutine = *there[i];
    const ImU32 color = ui::look_color(ui::look_of(goroutine));
    const float width = ui::text_size(goroutine.name).x + 20;
    const ui::Rect rect(at, at + ImVec2(width, ui::kCodeLine - 1));
    const bool is_selected = goroutine.id == app.selection.task;
    canvas().AddRectFilled(rect.Min, rect.Max, ui::faded(color, is_selected ? 0.4F : 0.18F), 5);
    ui::draw_state(ui::look_of(goroutine), {at.x + 9, at.y + 8}, 8);
    canvas().AddText({at.x + 16, at.y + 1}, colors.text, goroutine.name.c_str());
    if (ImGui::IsWindowHovered() && ImGui::IsMouseHoveringRect(rect.Min, rect.Max)) {
      ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
      ui::tooltip(goroutine.name + ": " + state_text(goroutine, app.session().spec().policy));
      if (ui::is_tapped())
        app.later([task = goroutine.id](App& a) {
          a.select({.task = a.selection.task == task ? 0 : task});
        });
    }
    at.x += width + 5;
  }
  canvas().AddText({at.x + 2, at.y + 1}, colors.muted, more.c_str());
}

using Present = std::map<uint32_t, std::vector<const engine::GoroutineView*>>;

/// The lines in sight, in a part of the panel that scrolls.
void draw_text(App& app, std::string_view text, const Present& there, uint32_t current) {
  const ui::Letters letters({ui::Face::kMono, ui::kCodeSize}, colors.text);
  const float letter = ImGui::CalcTextSize("m").x;
  const ImRect sight = ImGui::GetCurrentWindow()->InnerClipRect;
  const ImVec2 from = ImGui::GetCursorScreenPos();
  ImVec2 at = from;
  uint32_t number = 0;
  size_t longest = 0;
  for (size_t begin = 0; begin < text.size(); at.y += ui::kCodeLine) {
    const size_t end = std::min(text.find('\n', begin), text.size());
    const std::string_view line = text.substr(begin, end - begin);
    begin = end + 1;
    ++number;
    longest = std::max(longest, line.size());
    if (at.y + ui::kCodeLine < sight.Min.y || at.y > sight.Max.y) continue;
    const auto here = there.find(number);
    if (here != there.end()) {
      canvas().AddRectFilled({sight.Min.x, at.y - 1}, {sight.Max.x, at.y + ui::kCodeLine - 1},
                             ui::faded(colors.accent, number == current ? 0.16F : 0.06F));
    }
    const std::string digits = std::to_string(number);
    canvas().AddText({at.x + kNumbers - 12 - static_cast<float>(digits.size()) * letter, at.y},
                     colors.faint, digits.c_str());
    ui::draw_cpp_line({at.x + kNumbers, at.y}, line);
    if (here != there.end()) {
      draw_names(app, here->second,
                 {at.x + kNumbers + static_cast<float>(line.size()) * letter, at.y});
    }
  }
  ImGui::Dummy({kNumbers + static_cast<float>(longest) * letter + kRoomForNames, at.y - from.y});
}

/// Unless it is in sight already.
void scroll_to(uint32_t line) {
  const float at = static_cast<float>(line) * ui::kCodeLine;
  const float height = ImGui::GetWindowHeight();
  const float scroll = ImGui::GetScrollY();
  if (at > scroll + ui::kCodeLine && at < scroll + height - ui::kCodeLine) return;
  ImGui::SetScrollY(std::max(0.0F, at - height * 0.4F));
}

}  // namespace
}  // namespace web::panels::source_panel

void web::panels::source(App& app) {
  using namespace source_panel;
  static State state;
  follow(app, state);
  const std::string_view text = text_of(state.at.file);
  if (text.empty()) {
    return ui::empty_panel(
        "source.none",
        "The programs of this run are parts of Orrery itself; their text is not here.");
  }
  Present there;
  const engine::WorldView& view = app.session().living_view();
  for (const engine::GoroutineView& goroutine : view.goroutines) {
    const Place place = place_of(view, goroutine);
    if (place.file == state.at.file) there[place.line].push_back(&goroutine);
  }
  ui::tell("source.file", state.at.file);
  for (const auto& [line, goroutines] : there) {
    std::string label = "Line " + std::to_string(line) + ":";
    for (const engine::GoroutineView* goroutine : goroutines) label += " " + goroutine->name;
    ui::tell("source.line." + std::to_string(line), label, ui::Role::kItem);
  }
  ui::mirror().add({.id = "source.code",
                    .role = ui::Role::kCode,
                    .label = "Source",
                    .value = std::string(text)});
  if (!ui::visible()) return;
  ImGui::BeginChild("source.text", {0, 0}, ImGuiChildFlags_None,
                    ImGuiWindowFlags_HorizontalScrollbar);
  if (std::exchange(state.must_scroll, false)) scroll_to(state.at.line);
  draw_text(app, text, there, state.at.line);
  ImGui::EndChild();
}
