#include "web/run/session.h"

#include <algorithm>
#include <chrono>

#include "engine/task/scheduler.h"
#include "engine/world/hash.h"
#include "sim/scenario/gallery.h"
#include "sim/scenario/open.h"
#include "web/run/calls.h"
#include "web/run/regions.h"

namespace web {
namespace {

/// Short runs are shown whole from the start: the scrubber and the lanes know where they lead.
/// Close together at first; the timeline spreads them as memory demands.
constexpr uint64_t kSnapshotSpacing = 8;
constexpr uint64_t kDiscoverSteps = 10'000;
constexpr size_t kValueBytes = size_t{4} << 20;
constexpr double kDiscoverBudgetMs = 400;

double now_ms() {
  const auto since = std::chrono::steady_clock::now().time_since_epoch();
  return std::chrono::duration<double, std::milli>(since).count();
}

/// Of the goroutines that have ended since event `first`.
void learn_last_names(const engine::World& world, uint64_t first, engine::EventNames& names) {
  const engine::TraceLog& log = world.trace();
  log.for_each(first, world.state().events(), [&](const engine::TraceLog::Placed& placed) {
    if (placed.event.kind != engine::EventKind::kTaskEnd) return true;
    const std::string name(log.values().of(placed.number).given);
    if (!name.empty()) names.learn_ended(placed.event.subject, name);
    return true;
  });
}

}  // namespace

std::unique_ptr<Session> Session::open(const Link& link, std::string& problem, size_t arena_bytes) {
  sim::scenario::Request request{
      .name = link.scenario, .seed = link.seed, .policy = link.policy, .inputs = link.inputs};
  if (!link.text.empty()) {
    request.text = link.text;
    if (!sim::scenario::find_in_gallery(link.scenario)) request.name = "scenario.yaml";
  }
  for (const auto& [name, value] : link.knobs) request.knobs.push_back(name + "=" + value);
  auto opened_spec = sim::scenario::open(request);
  if (!opened_spec) {
    problem = opened_spec.error().message;
    return nullptr;
  }
  std::unique_ptr<Session> session(new Session());
  session->spec_ = std::move(opened_spec.value());
  const sim::scenario::Scenario& scenario = session->spec_.scenario;
  session->has_network_ = scenario.topology.nodes.size() > 1;
  static uint64_t opened = 0;
  session->serial_ = ++opened;
  session->origin_ = link;
  // What is said of this place belongs to the app.
  session->origin_.bookmarks.clear();
  session->origin_.stops.clear();
  session->origin_.panels.clear();
  session->origin_.door.clear();
  session->origin_.beside.clear();
  session->origin_.selection = {};
  session->origin_.has_step = true;
  session->spec_.until = link.until;
  session->spec_.max_steps = kStepsMax;
  session->spec_.choices = link.choices;
  engine::WorldOptions world;
  if (arena_bytes > 0) world.arena = {.reserve_bytes = arena_bytes, .limit_bytes = arena_bytes / 2};
  if (arena_bytes == 0) session->region_ = lend_region(session->spec_.scenario);
  world.arena.region = session->region_.get();
  session->run_ = sim::scenario::start(session->spec_, world);
  session->run_->world().trace().values() = engine::ValueLog(kValueBytes);
  session->timeline_ = std::make_unique<engine::Timeline>(
      *session->run_, engine::TimelineOptions{.spacing = kSnapshotSpacing});
  if (!link.inputs.empty()) session->timeline_->schedule(link.inputs);
  session->stories_.emplace(session->timeline_->active_branch(),
                            sim::scenario::StoryFollower(session->spec_));
  session->look_ahead();
  if (link.step > 0) session->seek(link.step);
  return session;
}

bool Session::at_end() const {
  return timeline_->run_end() != engine::RunEnd::kNotYet && position() == known_end();
}

std::optional<size_t> Session::story_step() const {
  std::optional<size_t> present;
  for (const sim::scenario::StoryPlace& place : story()) {
    if (place.position <= position()) present = place.story_step;
  }
  return present;
}

const sim::scenario::Look* Session::look() const {
  for (const sim::scenario::StoryPlace& place : story()) {
    if (place.position != position()) continue;
    const auto& look = spec_.scenario.story[place.story_step].look;
    if (look) return &*look;
  }
  return nullptr;
}

void Session::moved() {
  ++moves_;
  view_.reset();
  network_.reset();
  if (moves_ == 1) learn_machines();
  if (moves_ == 1 || history_branch_ != timeline_->active_branch()) {
    // What ended before the fork has the same name on both.
    const uint32_t branch = timeline_->active_branch();
    names_.try_emplace(branch, names_[history_branch_]).first->second.learn(run_->world());
    history_branch_ = branch;
    history_.reset();
    conversations_.reset();
    calls_ = std::make_shared<Calls>();
    measures_ = Measures(has_network_ ? Measures::Axis::kTime : Measures::Axis::kSteps);
    cluster_.reset();
  }
  if (has_cluster()) cluster_.catch_up(run_->world());
  if (moves_ == 1) stories_.at(history_branch_).look(*run_, names());
  history_.catch_up(run_->world().trace());
  recall_last_life();
  if (at_end()) verdict_ = sim::scenario::judge(spec_.scenario, *run_);
}

void Session::recall_last_life() {
  is_lifeless_ = false;
  for (const engine::Process& process : state().scheduler->processes()) {
    if (process.running()) return;
  }
  const uint64_t here = position();
  const Lane* last = nullptr;
  for (const Lane& lane : history_.lanes()) {
    if (lane.ended <= here && (last == nullptr || lane.ended > last->ended)) last = &lane;
  }
  if (last == nullptr || last->ended == 0) return;
  is_lifeless_ = true;
  if (last_life_.branch == history_branch_ && last_life_.ended_at == last->ended) return;
  timeline_->seek(last->ended - 1);
  last_life_ = {history_branch_, last->ended, last->process, engine::look(world()),
                sim::node::look_at_models(world())};
  timeline_->seek(here);
}

const sim::k8s::view::Chronicle& Session::chronicle() const {
  return records_[timeline_->active_branch()].chronicle;
}

const sim::container::docker::Logbook& Session::logbook() const {
  return records_[timeline_->active_branch()].logbook;
}

void Session::keep_records() {
  Records& records = records_[timeline_->active_branch()];
  const auto& kubernetes = scenario().kubernetes;
  if (kubernetes) records.chronicle.catch_up(world(), kubernetes->members[0].name);
  records.logbook.catch_up(world());
}

bool Session::step() {
  if (!timeline_->forward()) return false;
  keep_records();
  Capture& capture = captures_[timeline_->active_branch()];
  if (position() > capture.steps()) capture.catch_up(run_->world(), has_network_);
  engine::EventNames& names = names_[history_branch_];
  // What lives only for a few steps is named as well, however fast it all goes by.
  if (position() > history_.steps()) {
    if (names.has_missed(world())) learn_last_names(world(), history_.events(), names);
    const uint64_t before = history_.created();
    history_.catch_up(run_->world().trace());
    if (history_.created() != before || names.has_missed(run_->world())) {
      names.learn_new(run_->world());
    }
  }
  sim::scenario::StoryFollower& story = stories_.at(history_branch_);
  if (position() > story.steps()) story.look(*run_, names, timeline_->inputs());
  return true;
}

const engine::WorldView& Session::view() const {
  if (!view_) view_ = engine::look(run_->world());
  return *view_;
}

const sim::net::NetView& Session::network() const {
  if (!network_) network_ = sim::net::look_at_network(run_->world());
  return *network_;
}

const Conversations& Session::conversations() const {
  conversations_.catch_up(capture());
  return conversations_;
}

const Calls& Session::calls() const {
  calls_->catch_up(capture(), world().trace(), names());
  return *calls_;
}

const engine::EventNames& Session::names(uint32_t branch) const {
  const auto known = names_.find(branch);
  return known == names_.end() ? names() : known->second;
}

const Measures& Session::measures() const {
  measures_.catch_up(run_->world().trace());
  return measures_;
}

void Session::learn_machines() {
  for (const sim::net::MachineView& machine : network().machines) {
    names_[history_branch_].learn_node(machine.id, machine.name);
  }
}

bool Session::forward(uint64_t steps, double budget_ms, const Halt& halt) {
  // The clock is asked now and then only: most steps take less time than asking.
  constexpr uint64_t kStepsBetweenLooks = 32;
  const double until = now_ms() + budget_ms;
  bool more = true;
  for (uint64_t taken = 0; taken < steps && more; ++taken) {
    more = step();
    if (halt && halt()) break;
    if (taken % kStepsBetweenLooks == kStepsBetweenLooks - 1 && now_ms() > until) break;
  }
  moved();
  return more;
}

void Session::advance_to(uint64_t target) {
  while (position() < target && step()) {
  }
}

void Session::seek(uint64_t position) {
  // Beyond what is known, each step is looked at.
  timeline_->seek(std::min(position, capture().steps()));
  advance_to(position);
  moved();
}

void Session::look_ahead() {
  moved();
  const uint64_t from = position();
  // A cluster runs until its time is up; there is no end to discover.
  const double until = now_ms() + (has_cluster() ? 0 : kDiscoverBudgetMs);
  for (uint64_t taken = 0; taken < kDiscoverSteps && step() && now_ms() < until; ++taken) {
  }
  timeline_->seek(from);
  moved();
}

const Capture& Session::capture() const {
  static const Capture kNone;
  const auto found = captures_.find(timeline_->active_branch());
  return found == captures_.end() ? kNone : found->second;
}

bool Session::intervene(const std::string& input) {
  const uint32_t branch = timeline_->active_branch();
  const engine::TraceLog::Place from{run_->world().state().events(), position(), now()};
  const bool found = timeline_->intervene(input);
  follow_fork(branch, from);
  keep_records();
  captures_[timeline_->active_branch()].catch_up(run_->world(), has_network_);
  look_ahead();
  return found;
}

void Session::try_out(const std::string& input, const Halt& goes_on,
                      const std::function<void()>& look) {
  timeline_->try_out(input, goes_on, look);
  moved();
}

void Session::prolong(engine::Duration by) {
  const engine::Instant until = run_->until() + by;
  origin_.until = spec_.until = until;
  timeline_->prolong(until);
  moved();
}

void Session::change_inputs(std::vector<engine::Input> inputs, const std::string& cause) {
  const uint32_t branch = timeline_->active_branch();
  timeline_->change_inputs(std::move(inputs), cause);
  follow_fork(branch, {run_->world().state().events(), position(), now()});
  look_ahead();
}

void Session::follow_fork(uint32_t branch, const engine::TraceLog::Place& from) {
  const uint32_t active = timeline_->active_branch();
  if (active == branch) return;
  const Records& past = records_[branch];
  records_[active] = {past.chronicle.until(from, world()), past.logbook.until(from.step)};
  stories_.emplace(active, stories_.at(branch).until(from));
  captures_[active] = captures_[branch].until(from);
}

void Session::switch_to(uint32_t branch) {
  const uint64_t target = position();
  const uint64_t known = captures_[branch].steps();
  timeline_->switch_to(branch, std::min(target, known));
  advance_to(target);
  moved();
}

Link Session::link() const {
  Link link = origin_;
  link.policy = spec_.policy;
  link.step = position();
  link.inputs = timeline_->all_inputs();
  link.identity = spec_.scenario.identity;
  return link;
}

uint64_t Session::arena_digest() {
  engine::Arena& arena = run_->world().arena();
  arena.begin_raw_access();
  uint64_t digest = 0;
  const auto fold = [&](size_t first, size_t last) {
    const char* const at = arena.base() + first * engine::kPageBytes;
    digest =
        engine::roll(digest, engine::hash_bytes({at, (last - first) * engine::kPageBytes}), last);
  };
  fold(0, arena.head_pages());
  fold(arena.first_data_page(), arena.end_page());
  arena.end_raw_access();
  return digest;
}

}  // namespace web
