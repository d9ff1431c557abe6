#include "web/app/app.h"

namespace web {

std::string App::link() const {
  if (desk.gallery_open) return {};
  Link link = player.link();
  link.selection = selection;
  if (desk.more_open) {
    link.panels = desk.in_front.empty() ? "story" : desk.in_front;
  } else {
    link.door = desk.door;
  }
  return link_text(link);
}

bool App::make_changes() {
  const std::vector<Change> changes = std::exchange(later_, {});
  for (const Change& change : changes) change(*this);
  return !changes.empty();
}

void App::select(Selection what, std::string panel) {
  selection = std::move(what);
  if (!panel.empty()) desk.show(std::move(panel));
  if (selection.object.empty()) return;
  desk.objects.is_editing = false;
  if (desk.more_open) desk.show("objects");
  for (const auto& [prefix, kind] : session().cluster().kinds()) {
    if (selection.object.starts_with(prefix)) desk.objects.kind_prefix = prefix;
  }
}

bool App::start(const Link& link) {
  std::string problem;
  Link at_start = link;
  at_start.step = 0;  // the player goes there, in slices
  auto opened = Session::open(at_start, problem);
  if (opened == nullptr) {
    notices.say("This cannot be opened: " + problem, true);
    return false;
  }
  notices.forget_problems();
  if (link.identity && *link.identity != opened->scenario().identity) {
    notices.say("The scenario has changed since this link was made; the history may differ.", true);
  }
  player.load(std::move(opened), link);
  draft.begin(link);
  console.clear();
  desk.gallery_open = false;
  desk.menu.reset();
  desk.lanes = {};
  desk.objects = {};
  select(link.selection);
  return true;
}

bool App::open(const Link& link) {
  if (!start(link)) return false;
  desk.tour_step.reset();
  desk.door = link.door;
  desk.more_open = !link.panels.empty();
  for (std::string_view rest = link.panels; !rest.empty();) {
    desk.show(std::string(ui::cut_off(rest, ',')));
  }
  return true;
}

bool App::open(std::string_view link_words) {
  std::string problem;
  const auto link = read_link(link_words, problem);
  if (!link) notices.say("This link cannot be opened: " + problem, true);
  return link && open(*link);
}

bool App::open_scenario(std::string name) {
  Link link;
  link.scenario = std::move(name);
  link.has_step = false;
  return open(link);
}

void App::open_file(const std::string& name, const std::string& text) {
  std::string problem;
  if (is_run_file(text)) {
    const auto link = read_run(name, text, problem);
    if (!link) {
      notices.say("This file cannot be opened: " + problem, true);
    } else if (start(*link)) {
      notices.say("Opened " + name);
    }
    return;
  }
  draft.write(text);
  desk.show("editor");
  if (draft.problems().empty()) return run_draft();
  notices.say(name + " has mistakes; the editor shows them.", true);
}

void App::rerun(const std::function<void(Link&)>& change) {
  Link link = session().link();
  link.has_step = false;
  link.inputs.clear();
  change(link);
  start(link);
}

void App::run_draft() {
  if (!draft.problems().empty()) {
    return notices.say("This does not run yet: " + draft.problems().front().message, true);
  }
  Link link;
  link.scenario = session().origin().scenario;
  link.seed = session().spec().seed;
  link.has_step = false;
  if (draft.is_own()) link.text = draft.text();
  start(link);
}

bool App::can_prolong() const {
  return session().at_end() && session().timeline().run_end() == engine::RunEnd::kUntil;
}

void App::prolong() {
  Link link = player.link();
  link.until = session().timeline().run().until() + 600 * engine::kSecond;
  link.selection = selection;
  start(link);
}

}  // namespace web
