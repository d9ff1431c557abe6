// web/panels/compare.cpp: what has happened in only one of two worlds, and the runs and branches
// that can be put beside the watched one.

#include "web/panels/panels.h"

namespace web::panels::compare_panel {
namespace {

constexpr size_t kShown = 12;

void draw_only(const std::string& id, const char* title, const std::vector<Incident>& only) {
  if (only.empty()) return;
  ui::title(id, title, 15);
  for (size_t i = 0; i < std::min(only.size(), kShown); ++i) {
    const Incident& each = only[i];
    const std::string when =
        each.at.ns == 0 ? ui::tr("Step " + grouped(each.step)) : short_clock(each.at);
    ui::note(id + "." + std::to_string(i), when + " · " + ui::tr_report(each.words));
  }
  if (only.size() > kShown)
    ui::note(id + ".more", "and " + grouped(only.size() - kShown) + " more");
}

void draw_differences(App& app) {
  const auto both = app.experiments.incidents(app.session());
  const std::vector<Incident> now = only_in(both.now, both.before);
  const std::vector<Incident> before = only_in(both.before, both.now);
  if (now.empty() && before.empty())
    ui::note("compare.same", "So far the same has happened in both.");
  draw_only("compare.now", "Only now", now);
  draw_only("compare.before", "Only before", before);
}

}  // namespace
}  // namespace web::panels::compare_panel

void web::panels::compare(App& app) {
  const Session& session = app.session();
  bool has_offers = false;
  const auto offer = [&](const std::string& id, const std::string& title) {
    if (!std::exchange(has_offers, true)) ui::title("compare.with", "Compare with", 15);
    return ui::button(id,
                      {.label = title, .width = std::max(ImGui::GetContentRegionAvail().x, 60.0F)});
  };
  if (app.experiments.beside() != nullptr) compare_panel::draw_differences(app);
  for (const auto& branch : session.timeline().branches()) {
    if (branch.id == session.timeline().active_branch()) continue;
    app.later_if(
        offer("compare.branch." + std::to_string(branch.id), branch_title(session, branch)),
        [id = branch.id](App& a) { a.open_beside(a.player.link_of(id)); });
  }
  size_t count = 0;
  for (const Experiments::Earlier& run : app.experiments.earlier()) {
    if (run.link.scenario != session.origin().scenario) continue;
    if (offer("compare.run." + std::to_string(count++), run.title))
      app.later([link = run.link](App& a) { a.open_beside(link); });
  }
  if (has_offers || app.experiments.beside() != nullptr) return;
  ui::empty_panel(
      "compare.none",
      "Turn a knob or break something: the run before can then be compared with the new one.");
}
