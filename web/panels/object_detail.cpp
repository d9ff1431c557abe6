// The selected object's YAML, with what can be done to it.

#include <algorithm>

#include "web/panels/panels.h"
#include "web/ui/code.h"

namespace web::panels::object_detail_panel {
namespace {

/// The object's text, read anew when the world is another one.
struct Reading {
  uint64_t hash = 0;
  std::string key;
  std::string yaml;
  std::optional<int64_t> replicas;
};

const Reading& read(App& app) {
  static Reading reading;
  const std::string& key = app.selection.object;
  const uint64_t hash = app.session().hash();
  if (reading.hash == hash && reading.key == key) return reading;
  const engine::World& world = app.session().world();
  reading = {hash, key, app.object_reader.yaml(world, key),
             sim::k8s::view::replicas_of(world, key)};
  return reading;
}

/// Buttons in a row that breaks where it has to.
class Buttons {
 public:
  explicit Buttons(App& app) : app_(app) {}

  bool add(const char* id, const char* label, const char* tooltip, bool primary = false) {
    if (ui::visible() && !first_) {
      ImGui::SameLine(0, 6);
      const float width = ImGui::CalcTextSize(label).x + 24;
      if (ImGui::GetContentRegionAvail().x < width) ImGui::NewLine();
    }
    first_ = false;
    return ui::button(id, {.label = label, .tooltip = tooltip, .primary = primary, .height = 27});
  }
  void kubectl(const char* id, const char* label, const std::string& arguments) {
    const std::string hint = "kubectl " + arguments;
    if (!add(id, label, hint.c_str())) return;
    app_.later([arguments](App& a) { a.console.ask_kubectl(arguments); });
  }

 private:
  App& app_;
  bool first_ = true;
};

void draw_buttons(App& app, const Reading& reading, const ObjectName& name) {
  Buttons buttons(app);
  if (buttons.add("object.edit", "Edit", "Change its manifest, and apply that")) {
    app.later([key = reading.key](App& a) {
      a.desk.objects.draft = a.object_reader.manifest(a.session().world(), key);
      a.desk.objects.is_editing = true;
      a.desk.objects.is_applying = false;
    });
  }
  const std::string what = name.argument() + name.space_flag();
  if (name.plural == "nodes") {
    const auto& nodes = app.session().cluster().nodes();
    const auto node = nodes.find(name.name);
    if (node != nodes.end() && node->second.is_cordoned) {
      buttons.kubectl("object.uncordon", "Uncordon", "uncordon " + name.name);
    } else {
      buttons.kubectl("object.cordon", "Cordon", "cordon " + name.name);
    }
    buttons.kubectl("object.drain", "Drain",
                    "drain " + name.name + " --ignore-daemonsets --delete-emptydir-data --force");
  }
  const bool scales = name.group == "apps" && name.plural != "daemonsets";
  if (scales && reading.replicas) {
    const auto to = [&](int64_t count) {
      return "scale " + what + " --replicas=" + std::to_string(count);
    };
    const int64_t now = *reading.replicas;
    if (now > 0) buttons.kubectl("object.fewer", "One less", to(now - 1));
    buttons.kubectl("object.more", "One more", to(now + 1));
  }
  if (name.group == "apps" && name.plural != "replicasets" &&
      name.plural != "controllerrevisions") {
    buttons.kubectl("object.restart", "Restart", "rollout restart " + what);
  }
  buttons.kubectl("object.delete", "Delete", "delete " + what + " --wait=false");
}

void draw_answer(App& app) {
  if (app.console.answers().empty()) return;
  const Answer& answer = app.console.answers().back();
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
  constexpr float kHeightMost = 130;
  const ui::Letters letters(ui::kSmallMono, colors.text);
  const float inner = width - 2 * kPadding - 4;
  const std::string command = "$ " + answer.command;
  const float first = ui::paragraph_height(inner, command);
  const float height =
      std::min(kHeightMost, first + ui::paragraph_height(inner, words) + 2 * kPadding);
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
  Buttons buttons(app);
  if (buttons.add("object.apply", "Apply", "kubectl apply -f -", true)) {
    app.later([](App& a) {
      a.desk.objects.is_applying = true;
      a.console.ask_kubectl("apply -f -", a.desk.objects.draft);
    });
  }
  if (buttons.add("object.cancel", "Cancel", "Forget what was changed")) {
    app.later([](App& a) { a.desk.objects.is_editing = a.desk.objects.is_applying = false; });
  }
  if (app.desk.objects.is_applying && !app.console.answers().empty()) {
    // What was refused can be mended.
    draw_answer(app);
    const Answer& answer = app.console.answers().back();
    if (answer.is_complete && !answer.has_failed) {
      app.later([](App& a) { a.desk.objects.is_editing = a.desk.objects.is_applying = false; });
    }
  }
  const ImVec2 room = ui::visible() ? ImGui::GetContentRegionAvail() : ImVec2(300, 200);
  std::string draft = app.desk.objects.draft;
  if (ui::code_area("object.draft", "Manifest", draft, {room.x, std::max(room.y, 80.0F)}, {})) {
    app.desk.objects.draft = draft;
  }
}

}  // namespace
}  // namespace web::panels::object_detail_panel

void web::panels::object_detail(App& app) {
  using namespace object_detail_panel;
  const Reading& reading = read(app);
  // Another kind may be listed by now.
  const auto& kinds = app.session().cluster().kinds();
  const auto behind = kinds.upper_bound(reading.key);
  const std::string prefix = behind == kinds.begin() ? std::string() : std::prev(behind)->first;
  const ObjectName name = parse_key(reading.key, prefix);
  const ui::Region region("object", "Selected object");
  if (ui::visible()) ImGui::Dummy({1, 2});
  ui::title("object.name", name.name.empty() ? reading.key : name.text());
  if (app.desk.objects.is_editing) return draw_editor(app);
  if (reading.yaml.empty()) {
    ui::note("object.gone", "There is no such object now. Go back in time, or select another one.");
    draw_answer(app);
    return;
  }
  draw_buttons(app, reading, name);
  draw_answer(app);
  draw_yaml(reading);
}
