// The selected object's YAML, with what can be done to it.

#include <algorithm>

#include "web/looks/object_menu.h"
#include "web/panels/panels.h"
#include "web/ui/code.h"

namespace web::panels::object_detail_panel {
namespace {

constexpr float kAnswerMost = 110;

/// The object's text, read anew when the world is another one.
struct Reading {
  uint64_t hash = 0;
  std::string key;
  std::string yaml;
};

const Reading& read(App& app) {
  static Reading reading;
  const std::string& key = app.selection.object;
  const uint64_t hash = app.session().hash();
  if (reading.hash == hash && reading.key == key) return reading;
  const engine::World& world = app.session().world();
  reading = {hash, key, app.object_reader.yaml(world, key)};
  return reading;
}

/// Buttons in a row that breaks where it has to.
class Buttons {
 public:
  bool add(std::string_view id, const char* label, const char* tooltip, bool primary = false) {
    if (ui::visible() && !first_) {
      ImGui::SameLine(0, 6);
      const float width = ImGui::CalcTextSize(label).x + 24;
      if (ImGui::GetContentRegionAvail().x < width) ImGui::NewLine();
    }
    first_ = false;
    return ui::button(id, {.label = label, .tooltip = tooltip, .primary = primary, .height = 27});
  }

 private:
  bool first_ = true;
};

void draw_buttons(App& app, const Reading& reading) {
  Buttons buttons;
  if (buttons.add("object.edit", "Edit", "Change its manifest, and apply that")) {
    app.later([key = reading.key](App& a) {
      a.desk.objects.draft = a.object_reader.manifest(a.session().world(), key);
      a.desk.objects.is_editing = true;
      a.desk.objects.is_applying = false;
    });
  }
  for (const ObjectCommand& command : object_commands(app.session(), reading.key)) {
    const std::string hint = "kubectl " + command.arguments;
    app.later_if(buttons.add(std::string("object.") + command.id, command.label, hint.c_str()),
                 [arguments = command.arguments](App& a) { a.console.ask_kubectl(arguments); });
  }
}

void draw_answer(App& app) {
  if (app.console.answers().empty()) return;
  const Answer& answer = app.console.answers().back();
  // One about something else would only take the room.
  const std::string name = app.selection.object.substr(app.selection.object.rfind('/') + 1);
  const bool is_about_it = answer.text.find("/" + name + " ") != std::string::npos ||
                           answer.command.find(name) != std::string::npos;
  if (!is_about_it && !app.desk.objects.is_applying) return;
  const std::string words = !answer.text.empty() ? answer.text
                            : answer.is_complete ? "(no output)"
                                                 : "\xE2\x80\xA6";
  ui::mirror().add({.id = "object.answer",
                    .role = ui::Role::kLog,
                    .label = "Answer to the last command",
                    .value = "$ " + answer.command + "\n" + words});
  if (!ui::visible()) return;
  const ImU32 edge = answer.has_failed    ? colors.failed
                     : answer.is_complete ? colors.good
                                          : colors.muted;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float width = ImGui::GetContentRegionAvail().x;
  constexpr float kPadding = 9;
  const ui::Letters letters(ui::kSmallMono, colors.text);
  const float inner = width - 2 * kPadding - 4;
  const std::string command = "$ " + answer.command;
  const float first = ui::paragraph_height(inner, command);
  const float height =
      std::min(kAnswerMost, first + ui::paragraph_height(inner, words) + 2 * kPadding);
  const ImVec2 to = at + ImVec2(width, height);
  canvas().AddRectFilled(at, to, colors.raised, 6);
  canvas().AddRectFilled(at, {at.x + 3, to.y}, edge, 2);
  canvas().PushClipRect(at, to, true);
  ui::draw_paragraph({at.x + kPadding + 4, at.y + kPadding}, inner, command, colors.muted);
  ui::draw_paragraph({at.x + kPadding + 4, at.y + kPadding + first}, inner, words,
                     answer.has_failed ? colors.failed : colors.text);
  canvas().PopClipRect();
  ImGui::Dummy({width, height});
}

void draw_yaml(const Reading& reading) {
  ui::mirror().add(
      {.id = "object.yaml", .role = ui::Role::kCode, .label = "YAML", .value = reading.yaml});
  if (!ui::visible()) return;
  ImGui::BeginChild("object.yaml", {0, 0}, ImGuiChildFlags_None,
                    ImGuiWindowFlags_HorizontalScrollbar);
  ui::code_lines(reading.yaml);
  ImGui::EndChild();
}

void draw_editor(App& app) {
  ObjectsView& view = app.desk.objects;
  Buttons buttons;
  const bool is_clicked =
      buttons.add("object.apply", "Apply", "kubectl apply -f - (Ctrl+Enter)", true);
  bool closes = buttons.add("object.cancel", "Cancel", "Forget what was changed");
  const bool has_answer = view.is_applying && !app.console.answers().empty();
  ImVec2 room = ui::visible() ? ImGui::GetContentRegionAvail() : ImVec2(300, 200);
  room.y = std::max(room.y - (has_answer ? kAnswerMost + 8 : 0), 80.0F);
  // An answer is about the text as it was.
  if (ui::code_area("object.draft", "Manifest", view.draft, room, {})) view.is_applying = false;
  if (has_answer) {
    draw_answer(app);
    const Answer& answer = app.console.answers().back();
    closes = closes || (answer.is_complete && !answer.has_failed);
  }
  app.later_if(closes,
               [](App& a) { a.desk.objects.is_editing = a.desk.objects.is_applying = false; });
  if (is_clicked || ui::mirror().take("object.draft", "key") == "Run" ||
      (ui::visible() && ImGui::IsKeyChordPressed(ImGuiMod_Ctrl | ImGuiKey_Enter))) {
    ui::stop_editing();
    app.later([](App& a) {
      a.desk.objects.is_applying = !a.session().at_end();
      a.console.ask_kubectl("apply -f -", a.desk.objects.draft);
    });
  }
}

}  // namespace
}  // namespace web::panels::object_detail_panel

void web::panels::object_detail(App& app) {
  using namespace object_detail_panel;
  const Reading& reading = read(app);
  const ObjectName name = object_name(app.session(), reading.key);
  const ui::Region region("object", "Selected object");
  app.later_if(ui::button("object.back", {.label = "Back to the list", .height = 22}),
               [](App& a) { a.select({}); });
  if (ui::visible()) ImGui::SameLine(0, 10);
  ui::title("object.name", name.name.empty() ? reading.key : name.text(), 16);
  if (app.desk.objects.is_editing) return draw_editor(app);
  if (reading.yaml.empty()) {
    ui::note("object.gone", "There is no such object now. Go back in time, or select another one.");
    draw_answer(app);
    return;
  }
  draw_buttons(app, reading);
  draw_answer(app);
  draw_yaml(reading);
}
