// web/panels/branches.cpp: the futures that interventions made, and the way from one to another;
// and the interventions of this one, which can be moved, edited and taken away.

#include <algorithm>
#include <cmath>

#include "sim/scenario/units.h"
#include "web/panels/panels.h"

namespace web::panels {
namespace branches_panel {
namespace {

constexpr float kRow = 46.0F;

std::string first_line(const std::string& text) {
  return text.substr(0, text.find('\n'));
}

void branch_row(App& app, const engine::Timeline::BranchInfo& branch) {
  const bool active = branch.id == app.session().timeline().active_branch();
  const std::string id = "branch." + std::to_string(branch.id);
  const std::string title = branch_title(app.session(), branch);
  const std::string where = branch.parent == branch.id
                                ? "known to step " + grouped(branch.known_end)
                                : "forked at step " + grouped(branch.forked_at) + ", known to " +
                                      grouped(branch.known_end);
  bool clicked = ui::mirrored_button(id, title + ", " + where, active);
  if (ui::visible()) {
    const float width = ImGui::GetContentRegionAvail().x;
    const ui::Spot row = ui::spot(id, {width, kRow}, {.chosen = active ? 0.11F : 0, .hover = 0.5F});
    ui::draw_icon(ui::Icon::kBranch, row.at + ImVec2(16, kRow * 0.5F), 14,
                  active ? colors.accent : colors.muted);
    ui::draw_text(row.at + ImVec2(34, 6), title, ui::kPlain, colors.text, width - 40);
    ui::draw_text(row.at + ImVec2(34, 25), where, ui::kSmall, colors.muted, width - 40);
    clicked = clicked || row.is_clicked;
  }
  if (clicked && !active) app.later([to = branch.id](App& a) { a.player.switch_branch(to); });
}

/// Tells history anew with input `index` replaced, or without it.
void replace_input(App& app, size_t index, std::optional<engine::Input> by) {
  std::vector<engine::Input> inputs = app.session().timeline().all_inputs();
  if (index >= inputs.size()) return;
  const std::string cause = by ? first_line(by->text) + " at " + clock_text(by->at)
                               : "Without: " + first_line(inputs[index].text);
  inputs.erase(inputs.begin() + static_cast<std::ptrdiff_t>(index));
  if (by) inputs.push_back(std::move(*by));
  app.player.change_inputs(std::move(inputs), cause);
}

void change_time(App& app, size_t index, const std::string& words) {
  const auto at = sim::scenario::parse_duration(words);
  if (!at || at.value() < 0) {
    return app.notices.say("A time is a number with its unit, such as 1.5s.", true);
  }
  engine::Input input = app.session().timeline().all_inputs()[index];
  input.at = engine::Instant{at.value()};
  input.step = 0;
  replace_input(app, index, std::move(input));
}

/// What follows the first line, such as a manifest, stays.
void change_words(App& app, size_t index, const std::string& words) {
  engine::Input input = app.session().timeline().all_inputs()[index];
  input.text.replace(0, first_line(input.text).size(), words);
  std::string expected;
  if (!sim::scenario::understands_input(input.text, expected)) {
    return app.notices.say("\"" + words + "\" is not understood; expected " + expected, true);
  }
  replace_input(app, index, std::move(input));
}

void input_row(App& app, const engine::Input& input, size_t index) {
  const std::string id = "input." + std::to_string(index);
  const ui::Region item(id, "", ui::Role::kItem);
  constexpr float kTime = 74.0F;
  constexpr float kRemove = 28.0F;
  std::string time = clock_text(input.at);
  if (ui::text_field(id + ".at", "When", time, kTime)) {
    app.later([=](App& a) { change_time(a, index, time); });
  }
  if (ui::visible()) ImGui::SameLine(0, 4);
  const float room = ui::visible() ? ImGui::GetContentRegionAvail().x : 200.0F;
  std::string words = first_line(input.text);
  if (ui::text_field(id + ".what", "What is done", words, std::max(room - kRemove - 4, 60.0F))) {
    app.later([=](App& a) { change_words(a, index, words); });
  }
  if (ui::visible()) ImGui::SameLine(0, 4);
  app.later_if(
      ui::icon_button(id + ".remove", ui::Icon::kClose, "Undo this", {kRemove, ui::kControlHeight},
                      "The run as it would be without this"),
      [index](App& a) { replace_input(a, index, {}); });
}

}  // namespace
}  // namespace branches_panel

std::string branch_title(const Session& session, const engine::Timeline::BranchInfo& branch) {
  using namespace branches_panel;
  if (branch.parent == branch.id) return "The run as it began";
  std::string cause = branch.cause;
  for (const std::string_view verb : {std::string_view("run-next "), std::string_view("kill ")}) {
    if (!cause.starts_with(verb)) continue;
    if (const auto id = whole_number(std::string_view(cause).substr(verb.size()))) {
      const auto number = static_cast<uint32_t>(*id);
      return verb == "kill " ? "Killed " + session.names().process(number)
                             : "Ran " + session.names().task(number) + " next";
    }
  }
  return first_line(cause);
}

void branches(App& app) {
  using namespace branches_panel;
  const auto all = app.session().timeline().branches();
  const std::vector<engine::Input> inputs = app.session().timeline().all_inputs();
  if (all.size() < 2 && inputs.empty()) {
    return ui::empty_panel(
        "branches.none",
        "One history so far. Choose who runs next, or kill a process, and a new branch "
        "begins; the old future is kept here.");
  }
  if (all.size() > 1) {
    for (const engine::Timeline::BranchInfo& branch : all) branch_row(app, branch);
    app.later_if(ui::button("branches.compare", {.label = "Compare"}),
                 [](App& a) { a.desk.show("compare"); });
  }
  if (inputs.empty()) return;
  ui::heading("inputs.title", "What was done by hand");
  for (size_t i = 0; i < inputs.size(); ++i) input_row(app, inputs[i], i);
}

}  // namespace web::panels
