#include "web/app/app.h"

namespace web {

std::string App::link() const {
  if (desk.gallery_open) return {};
  Link link = player.link();
  link.selection = selection;
  if (experiments.beside() != nullptr) link.beside = link_text(experiments.beside()->link());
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

std::unique_ptr<Session> App::start(Link link) {
  std::string problem;
  link.step = 0;  // the player goes there, in slices
  auto opened = Session::open(link, problem);
  if (opened == nullptr) {
    notices.say("This cannot be opened: " + problem, true);
    return nullptr;
  }
  notices.forget_problems();
  if (link.identity && !has_identity(opened->scenario(), *link.identity)) {
    notices.say("The scenario has changed since this link was made; the history may differ.", true);
  }
  return opened;
}

std::unique_ptr<Session> App::watch(std::unique_ptr<Session> run, const Link& link) {
  std::unique_ptr<Session> before = player.load(std::move(run), link);
  draft.begin(link);
  console.clear();
  desk.gallery_open = false;
  desk.menu.reset();
  desk.lanes = {};
  desk.objects = {};
  select(link.selection);
  return before;
}

void App::experiment(const Link& link) {
  auto run = start(link);
  if (run == nullptr) return;
  // Of several knobs that are turned in a row, what was before the first counts.
  const bool counts = player.was_watched() || experiments.beside() == nullptr;
  auto before = watch(std::move(run), link);
  if (counts) experiments.put_beside(std::move(before));
  const Session& other = *experiments.beside();
  const bool is_same =
      what_differs(other, &session()).empty() && other.timeline().branches().size() == 1;
  // Two worlds of thousands of machines are more than a page's memory holds.
  constexpr size_t kMachinesMax = 300;
  if (is_same || other.scenario().topology.nodes.size() > kMachinesMax)
    experiments.put_beside(nullptr);
}

void App::open_beside(const Link& link) {
  if (auto run = start(link)) experiments.put_beside(std::move(run));
}

void App::swap_worlds() {
  const Link link = experiments.beside()->link();
  experiments.put_beside(watch(experiments.take_beside(), link));
}

bool App::open(const Link& link) {
  std::string problem;
  const auto other = read_stored_link(link.beside, problem);
  if (!other) notices.say("This link cannot be opened: " + problem, true);
  auto run = other ? start(link) : nullptr;
  if (run == nullptr) return false;
  const bool was_watched = player.was_watched();
  if (const auto before = watch(std::move(run), link); was_watched) experiments.remember(*before);
  experiments.put_beside(other && !link.beside.empty() ? start(*other) : nullptr);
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
    } else if (open(*link)) {
      notices.say("Opened " + name);
    }
    return;
  }
  draft.write(text);
  desk.show("editor");
  if (!draft.problems().empty())
    return notices.say(name + " has mistakes; the editor shows them.", true);
  run_draft();
  experiments.put_beside(nullptr);
}

void App::rerun(const std::function<void(Link&)>& change) {
  Link link = session().link();
  link.has_step = false;
  link.inputs.clear();
  change(link);
  experiment(link);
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
  experiment(link);
}

bool App::can_prolong() const {
  return session().at_end() && session().timeline().run_end() == engine::RunEnd::kUntil;
}

void App::prolong() {
  player.session_in_place().prolong(600 * engine::kSecond);
}

}  // namespace web
