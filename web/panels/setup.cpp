// web/panels/setup.cpp: what makes this run this run: policy and knobs. Changing one starts it
// afresh, beside the run before. From here, too, machines are broken.

#include <algorithm>
#include <cmath>

#include "web/looks/menus.h"
#include "web/panels/panels.h"

namespace web::panels {
namespace {

using sim::scenario::Knob;
using sim::scenario::KnobValue;

void restart_with(App& app, const std::string& name, const std::string& value) {
  app.later([name, value](App& a) {
    a.rerun([&](Link& link) {
      std::erase_if(link.knobs, [&](const auto& knob) { return knob.first == name; });
      link.knobs.emplace_back(name, value);
    });
  });
}

/// Writes a control's name and puts the cursor where the control belongs: in one column for all
/// rows, or below a name that is too long for that. Returns the control's width.
float begin_row(std::string_view name) {
  constexpr float kNarrowest = 80;
  if (!ui::visible()) return kNarrowest;
  const float left = ImGui::GetCursorStartPos().x;
  const float right = ImGui::GetContentRegionMax().x;
  const float column = left + std::floor((right - left) * 0.46F);
  const float top = ImGui::GetCursorPosY();
  const std::string words = ui::tr(name);
  ImGui::SetCursorPosY(top + 6);
  ImGui::TextUnformatted(words.c_str());
  if (left + ui::text_size(words).x > column - 4) return right - left;
  ImGui::SameLine();
  ImGui::SetCursorPos({column, top});
  return std::max(right - column, kNarrowest);
}

/// Below a control.
void explain(std::string_view words) {
  ui::paragraph(ui::tr(words), ui::kPlain, colors.muted);
}

void slide(App& app, const Knob& knob, int64_t value, float width) {
  const float top = ImGui::GetCursorPosY();
  double moved = static_cast<double>(value);
  constexpr float kNumber = 34.0F;
  if (ui::slider("knob." + knob.name,
                 {.label = knob.name + ": " + knob.about,
                  .min = static_cast<double>(*knob.min),
                  .max = static_cast<double>(*knob.max),
                  .width = width - kNumber},
                 moved)) {
    restart_with(app, knob.name, std::to_string(static_cast<int64_t>(moved)));
  }
  if (!ui::visible()) return;
  ImGui::SameLine(0, 6);
  ImGui::SetCursorPosY(top + 8);
  ImGui::TextUnformatted(std::to_string(value).c_str());
  ImGui::SetCursorPosY(top + ui::kControlHeight + ImGui::GetStyle().ItemSpacing.y);
}

void knob_row(App& app, const Knob& knob) {
  const float width = begin_row(knob.name);
  const std::string id = "knob." + knob.name;
  const std::string label = knob.name + ": " + knob.about;
  const int64_t* const number = std::get_if<int64_t>(&knob.value);
  constexpr int64_t kSliderRange = 64;
  std::string words = sim::scenario::knob_text(knob.value);
  if (!knob.one_of.empty()) {
    std::vector<std::string> options;
    size_t selected = 0;
    for (const KnobValue& option : knob.one_of) {
      if (option == knob.value) selected = options.size();
      options.push_back(sim::scenario::knob_text(option));
    }
    if (ui::choice(id, label, options, selected, width)) {
      restart_with(app, knob.name, options[selected]);
    }
  } else if (const bool* on = std::get_if<bool>(&knob.value)) {
    if (ui::button(id, {.label = knob.name + " = " + words,
                        .icon = *on ? ui::Icon::kCheck : ui::Icon::kClose,
                        .tooltip = knob.about,
                        .is_toggle = true,
                        .on = *on,
                        .width = width})) {
      restart_with(app, knob.name, *on ? "false" : "true");
    }
  } else if (number != nullptr && knob.min && knob.max && *knob.max - *knob.min <= kSliderRange) {
    slide(app, knob, *number, width);
  } else if (ui::text_field(id, label, words, width)) {
    restart_with(app, knob.name, words);
  }
  if (!knob.about.empty()) explain(knob.about);
}

void seed_field(App& app, float width) {
  std::string words = std::to_string(app.session().spec().seed);
  if (ui::text_field("seed", "Seed", words, width)) {
    app.later([words](App& a) {
      const auto seed = whole_number(words);
      if (!seed) return a.notices.say("A seed is a whole number, such as 7.", true);
      a.rerun([&](Link& link) { link.seed = *seed; });
    });
  }
}

/// By engine::Policy.
constexpr const char* kPolicyNames[] = {"fifo: in turn", "random: by the seed",
                                        "pct: by priorities", "go: as Go does"};
constexpr const char* kPolicyNotes[] = {
    "Ready goroutines run in the order they became ready.",
    "Any ready goroutine may run next; the seed decides.",
    "Each goroutine has a random priority; a few are lowered on the way.",
    "As one processor of Go's runtime: the one woken last runs next."};

void policy_row(App& app) {
  const float width = begin_row("Policy");
  const auto policies = engine::policies();
  std::vector<std::string> options;
  size_t selected = 0;
  for (const engine::Policy policy : policies) {
    if (policy == app.session().spec().policy) selected = options.size();
    options.emplace_back(kPolicyNames[static_cast<size_t>(policy)]);
  }
  if (ui::choice("policy.choice", "Scheduling policy", options, selected, width)) {
    app.later([policy = policies[selected]](App& a) {
      a.rerun([policy](Link& link) { link.policy = policy; });
    });
  }
  explain(kPolicyNotes[static_cast<size_t>(policies[selected])]);
}

/// Beside the last one, if there is room.
bool flowing_button(const std::string& id, const std::string& label, bool is_first) {
  if (!is_first && ui::visible()) {
    ImGui::SameLine(0, 6);
    if (ImGui::GetContentRegionAvail().x < ui::text_size(ui::tr(label)).x + 24) ImGui::NewLine();
  }
  return ui::button(id, {.label = label});
}

void machine_buttons(App& app) {
  constexpr size_t kMachinesShown = 12;
  if (app.session().scenario().topology.nodes.size() > kMachinesShown) return;
  ui::heading("setup.break", "Break or mend a machine");
  bool is_first = true;
  for (const sim::net::MachineView& machine : app.session().network().machines) {
    if (!flowing_button("setup.machine." + machine.name, machine.name,
                        std::exchange(is_first, false)))
      continue;
    app.desk.open_menu(machine_menu(app.session(), machine.id),
                       {ImGui::GetItemRectMin(), ImGui::GetItemRectMax()});
  }
}

}  // namespace

void setup(App& app) {
  bool is_first = true;
  for (const char* const id : {"seeds", "compare", "branches", "editor"}) {
    app.later_if(flowing_button(std::string("setup.") + id, named(id)->title,
                                std::exchange(is_first, false)),
                 [id](App& a) { a.desk.show(id); });
  }
  ImGui::Dummy({0, 2});
  for (const Knob& knob : app.session().scenario().knobs) knob_row(app, knob);
  policy_row(app);
  seed_field(app, begin_row("Seed") - 34);
  if (ui::visible())
    ImGui::SetCursorScreenPos({ImGui::GetItemRectMax().x + 4, ImGui::GetItemRectMin().y});
  app.later_if(ui::icon_button("next-seed", ui::Icon::kDice, "Try the next seed", {30, 30}),
               [](App& a) { a.rerun([](Link& link) { ++link.seed; }); });
  if (app.session().has_network()) machine_buttons(app);
}

}  // namespace web::panels
