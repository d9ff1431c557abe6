// web/panels/stops.cpp: what playing stops at, and the steps that are marked.

#include <algorithm>

#include "web/panels/panels.h"

namespace web::panels {
namespace {

constexpr float kRemove = 28.0F;

/// A row of words that can be clicked, with a button that takes it away.
struct RowActions {
  bool is_clicked = false;
  bool is_removed = false;
};

RowActions row(const std::string& id, const std::string& words, const std::string& tooltip,
               bool is_toggle, bool is_on) {
  RowActions actions;
  const float width =
      ui::visible() ? std::max(ImGui::GetContentRegionAvail().x - kRemove - 4, 60.0F) : 200.0F;
  const ui::Region item(id + ".item", "", ui::Role::kItem);
  actions.is_clicked =
      ui::button(id, {.label = words,
                      .icon = is_on && is_toggle ? ui::Icon::kCheck : ui::Icon::kNone,
                      .tooltip = tooltip,
                      .is_toggle = is_toggle,
                      .on = is_on,
                      .width = width,
                      .height = 27});
  if (ui::visible()) ImGui::SameLine(0, 4);
  actions.is_removed = ui::icon_button(id + ".remove", ui::Icon::kClose, "Remove", {kRemove, 27});
  return actions;
}

void new_stop(App& app) {
  static std::string words;
  constexpr float kAdd = 52.0F;
  const float width =
      ui::visible() ? std::max(ImGui::GetContentRegionAvail().x - kAdd - 6, 80.0F) : 200.0F;
  ui::search_field("stops.words", "Words, such as: parks mutex", words, width);
  const bool is_entered = ui::is_entered("stops.words");
  if (ui::visible()) ImGui::SameLine(0, 6);
  const bool is_added = ui::button("stops.add", {.label = "Add",
                                                 .tooltip = "Playing stops where this happens",
                                                 .enabled = !words.empty(),
                                                 .width = kAdd});
  if (!is_entered && !is_added) return;
  app.later([text = std::exchange(words, {})](App& a) { a.player.add_stop(text); });
}

}  // namespace

void stops(App& app) {
  ui::note("stops.about",
           "Playing stops when an event, a packet, a call, a printed line or an object of the "
           "cluster says all of "
           "these words. -word: must not be there.");
  new_stop(app);
  for (size_t i = 0; i < app.player.stops().size(); ++i) {
    const Stop& stop = app.player.stops()[i];
    const RowActions actions =
        row("stop." + std::to_string(i), stop.words,
            stop.is_on ? "Stops here. Click to pass by" : "Passed by. Click to stop here", true,
            stop.is_on);
    if (actions.is_clicked) app.later([i](App& a) { a.player.switch_stop(i); });
    if (actions.is_removed) app.later([i](App& a) { a.player.remove_stop(i); });
  }
  if (ui::visible()) ImGui::Dummy({0, 4});
  ui::heading("bookmarks.title", "Marked steps");
  app.later_if(ui::button("bookmark", {.label = "Mark this step", .shortcut = "B", .height = 27}),
               [](App& a) { a.player.switch_bookmark(); });
  for (const Bookmark& bookmark : app.player.bookmarks()) {
    const std::string words =
        "Step " + grouped(bookmark.step) + (bookmark.words.empty() ? "" : ": " + bookmark.words);
    const RowActions actions =
        row("bookmark." + std::to_string(bookmark.step), words, words + "\nClick to go there",
            false, bookmark.step == app.session().position());
    if (actions.is_clicked) app.later([to = bookmark.step](App& a) { a.player.seek(to); });
    if (actions.is_removed)
      app.later([at = bookmark.step](App& a) { a.player.remove_bookmark(at); });
  }
}

}  // namespace web::panels
