#include "web/shell/palette.h"

#include <algorithm>
#include <cmath>

#include "web/app/find.h"
#include "web/panels/panels.h"
#include "web/shell/catalogue.h"
#include "web/shell/commands.h"

namespace web::shell {
namespace palette {
namespace {

constexpr float kRow = 34.0F;
constexpr float kWidth = 600.0F;

/// What else people call a command or a panel.
constexpr std::pair<std::string_view, const char*> kOtherWords[] = {
    {"show.console", "kubectl docker shell terminal"},
    {"show.setup", "knobs seed policy settings"},
    {"show.objects", "pods deployments yaml"},
    {"show.connections", "packets bytes tcp"},
    {"show.events", "find search trace"},
    {"show.editor", "yaml"},
    {"show.source", "code"},
    {"show.output", "logs"},
    {"show.stops", "breakpoints"},
    {"show.branches", "undo"},
    {"theme", "settings colours"},
    {"language", "settings chinese"},
    {"large", "settings zoom font size"},
    {"embed", "iframe share"},
    {"tour", "help"},
    {"home", "gallery"},
};

struct Entry {
  std::string id;
  std::string label;
  std::string hint;
  ui::Icon icon = ui::Icon::kNone;
  Change run;
};

/// Those with the words in their names come before those that are about them.
std::vector<Entry> matching(const App& app, const std::string& words) {
  const Query query(words);
  std::vector<Entry> named;
  std::vector<Entry> about;
  const auto offer = [&](Entry entry, std::string_view more) {
    std::string name = entry.id + " " + entry.label;
    entry.label = ui::tr(entry.label);
    name += " " + entry.label + " ";
    for (const auto& [id, others] : kOtherWords) name += id == entry.id ? others : "";
    if (query.empty() || query.matches(name)) {
      named.push_back(std::move(entry));
    } else if (query.matches(name.append(more))) {
      about.push_back(std::move(entry));
    }
  };
  const bool has_run = !app.desk.gallery_open;
  for (const Command& command : commands()) {
    if (std::string_view(command.id) == "palette" || !command.enabled(app)) continue;
    if (has_run || command.is_global)
      offer({command.id, command.label, command.shortcut, command.icon, command.run}, {});
  }
  for (const panels::Panel& panel : panels::all()) {
    if (!has_run || !panels::is_shown(panel, app.session())) continue;
    if (panel.draw == nullptr && !app.desk.more_open) continue;
    offer({std::string("show.") + panel.id, std::string("Show: ") + panel.title, "",
           ui::Icon::kList, [id = panel.id](App& a) { a.desk.show(id); }},
          "panel");
  }
  for (const Offer& each : offers()) {
    offer({"open." + each.name, "Open: " + each.title, each.name, ui::Icon::kGrid,
           [&each](App& a) { a.open_scenario(each.name); }},
          each.words);
  }
  if (has_run && !query.empty()) {
    named.push_back({"find", ui::tr("Find in this run: " + words), "", ui::Icon::kSearch,
                     [words](App& a) { find_words(a, words); }});
  }
  for (Entry& entry : about) named.push_back(std::move(entry));
  return named;
}

bool entry_row(const Entry& entry, bool selected) {
  const std::string id = "command." + entry.id;
  ui::mirror().add({.id = id,
                    .role = ui::Role::kButton,
                    .label = entry.label,
                    .shortcut = entry.hint,
                    .on = selected});
  const float width = ImGui::GetContentRegionAvail().x;
  const ui::Spot row = ui::spot(id, {width, kRow}, {.hover = 0.5F});
  if (selected) canvas().AddRectFilled(row.at, row.to, colors.hover, 6);
  const float middle = row.at.y + kRow * 0.5F;
  ui::draw_icon(entry.icon, {row.at.x + 20, middle}, 13, colors.muted);
  ui::draw_text({row.at.x + 40, std::floor(middle - 8)}, entry.label, {ui::Face::kBody, 16},
                colors.text, width - 44);
  if (!entry.hint.empty() && width > kWidth * 0.8F) {
    const ImVec2 size = ui::text_size(entry.hint, ui::kSmallMono);
    const float cap = std::max(size.x + 14, 24.0F);
    const ui::Rect key(row.to.x - 8 - cap, middle - 11, row.to.x - 8, middle + 11);
    canvas().AddRectFilled(key.Min, key.Max, colors.raised, 5);
    canvas().AddRect(key.Min, key.Max, colors.pressed, 5, 1);
    ui::draw_text(
        {std::floor(key.GetCenter().x - size.x * 0.5F), std::floor(middle - size.y * 0.5F)},
        entry.hint, ui::kSmallMono, colors.text);
  }
  return ui::mirror().take_click(id) || row.is_clicked;
}

/// What the arrows, Enter and Escape ask for; the platform's text editor sends them as actions.
struct Keys {
  int move = 0;
  bool accept = false;
  bool dismiss = false;
};

Keys read_keys() {
  Keys keys;
  if (ImGui::IsKeyPressed(ImGuiKey_DownArrow)) ++keys.move;
  if (ImGui::IsKeyPressed(ImGuiKey_UpArrow)) --keys.move;
  keys.accept = ImGui::IsKeyPressed(ImGuiKey_Enter) || ImGui::IsKeyPressed(ImGuiKey_KeypadEnter);
  keys.dismiss = ImGui::IsKeyPressed(ImGuiKey_Escape);
  if (const auto key = ui::mirror().take("palette.query", "key")) {
    if (*key == "ArrowDown") ++keys.move;
    if (*key == "ArrowUp") --keys.move;
    keys.accept = keys.accept || *key == "Enter";
    keys.dismiss = keys.dismiss || *key == "Escape";
  }
  return keys;
}

void draw_scrim(bool is_dark) {
  ImGui::SetNextWindowPos({0, 0});
  ImGui::SetNextWindowSize(ImGui::GetMainViewport()->Size);
  const ui::Overlay window("##scrim",
                           {.rounding = 0, .ground = IM_COL32(0, 0, 0, is_dark ? 120 : 70)});
  ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
}

}  // namespace
}  // namespace palette

void Palette::draw(App& app) {
  const bool is_new = std::exchange(is_new_, false);
  palette::draw_scrim(app.settings.is_dark());
  const ImVec2 screen = ImGui::GetMainViewport()->Size;
  const ImVec2 size =
      ImFloor(ImMin(ImVec2(palette::kWidth, 460), ImVec2(screen.x - 24, screen.y * 0.8F)));
  ImGui::SetNextWindowPos({(screen.x - size.x) / 2, screen.y * 0.1F});
  ImGui::SetNextWindowSize(size);
  const ui::Overlay window("##palette", {.padding = {10, 10}, .border = 1});
  ImGui::BringWindowToDisplayFront(ImGui::GetCurrentWindow());
  const ui::Region region("palette.box", "Find or do anything");
  const ui::Letters letters({ui::Face::kBody, 16}, colors.text);
  const palette::Keys keys = palette::read_keys();
  bool closes = keys.dismiss || (ui::is_clicked_beside() && !is_new);
  const bool is_typed = ui::search_field("palette.query", "Find or do anything", query_,
                                         ImGui::GetContentRegionAvail().x, is_new);
  const std::vector<palette::Entry> entries = palette::matching(app, query_);
  const int count = std::max(static_cast<int>(entries.size()), 1);
  selected_ =
      is_typed ? 0 : static_cast<size_t>((static_cast<int>(selected_) + keys.move + count) % count);
  ImGui::BeginChild("entries");
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2(0, 2));
  for (size_t i = 0; i < entries.size(); ++i) {
    const bool is_selected = i == selected_;
    if (palette::entry_row(entries[i], is_selected) || (keys.accept && is_selected)) {
      app.later(entries[i].run);
      closes = true;
    }
    if (is_selected && (keys.move != 0 || is_typed || is_new)) ImGui::ScrollToItem();
  }
  if (entries.empty()) ui::note("palette.none", "Nothing has these words.");
  ImGui::PopStyleVar();
  ImGui::EndChild();
  if (!closes) return;
  app.desk.palette_open = false;
  ui::stop_editing();
  // ImGui would give the focus to the panel that had it last, and bring that one before others.
  ImGui::FocusWindow(nullptr);
}

}  // namespace web::shell
