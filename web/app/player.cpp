#include "web/app/player.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "web/run/words.h"

namespace web {
namespace {

/// What a frame may spend on simulating; the rest of its 16 ms is for drawing. Where drawing takes
/// longer, so may this.
constexpr double kPlayBudgetMs = 8;
constexpr double kPlayBudgetMostMs = 50;
constexpr double kPlayShare = 0.5;  // of the time between two frames
/// Between two looks at the button that stops it.
constexpr double kTravelBudgetMs = 150;
/// How long things take to glide on after a step, and how fast a run must play not to glide.
constexpr double kGlideSeconds = 0.3;
constexpr double kGlideSecondsMax = 0.4;
constexpr double kGlideRateMax = 40;
constexpr size_t kManyPods = 200;

/// Clusters in real time; a program slowly enough to be followed, unless that takes minutes.
Tempo fitting_tempo(const Session& session) {
  constexpr size_t kRealTime = 6;
  constexpr size_t kFastest = 6;
  constexpr double kRunSeconds = 45;
  if (session.has_cluster()) return {kRealTime, true};
  const double wanted = static_cast<double>(session.known_end()) / kRunSeconds;
  size_t speed = 0;
  while (speed < kFastest && kSpeeds[speed].steps_per_second < wanted) ++speed;
  return {speed, false};
}

/// Whether its nodes are ready and its pods have come up, or have had their time for it.
bool has_come_up(const Session& session) {
  using sim::k8s::view::PodLook;
  constexpr engine::Instant kEarliest{5'000'000'000};  // controllers wait for their lease
  constexpr engine::Instant kLatest{25'000'000'000};
  const sim::k8s::view::ClusterView& cluster = session.cluster();
  if (session.now() >= kLatest) return true;
  if (cluster.nodes().empty()) return false;
  // To see thousands come up is what such a scenario is for.
  if (cluster.pods().size() > kManyPods) return cluster.count(PodLook::kReady) > 0;
  const auto is_ready = [](const auto& node) { return node.second.is_ready; };
  const auto is_own = [](const auto& pod) { return pod.second.space != "kube-system"; };
  return session.now() >= kEarliest &&
         std::all_of(cluster.nodes().begin(), cluster.nodes().end(), is_ready) &&
         cluster.count(PodLook::kStarting) + cluster.count(PodLook::kPending) == 0 &&
         (session.scenario().manifests.empty() ||
          std::any_of(cluster.pods().begin(), cluster.pods().end(), is_own));
}

}  // namespace

std::unique_ptr<Session> Player::load(std::unique_ptr<Session> session, const Link& link) {
  if (session_ == nullptr || session_->origin().scenario != link.scenario || !link.stops.empty()) {
    stops_.clear();
    for (const std::string& words : link.stops) stops_.push_back({words});
  }
  session_.swap(session);
  bookmarks_ = {{session_->timeline().active_branch(), link.bookmarks}};
  fitting_ = fitting_tempo(*session_);
  glide_left_ = 0;
  if (link.has_step) {
    seek(link.step);
  } else {
    begin_again();
  }
  was_watched_ = link.has_step && link.step > 0;
  return session;
}

Link Player::link_of(uint32_t branch) {
  const uint32_t active = session_->timeline().active_branch();
  const uint64_t position = session_->position();
  seek(0);
  session_->switch_to(branch);
  Link link = session_->link();
  session_->switch_to(active);
  session_->seek(position);
  return link;
}

Link Player::link() const {
  Link link = session_->link();
  if (motion_ == Motion::kTravels) {
    link.step = destination_;
    link.has_step = destination_ > 0;
  }
  link.bookmarks = bookmarks();
  for (const Stop& stop : stops_) {
    if (stop.is_on) link.stops.push_back(stop.words);
  }
  return link;
}

bool Player::tick(double seconds) {
  const bool changes = is_moving() || glide_left_ > 0;
  glide_left_ = glide_move_ == session_->moves() ? std::max(glide_left_ - seconds, 0.0) : 0;
  if (motion_ == Motion::kTravels) {
    travel(kTravelBudgetMs);
  } else if (is_moving()) {
    play(seconds);
  }
  return changes;
}

Player::Rate Player::rate() const {
  if (motion_ == Motion::kPlays) {
    const Tempo chosen = tempo();
    return chosen.by_time ? Rate{.ns = kPaces[chosen.speed].ns_per_second}
                          : Rate{.steps = kSpeeds[chosen.speed].steps_per_second};
  }
  // A long way is not worth the wait: five minutes of a cluster pass in five seconds.
  constexpr double kSlowSeconds = 1.6;
  constexpr double kLongestSeconds = 6;
  constexpr double kFirstSteps = 3;
  if (motion_ != Motion::kFollows || moved_seconds_ > kLongestSeconds) return {};
  const double haste = 1 + std::pow(moved_seconds_ / kSlowSeconds, 5);
  if (session_->has_cluster()) return {.ns = 1e9 * haste};
  return {.steps = std::max(kFirstSteps, kSpeeds[fitting_.speed].steps_per_second) * haste};
}

void Player::play(double seconds) {
  moved_seconds_ += seconds;
  const Rate pace = rate();
  const auto is_too_early = [&] {
    if (pace.ns == 0) return false;
    const engine::Instant next = session_->timeline().next_instant();
    return next != engine::kEndOfTime && static_cast<double>(next.ns) > played_to_ns_;
  };
  played_to_ns_ += seconds * pace.ns;
  uint64_t steps = UINT64_MAX;
  if (pace.steps > 0) {
    owed_steps_ += seconds * pace.steps;
    steps = static_cast<uint64_t>(owed_steps_);
    owed_steps_ -= static_cast<double>(steps);
  }
  if (steps == 0 || is_too_early()) return;

  const double before = shown_ns();
  bool is_there = false;
  std::string met;
  const bool is_watched = pace.steps > 0 || pace.ns > 0 || motion_ == Motion::kPlays;
  const double budget =
      is_watched ? std::clamp(seconds * 1000 * kPlayShare, kPlayBudgetMs, kPlayBudgetMostMs)
                 : kPlayBudgetMostMs;
  const bool more = session_->forward(steps, budget, [&] {
    if (!lookout_.empty()) met = lookout_.look(*session_);
    is_there = goal_ && goal_(*session_);
    return is_there || !met.empty() || is_too_early();
  });
  // Steps that there was no time for are not owed.
  if (!is_too_early()) played_to_ns_ = static_cast<double>(session_->now().ns);
  if (pace.steps > 0 && pace.steps <= kGlideRateMax) {
    glide(before, std::min(1 / pace.steps, kGlideSecondsMax));
  }
  if (more && !session_->at_end() && !is_there && met.empty()) return;
  if (!is_there && !met.empty()) {
    notices_.say("Stopped here: " + met);
  } else if (!is_there && !missed_.empty()) {
    notices_.say(missed_);
    if (return_to_) session_->seek(*return_to_);
  }
  motion_ = Motion::kNone;
}

void Player::travel(double budget_ms) {
  if (destination_ > 0) {
    const bool more = session_->forward(destination_ - session_->position(), budget_ms);
    if (!more || session_->position() == destination_) motion_ = Motion::kNone;
    return;
  }
  // The cluster is looked at in the same steps on every machine, however fast it is.
  constexpr uint64_t kStepsBetweenLooks = 64;
  const auto until =
      std::chrono::steady_clock::now() + std::chrono::duration<double, std::milli>(budget_ms);
  const auto is_told = [&] { return session_->story_step().value_or(0) > 0; };
  while (is_moving() && std::chrono::steady_clock::now() < until) {
    const bool more = session_->forward(kStepsBetweenLooks, HUGE_VAL, is_told);
    // A moment later, endpoints and counts have followed the pods.
    if (opens_at_ == engine::kEndOfTime && has_come_up(*session_)) {
      const bool is_busy = session_->cluster().pods().size() > kManyPods;
      opens_at_ = session_->now() + (is_busy ? 0 : 2) * engine::kSecond;
    }
    if (!more || is_told() || session_->now() >= opens_at_) motion_ = Motion::kNone;
    if (is_told() && session_->position() > 0) session_->seek(session_->position() - 1);
  }
}

void Player::begin(Motion motion, Goal goal) {
  motion_ = motion;
  was_watched_ = true;
  goal_ = std::move(goal);
  missed_.clear();
  return_to_.reset();
  destination_ = 0;
  opens_at_ = engine::kEndOfTime;
  moved_seconds_ = 0;
  owed_steps_ = 1;  // the first step comes at once
  if (is_moving()) look_out();
}

void Player::look_out() {
  lookout_ = Lookout(*session_, queries_of(stops_));
  played_to_ns_ = static_cast<double>(session_->now().ns);
}

void Player::set_playing(bool playing) {
  if (playing && session_->at_end()) begin_again();
  begin(playing ? Motion::kPlays : Motion::kNone);
}

void Player::step() {
  set_playing(false);
  const double before = shown_ns();
  session_->forward(1, kPlayBudgetMs);
  glide(before, kGlideSeconds);
}

void Player::step_back() {
  seek(std::max<uint64_t>(session_->position(), 1) - 1);
}

void Player::seek(uint64_t position) {
  set_playing(false);
  session_->seek(std::min(position, session_->known_end()));
  if (session_->position() == position || session_->at_end()) return;
  begin(Motion::kTravels);
  destination_ = position;
  travel(kTravelBudgetMs);
}

void Player::begin_again() {
  seek(0);
  if (!session_->has_cluster()) return;
  begin(Motion::kTravels);
  travel(kTravelBudgetMs);
}

void Player::hurry(Goal goal) {
  begin(Motion::kHurries, std::move(goal));
}

void Player::find(Goal goal, std::string missed) {
  if (session_->at_end()) return notices_.say(missed);
  hurry(std::move(goal));
  missed_ = std::move(missed);
  return_to_ = session_->position();
}

void Player::play_until(Goal goal, std::string missed) {
  begin(settings_.reduces_motion ? Motion::kHurries : Motion::kFollows, std::move(goal));
  missed_ = std::move(missed);
}

void Player::follow_story() {
  const auto is_there = [from = session_->story_step()](const Session& session) {
    return session.story_step() > from;
  };
  // Who presses again does not want to wait.
  if (motion_ == Motion::kFollows) return hurry(is_there);
  play_until(is_there, {});
}

Tempo Player::tempo() const {
  return (session_->has_cluster() ? settings_.clusters : settings_.programs).value_or(fitting_);
}

void Player::set_tempo(Tempo tempo) {
  tempo.speed = std::min(tempo.speed, kSpeeds.size() - 1);
  (session_->has_cluster() ? settings_.clusters : settings_.programs) = tempo;
}

float Player::arrival() const {
  if (glide_left_ <= 0 || glide_move_ != session_->moves()) return 1;
  return static_cast<float>(1 - glide_left_ / glide_seconds_);
}

double Player::shown_ns() const {
  const auto now = static_cast<double>(session_->now().ns);
  if (rate().ns > 0 && !settings_.reduces_motion) return std::max(now, played_to_ns_);
  return now - (now - glide_from_ns_) * static_cast<double>(1 - arrival());
}

void Player::glide(double from_ns, double seconds) {
  if (settings_.reduces_motion) return;
  glide_from_ns_ = from_ns;
  glide_seconds_ = glide_left_ = seconds;
  glide_move_ = session_->moves();
}

void Player::add_stop(std::string words) {
  if (Query(words).empty()) return;
  stops_.push_back({std::move(words)});
  look_out();
}

void Player::switch_stop(size_t index) {
  if (index < stops_.size()) stops_[index].is_on = !stops_[index].is_on;
  look_out();
}

void Player::remove_stop(size_t index) {
  if (index < stops_.size()) stops_.erase(stops_.begin() + static_cast<std::ptrdiff_t>(index));
  look_out();
}

void Player::switch_bookmark() {
  const uint64_t step = session_->position();
  std::vector<Bookmark>& all = bookmarks_[session_->timeline().active_branch()];
  const auto at = std::find_if(all.begin(), all.end(),
                               [step](const Bookmark& bookmark) { return bookmark.step >= step; });
  if (at != all.end() && at->step == step) {
    all.erase(at);
    return;
  }
  all.insert(at, {step, first_event(*session_, step)});
  notices_.say("Step marked. The line below has a sign there, and the link will keep it.");
}

void Player::remove_bookmark(uint64_t step) {
  std::erase_if(bookmarks_[session_->timeline().active_branch()],
                [step](const Bookmark& bookmark) { return bookmark.step == step; });
}

void Player::follow_fork(uint32_t branch) {
  const engine::Timeline& timeline = session_->timeline();
  const uint32_t active = timeline.active_branch();
  if (active == branch) return;
  std::vector<Bookmark> shared = bookmarks_[branch];
  std::erase_if(shared, [&](const Bookmark& bookmark) {
    return bookmark.step > timeline.branches()[active].forked_at;
  });
  bookmarks_[active] = std::move(shared);
  notices_.say("This changes the past: a new branch begins here. The old future is kept.");
}

void Player::change_inputs(std::vector<engine::Input> inputs, const std::string& cause) {
  set_playing(false);
  const uint64_t step = session_->position();
  const engine::Instant now = session_->now();
  const uint32_t branch = session_->timeline().active_branch();
  session_->change_inputs(std::move(inputs), cause);
  follow_fork(branch);
  const uint64_t shared = session_->position();
  // Where no time passes, steps tell how far it was.
  const auto is_there = [=](const Session& session) {
    const bool is_that_step = session.now() == now && session.position() >= step;
    return is_that_step || session.timeline().next_instant() > now;
  };
  constexpr double kCatchUpMs = 300;
  if (!is_there(*session_)) {
    session_->forward(UINT64_MAX, kCatchUpMs, [&] { return is_there(*session_); });
  }
  for (const engine::Input& missed : session_->timeline().missed()) {
    if (missed.step > shared)
      notices_.say("\"" + missed.text + "\" found nothing to act on.", true);
  }
  if (!is_there(*session_)) hurry(is_there);
}

void Player::intervene(const std::string& input) {
  set_playing(false);
  const uint32_t before = session_->timeline().active_branch();
  const bool found = session_->intervene(input);
  follow_fork(before);
  if (!found) {
    notices_.say("\"" + input + "\" found nothing to act on.", true);
  }
}

void Player::switch_branch(uint32_t branch) {
  set_playing(false);
  session_->switch_to(branch);
}

}  // namespace web
