// web/panels/console.cpp: a console on each machine: kubectl, docker, a shell and every other
// program, and what can be done to machines and links.
//
// What is typed is an input of the run: in the past it begins a new branch. The arrows up and down
// go through what was typed before; the arrow to the right takes what is offered.

#include <algorithm>

#include "sim/net/inputs.h"
#include "sim/programs/program.h"
#include "sim/scenario/session.h"
#include "web/panels/panels.h"

namespace web::panels::console_panel {
namespace {

constexpr std::string_view kKubectl[] = {
    "get",    "describe", "logs",  "apply", "delete", "scale",  "rollout", "exec",
    "cordon", "uncordon", "drain", "taint", "label",  "events", "top",     "explain"};
constexpr std::string_view kDocker[] = {"ps",   "images",  "run",   "logs",
                                        "stop", "inspect", "stats", "history"};
constexpr size_t kOffered = 5;

struct State {
  std::string line;
  size_t machine = 0;
  size_t back = 0;  // how many answers ago the line was typed; 0: it is new
  bool renews = false;
};

/// What can be done to machines and links; gateways have inputs of their own.
std::vector<std::string_view> typed_inputs() {
  std::vector<std::string_view> out;
  for (const sim::net::InputVerb& verb : sim::net::input_verbs()) {
    if (!verb.help.empty() && verb.name != "run") out.push_back(verb.name);
  }
  return out;
}

void offer(std::vector<std::string>& all, std::string_view begun, std::string_view word) {
  if (word.size() > begun.size() && word.starts_with(begun)) all.emplace_back(word);
}

/// What may stand where the last word of the line is.
std::vector<std::string> offers_for(const App& app, std::string_view line) {
  std::vector<std::string> all;
  const size_t space = line.rfind(' ');
  const std::string_view begun = space == std::string_view::npos ? line : line.substr(space + 1);
  const std::string_view program = line.substr(0, line.find(' '));
  const auto add = [&](const auto& words) {
    for (const std::string_view word : words) offer(all, begun, word);
  };
  if (space == std::string_view::npos) {
    if (line.empty()) return all;
    for (const std::string_view word : {"kubectl", "docker", "sh"}) {
      if (sim::programs::find_command(word) != nullptr) offer(all, begun, word);
    }
    add(typed_inputs());
    return all;
  }
  const bool is_second = line.find(' ') == space;
  if (program == "kubectl" && is_second) add(kKubectl);
  if (program == "docker" && is_second) add(kDocker);
  if (program == "kubectl" && !is_second && app.session().has_cluster()) {
    for (const auto& [prefix, kind] : app.session().cluster().kinds()) {
      std::string plural(prefix.substr(0, prefix.size() - 1));
      plural.erase(0, plural.rfind('/') + 1);
      offer(all, begun, plural);
    }
    for (const auto& [key, pod] : app.session().cluster().pods()) {
      if (pod.space == "default") offer(all, begun, pod.name);
    }
  }
  for (const sim::scenario::Node& node : app.session().scenario().topology.nodes) {
    offer(all, begun, node.name);
  }
  if (all.size() > kOffered) all.resize(kOffered);
  return all;
}

void complete(State& state, const std::string& word) {
  const size_t space = state.line.rfind(' ');
  state.line.erase(space == std::string::npos ? 0 : space + 1);
  state.line += word + ' ';
  state.renews = true;
}

void run(App& app, const std::string& node, const std::string& line) {
  const std::string_view program = std::string_view(line).substr(0, line.find(' '));
  std::string expected;
  if (sim::programs::find_command(program) != nullptr) return app.console.ask(node, line);
  Answer answer{.node = node, .command = line, .is_complete = true};
  if (sim::scenario::understands_input(line, expected)) {
    app.player.intervene(line);
  } else {
    answer.has_failed = true;
    answer.text = std::string(program) +
                  ui::tr(": not found. There are kubectl, docker and sh; and to break something");
    char separator = ':';
    for (const std::string_view input : typed_inputs()) {
      answer.text += std::exchange(separator, ',');
      answer.text += ' ';
      answer.text += input;
    }
  }
  app.console.keep_answer(std::move(answer));
}

void browse(const App& app, State& state, int by) {
  const auto& answers = app.console.answers();
  const auto back = static_cast<size_t>(std::max(static_cast<int>(state.back) + by, 0));
  if (back > answers.size()) return;
  state.back = back;
  state.line = back == 0 ? std::string() : answers[answers.size() - back].command;
  state.renews = true;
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
  ImGui::BeginChild("console.lines", {0, ImGui::GetContentRegionAvail().y - 74},
                    ImGuiChildFlags_None, ImGuiWindowFlags_HorizontalScrollbar);
  if (app.console.answers().empty()) {
    ui::note("console.none", "Type a command for this machine, such as: kubectl get pods -o wide");
  }
  for (const Answer& answer : app.console.answers()) {
    ui::paragraph(answer.node + "$ " + answer.command, ui::kSmallMono, colors.accent);
    const ui::Letters letters(ui::kSmallMono, answer.has_failed ? colors.failed : colors.text);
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
  if (state.machine >= machines.size()) state.machine = 0;
  draw_answers(app);
  const float room = ui::visible() ? ImGui::GetContentRegionAvail().x : 300;
  constexpr float kMachine = 96;
  ui::choice("console.machine", "Machine", machines, state.machine, kMachine);
  if (ui::visible()) ImGui::SameLine(0, 6);
  constexpr float kRun = 54;
  ui::search_field("console.line", "Command", state.line, room - kMachine - kRun - 12,
                   std::exchange(state.renews, false));
  const std::vector<std::string> offers = offers_for(app, state.line);
  const auto key = ui::mirror().take("console.line", "key");
  const bool has_keys = ui::visible() && ImGui::IsItemFocused();
  if (ui::visible()) ImGui::SameLine(0, 6);
  const bool is_pressed =
      ui::button("console.run", {.label = "Run", .shortcut = "Enter", .width = kRun});
  if (key == "ArrowUp" || (has_keys && ImGui::IsKeyPressed(ImGuiKey_UpArrow))) {
    browse(app, state, 1);
  } else if (key == "ArrowDown" || (has_keys && ImGui::IsKeyPressed(ImGuiKey_DownArrow))) {
    browse(app, state, -1);
  } else if (key == "Complete" && !offers.empty()) {
    complete(state, offers.front());
  } else if (is_pressed || key == "Enter" || (has_keys && ImGui::IsKeyPressed(ImGuiKey_Enter))) {
    if (!state.line.empty()) {
      app.later(
          [node = machines[state.machine], line = state.line](App& a) { run(a, node, line); });
    }
    state.line.clear();
    state.back = 0;
    state.renews = true;
  }
  for (size_t i = 0; i < offers.size(); ++i) {
    if (ui::visible() && i > 0) ImGui::SameLine(0, 4);
    if (ui::button("console.offer." + std::to_string(i),
                   {.label = offers[i], .quiet = true, .height = 24})) {
      complete(state, offers[i]);
    }
  }
}
