// web/panels/why.cpp: why something happened to the selected object: the change, who made it, what
// that one had seen before, and so on, back to somebody's command.
//
// Each link tells when it was; a click selects its object, a button goes to that moment.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/k8s/view/reasons.h"
#include "web/panels/panels.h"

namespace web::panels::why_panel {
namespace {

using sim::k8s::causes::Cause;
using sim::k8s::view::ChangeType;
using sim::k8s::view::ChangeView;

constexpr size_t kChangesMost = 30;
/// Of the whole cluster, while nothing is selected.
constexpr size_t kLatestMost = 12;

/// What is shown; read anew when the world or the question is another one.
struct Reading {
  uint64_t hash = 0;
  std::string key;
  int64_t revision = 0;
  std::vector<ChangeView> changes;
  std::vector<ChangeView> chain;
};

const Reading& read(App& app) {
  static Reading reading;
  const Selection& view = app.selection;
  const uint64_t hash = app.session().hash();
  if (reading.hash == hash && reading.key == view.object && reading.revision == view.revision) {
    return reading;
  }
  const engine::World& world = app.session().world();
  reading = {hash, view.object, view.revision, {}, {}};
  if (view.object.empty()) {
    reading.changes = sim::k8s::view::latest_changes(world, kLatestMost);
    return reading;
  }
  reading.changes = sim::k8s::view::changes_of(world, view.object, kChangesMost);
  if (view.revision != 0) reading.chain = sim::k8s::view::reasons_for(world, view.revision);
  // Back in time, or on another branch, it may not have happened, or to another object.
  const bool is_its_own = !reading.chain.empty() && reading.chain.front().key == view.object;
  if (!is_its_own) {
    const int64_t latest = reading.changes.empty() ? 0 : reading.changes.front().revision;
    reading.chain = sim::k8s::view::reasons_for(world, latest);
  }
  return reading;
}

std::string told(const std::vector<std::string>& words, const char* between) {
  std::vector<std::string> out;
  for (const std::string& each : words) out.push_back(ui::tr_report(each));
  return joined(out, between);
}

const char* type_word(ChangeType type) {
  switch (type) {
    case ChangeType::kCreated:
      return "was created";
    case ChangeType::kChanged:
      return "changed";
    case ChangeType::kDeleted:
      return "was removed";
    case ChangeType::kUnknown:
      break;
  }
  return "was written";
}

std::string what_words(const ChangeView& change) {
  if (change.kind.empty()) return change.name.empty() ? "An earlier change" : change.name;
  return change.kind + " " + change.name + " " + type_word(change.type);
}

/// Whether somebody wanted it, rather than a program that watches over the cluster.
bool is_wish(const ChangeView& change) {
  return change.command.starts_with("kubectl") || change.command.starts_with("kube-addons");
}

std::string who_words(const ChangeView& change) {
  if (change.is_unanswered) return "The answer is still on its way to who wrote it.";
  if (!change.has_writer) {
    return change.kind.empty() ? "So long ago that nobody remembers who made it."
                               : "By the API server itself, or so long ago that nobody remembers.";
  }
  const std::string where = " on " + change.machine;
  if (change.command.starts_with("kubectl")) return "By the command " + change.command + where;
  if (is_wish(change)) return "By kube-addons" + where + ": the scenario asks for it";
  const std::string words = "By " + change.client + where;
  if (change.queue.empty()) return words + ", which looks after it by itself";
  return words + ", from its queue \"" + change.queue + "\"";
}

/// To the millisecond.
std::string short_time(engine::Instant at) {
  constexpr int64_t kMillisecond = 1'000'000;
  return clock_text({at.ns / kMillisecond * kMillisecond});
}

/// How the writer came to know of what comes next in the chain.
const char* how_words(Cause::Kind how) {
  switch (how) {
    case Cause::Kind::kChange:
      return "because its watch told that";
    case Cause::Kind::kFound:
      return "because it found, when it began to watch, that";
    case Cause::Kind::kDelay:
      return "some time after it had seen that";
    case Cause::Kind::kNone:
      break;
  }
  return "";
}

void change_choice(App& app, const Reading& reading, float width) {
  std::vector<std::string> titles;
  size_t selected = SIZE_MAX;  // it may be older than what is listed
  for (const ChangeView& change : reading.changes) {
    if (!reading.chain.empty() && change.revision == reading.chain.front().revision)
      selected = titles.size();
    std::string title = change.has_writer ? short_time(change.at) + "  " : std::string();
    title += change.differences.empty() ? type_word(change.type) : told(change.differences, ", ");
    constexpr size_t kMost = 90;
    if (title.size() > kMost) title = title.substr(0, title.find(',', kMost / 2)).substr(0, kMost);
    // Two changes may read the same; the list tells its options apart by their words.
    title += fmt::format("  #{}", change.revision);
    titles.push_back(std::move(title));
  }
  if (!ui::choice("why.change", "Changes of this object, the latest first", titles, selected,
                  width)) {
    return;
  }
  app.later(
      [revision = reading.changes[selected].revision](App& a) { a.selection.revision = revision; });
}

void draw_how(const ChangeView& before) {
  if (!ui::visible()) return;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  canvas().AddLine({at.x + 12, at.y - 6}, {at.x + 12, at.y + 18}, colors.pressed, 2);
  canvas().AddTriangleFilled({at.x + 8, at.y + 15}, {at.x + 16, at.y + 15}, {at.x + 12, at.y + 21},
                             colors.pressed);
  ui::draw_text(at + ImVec2(26, 0), ui::tr(how_words(before.how)), ui::kSmall, colors.muted);
  ImGui::Dummy({1, 16});
}

/// One link of the chain.
void draw_change(App& app, const ChangeView& change, size_t place) {
  const std::string id = "why." + std::to_string(place);
  const std::string what = what_words(change);
  const std::string who = who_words(change);
  const std::string differences = told(change.differences, "\n");
  const ui::Region region(id + ".item", "", ui::Role::kItem);
  bool clicked = ui::mirrored_button(id, what, false, !change.key.empty());
  const std::string details = (differences.empty() ? "" : differences + "\n") + who;
  ui::tell(id + ".who", details);
  float width = 300;
  ImVec2 at;
  float height = 0;
  if (ui::visible()) {
    width = ImGui::GetContentRegionAvail().x;
    at = ImGui::GetCursorScreenPos();
    constexpr float kPadding = 10;
    const bool has_time = change.has_writer;
    const float inner = width - 2 * kPadding - (has_time ? 92 : 0);
    float y = at.y + kPadding - 2;
    ImDrawListSplitter layers;
    layers.Split(&canvas(), 2);
    layers.SetCurrentChannel(&canvas(), 1);
    const auto paragraph = [&](ui::Style style, const std::string& words, ImU32 color) {
      if (words.empty()) return;
      const ui::Letters letters(style, color);
      y += ui::draw_paragraph({at.x + kPadding, y}, inner, words, color);
    };
    paragraph({ui::Face::kStrong, ui::kTextSize - 0.5F}, ui::tr_report(what), colors.text);
    paragraph({ui::Face::kMono, ui::kSmallSize - 0.5F}, differences, colors.ready);
    paragraph(ui::kSmall, ui::tr_report(who), colors.muted);
    height = std::max(y - at.y + kPadding - 3, 48.0F);
    layers.SetCurrentChannel(&canvas(), 0);
    const ImVec2 to = at + ImVec2(width, height);
    const bool hovered = ImGui::IsMouseHoveringRect(at, to) && ImGui::IsWindowHovered();
    canvas().AddRectFilled(at, to, hovered && !change.key.empty() ? colors.hover : colors.raised,
                           7);
    if (is_wish(change)) canvas().AddRect(at, to, ui::faded(colors.accent, 0.7F), 7, 1.5F);
    layers.Merge(&canvas());
    ImGui::SetNextItemAllowOverlap();
    const ui::Spot card =
        ui::spot(id, {width, height}, {.rounding = 7, .enabled = !change.key.empty()});
    clicked = clicked || card.is_clicked;
  }
  if (clicked) {
    app.later([key = change.key, revision = change.revision](App& a) {
      a.select({.object = key});
      a.selection.revision = revision;
    });
  }
  if (!change.has_writer) return;
  const ImVec2 after = ImGui::GetCursorPos();
  if (ui::visible()) ImGui::SetCursorScreenPos({at.x + width - 94, at.y + 9});
  const std::string time = short_time(change.at);
  app.later_if(ui::button(id + ".go", {.label = time,
                                       .tooltip = "Go to this moment: " + clock_text(change.at) +
                                                  ", step " + grouped(change.step),
                                       .quiet = true,
                                       .width = 86,
                                       .height = 24}),
               [step = change.step](App& a) { a.player.seek(step); });
  if (!ui::visible()) return;
  // An item has to follow wherever the cursor was set.
  ImGui::SetCursorPos({after.x, after.y - ImGui::GetStyle().ItemSpacing.y});
  ImGui::Dummy({1, 0});
}

}  // namespace
}  // namespace web::panels::why_panel

void web::panels::why(App& app) {
  using namespace why_panel;
  const Reading& reading = read(app);
  if (app.selection.object.empty()) {
    ui::note("why.none",
             "What has changed in the cluster, the latest first. Select a change, a pod, a node or "
             "any object to see what led to it.");
    const ui::Region list("why.latest", "The latest changes", ui::Role::kList);
    for (size_t i = 0; i < reading.changes.size(); ++i) draw_change(app, reading.changes[i], i);
    return;
  }
  if (reading.chain.empty()) {
    return ui::empty_panel("why.unknown", "Nothing has changed this object lately.");
  }
  if (!reading.changes.empty()) {
    change_choice(app, reading, ui::visible() ? ImGui::GetContentRegionAvail().x : 300);
  }
  const ui::Region list("why.chain", "What led to it, the latest first", ui::Role::kList);
  for (size_t i = 0; i < reading.chain.size(); ++i) {
    if (i > 0) draw_how(reading.chain[i - 1]);
    draw_change(app, reading.chain[i], i);
  }
}
