// web/panels/console.cpp: a console on each machine: kubectl, docker, a shell and every other
// program, and what can be done to machines and links.
//
// The arrows up and down go through what was typed before; Tab takes what is offered.

#include <algorithm>

#include "web/app/completion.h"
#include "web/panels/panels.h"

namespace web::panels::console_panel {
namespace {

constexpr size_t kOffered = 6;
constexpr ui::Style kMono{ui::Face::kMono, 16};

struct State {
  std::string line;
  size_t machine = 0;
  size_t back = 0;      // how many lines ago it was typed; 0: it is new
  bool renews = false;  // the field takes the keyboard, with this line
  int seen_in = -2;     // the last frame

  void write(std::string text) {
    line = std::move(text);
    renews = true;
  }
};

void browse(const App& app, State& state, int by) {
  const std::vector<std::string>& typed = app.console.typed();
  const auto back = static_cast<size_t>(std::max(static_cast<int>(state.back) + by, 0));
  if (back > typed.size()) return;
  state.back = back;
  state.write(back == 0 ? std::string() : typed[typed.size() - back]);
}

void draw_offers(State& state, const std::vector<std::string>& offers) {
  for (size_t i = 0; i < std::min(offers.size(), kOffered); ++i) {
    if (ui::visible() && i > 0) {
      ImGui::SameLine(0, 2);
      if (ImGui::GetContentRegionAvail().x < ui::text_size(offers[i]).x + 24) return;
    }
    if (ui::button("console.offer." + std::to_string(i),
                   {.label = offers[i], .quiet = true, .height = 24})) {
      state.write(completed(state.line, {offers[i]}));
    }
  }
}

void draw_answers(const App& app) {
  std::string whole;
  for (const Answer& answer : app.console.answers()) {
    whole += answer.node + "$ " + answer.command + "\n" + answer.text;
    if (!whole.ends_with('\n')) whole += '\n';
  }
  ui::mirror().add(
      {.id = "console.log", .role = ui::Role::kLog, .label = "Console", .value = whole});
  if (!ui::visible()) return;
  ImGui::BeginChild("console.lines", {0, ImGui::GetContentRegionAvail().y - 70},
                    ImGuiChildFlags_None, ImGuiWindowFlags_HorizontalScrollbar);
  if (app.console.answers().empty()) {
    ui::note("console.none",
             app.session().has_cluster()
                 ? "Type a command for this machine, such as: kubectl get pods -o wide"
                 : "Type a command for this machine, or help.");
  }
  for (const Answer& answer : app.console.answers()) {
    ui::paragraph(answer.node + "$ " + answer.command, kMono, colors.accent);
    const ui::Letters letters(kMono, answer.has_failed ? colors.failed : colors.text);
    if (!answer.text.empty()) ui::printed(answer.text);
  }
  static size_t seen = 0;
  if (std::exchange(seen, whole.size()) != whole.size()) ImGui::SetScrollHereY(1);
  ImGui::EndChild();
}

}  // namespace
}  // namespace web::panels::console_panel

void web::panels::console(App& app) {
  using namespace console_panel;
  static State state;
  std::vector<std::string> machines;
  for (const sim::scenario::Node& node : app.session().scenario().topology.nodes) {
    machines.push_back(node.name);
  }
  if (machines.empty()) machines.emplace_back("local");
  // A door that opens is ready for typing, at the machine that is selected.
  const int frame = ImGui::GetFrameCount();
  if (std::exchange(state.seen_in, frame) != frame - 1 && !app.desk.more_open) {
    state.renews = ImGui::GetIO().MouseSource != ImGuiMouseSource_TouchScreen;
    if (app.selection.machine != 0) {
      const std::string name = app.session().names().node(app.selection.machine);
      state.machine = static_cast<size_t>(std::ranges::find(machines, name) - machines.begin());
    }
  }
  if (state.machine >= machines.size()) state.machine = 0;
  draw_answers(app);
  const float room = ui::visible() ? ImGui::GetContentRegionAvail().x : 300;
  constexpr float kMachine = 96;
  ui::choice("console.machine", "Machine", machines, state.machine, kMachine);
  if (ui::visible()) ImGui::SameLine(0, 6);
  constexpr float kRun = 54;
  const auto key = ui::prompt_field("console.line", "Command", state.line,
                                    std::max(room - kMachine - kRun - 12, 40.0F),
                                    std::exchange(state.renews, false));
  if (ui::visible()) ImGui::SameLine(0, 6);
  const bool is_pressed =
      ui::button("console.run", {.label = "Run", .shortcut = "Enter", .width = kRun});
  const std::vector<std::string> offers = completions(app.session(), state.line);
  if (key == "ArrowUp" || key == "ArrowDown") browse(app, state, key == "ArrowUp" ? 1 : -1);
  if (key == "Tab") state.write(completed(state.line, offers));
  if (key == "Enter" || is_pressed) {
    app.later([node = machines[state.machine], line = std::exchange(state.line, {})](App& a) {
      a.console.enter(node, line);
    });
    state.back = 0;
    state.renews = !ui::text_host().edit;  // the platform's editor stays by itself
  }
  draw_offers(state, offers);
}
