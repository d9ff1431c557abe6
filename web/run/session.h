// web/run/session.h: one run that is being looked at, and everything the panels show of it.
//
// A Session owns the run and its timeline, and after each move takes a fresh view of the world.
// Panels get the view of this frame and keep ids only. Changing the seed, the policy or a knob
// makes a new session from the same Link. Moves that may be long are done in slices, so that no
// frame is held up.

#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "engine/timeline/timeline.h"
#include "engine/view/view.h"
#include "sim/container/docker/view.h"
#include "sim/k8s/view/chronicle.h"
#include "sim/k8s/view/cluster_view.h"
#include "sim/net/net_view.h"
#include "sim/node/model_view.h"
#include "sim/scenario/session.h"
#include "sim/scenario/story.h"
#include "web/run/capture.h"
#include "web/run/conversations.h"
#include "web/run/history.h"
#include "web/run/link.h"
#include "web/run/measures.h"

namespace web {

class Calls;

class Session {
 public:
  /// The most steps that a run in the playground takes.
  static constexpr uint64_t kStepsMax = 5'000'000;

  /// Starts the run that `link` describes, at the position it names. Null and a message on a
  /// mistake. `arena_bytes`: for a world that is known to stay small; 0: as usual.
  static std::unique_ptr<Session> open(const Link& link, std::string& problem,
                                       size_t arena_bytes = 0);

  [[nodiscard]] const sim::scenario::Scenario& scenario() const { return spec_.scenario; }
  [[nodiscard]] const sim::scenario::RunSpec& spec() const { return spec_; }
  /// The link that it was opened with, less what that said of the page.
  [[nodiscard]] const Link& origin() const { return origin_; }
  /// The story's places on this branch, as far as it is known.
  [[nodiscard]] const std::vector<sim::scenario::StoryPlace>& story() const {
    return stories_.at(history_branch_).places();
  }
  [[nodiscard]] const engine::Timeline& timeline() const { return *timeline_; }
  [[nodiscard]] engine::Instant now() const { return state().now; }
  /// How many events have been recorded, and their hash.
  [[nodiscard]] uint64_t events() const { return state().events(); }
  [[nodiscard]] uint64_t hash() const { return state().hash(); }
  /// All goroutines and objects as they are at position(). Made when it is first asked for; expires
  /// with the next move.
  [[nodiscard]] const engine::WorldView& view() const;
  /// The world one step before its last process ended.
  struct LastLife {
    uint32_t branch = 0;
    uint64_t ended_at = 0;  // the step
    uint32_t process = 0;
    engine::WorldView view;
    std::vector<sim::node::ModelView> models;
  };
  /// Null while any process runs.
  [[nodiscard]] const LastLife* last_life() const { return is_lifeless_ ? &last_life_ : nullptr; }
  /// As view(), but goroutines and objects do not vanish with the last process.
  [[nodiscard]] const engine::WorldView& living_view() const {
    return is_lifeless_ ? last_life_.view : view();
  }
  [[nodiscard]] const engine::EventNames& names() const { return names_.at(history_branch_); }
  /// Names as they were learnt on another branch.
  [[nodiscard]] const engine::EventNames& names(uint32_t branch) const;
  [[nodiscard]] const History& history() const { return history_; }
  [[nodiscard]] const engine::World& world() const { return run_->world(); }

  [[nodiscard]] uint64_t position() const { return timeline_->position(); }
  [[nodiscard]] uint64_t known_end() const { return timeline_->known_end(); }
  /// Whether the run is over and this is its last state.
  [[nodiscard]] bool at_end() const;
  /// The verdict, if at_end().
  [[nodiscard]] const sim::scenario::Verdict& verdict() const { return verdict_; }
  /// The last story step whose place has been reached, by its index; nothing before the first.
  [[nodiscard]] std::optional<size_t> story_step() const;
  /// What that step looks at, if it was reached at this very position.
  [[nodiscard]] const sim::scenario::Look* look() const;
  /// Whether that is the thing of this kind and name.
  template <class Kind>
  [[nodiscard]] bool looks_at(const std::string& name) const {
    const auto* const kind = look() == nullptr ? nullptr : std::get_if<Kind>(look());
    return kind != nullptr && sim::scenario::name_matches(kind->name, name);
  }
  /// Whether channels are more of a subject here than locks are.
  [[nodiscard]] bool uses_channels() const { return history_.uses_channels(); }
  /// Whether there are several machines; without, no packets are captured.
  [[nodiscard]] bool has_network() const { return has_network_; }
  /// The network as it is at position(). As view().
  [[nodiscard]] const sim::net::NetView& network() const;
  /// Whether the run has a Kubernetes cluster, and its nodes and pods as they are now.
  [[nodiscard]] bool has_cluster() const { return spec_.scenario.kubernetes.has_value(); }
  [[nodiscard]] const sim::k8s::view::ClusterView& cluster() const { return cluster_; }
  /// What has happened to it on this branch, and to Docker's containers, as far as it is known.
  [[nodiscard]] const sim::k8s::view::Chronicle& chronicle() const;
  [[nodiscard]] const sim::container::docker::Logbook& logbook() const;
  /// What was sent on this branch, as far as it is known.
  [[nodiscard]] const Capture& capture() const;
  [[nodiscard]] const Conversations& conversations() const;
  [[nodiscard]] const Calls& calls() const;
  /// What this branch does over time, as far as it is known.
  [[nodiscard]] const Measures& measures() const;
  /// Whether the step that led here has an event like that.
  template <class Test>
  [[nodiscard]] bool has_just(const Test& is_like_that) const {
    bool found = false;
    const engine::TraceLog& log = world().trace();
    log.for_each(log.first_event_of(position()), events(), [&](const auto& placed) {
      found = is_like_that(placed);
      return !found;
    });
    return found;
  }
  /// Tells this run from all others that were opened.
  [[nodiscard]] uint64_t serial() const { return serial_; }
  /// Changes with every change of the cluster's objects, and with the run.
  [[nodiscard]] uint64_t cluster_version() const { return (serial_ << 40) + cluster_.version(); }
  /// Counts moves; a cheap way to see that a view has expired.
  [[nodiscard]] uint64_t moves() const { return moves_; }

  /// Asked after each step whether to go no further.
  using Halt = std::function<bool()>;
  /// Takes up to `steps` steps, but stops after about `budget_ms`. False at the run's end.
  bool forward(uint64_t steps, double budget_ms, const Halt& halt = {});
  void seek(uint64_t position);
  bool intervene(const std::string& input);
  /// See Timeline::try_out(); both functions may read world(), now() and position() alone.
  void try_out(const std::string& input, const Halt& goes_on, const std::function<void()>& look);
  /// Lets the run end so much later.
  void prolong(engine::Duration by);
  /// See Timeline::change_inputs().
  void change_inputs(std::vector<engine::Input> inputs, const std::string& cause);
  void switch_to(uint32_t branch);

  /// This very place.
  [[nodiscard]] Link link() const;
  /// A digest of the arena's pages; a test compares it around a frame.
  [[nodiscard]] uint64_t arena_digest();

 private:
  Session() = default;
  [[nodiscard]] const engine::WorldState& state() const { return run_->world().state(); }
  void moved();
  void learn_machines();
  void recall_last_life();
  /// The timeline may have left `branch` at `from`: what is known of it until there holds here,
  /// too.
  void follow_fork(uint32_t branch, const engine::TraceLog::Place& from);
  bool step();
  void keep_records();
  /// Steps on to `position` from what is captured, so that nothing is missed.
  void advance_to(uint64_t position);
  /// Runs on for a moment and comes back, so that what follows is known.
  void look_ahead();

  Link origin_;
  sim::scenario::RunSpec spec_;
  std::shared_ptr<engine::Region> region_;  // outlives the run
  std::unique_ptr<engine::Run> run_;
  std::unique_ptr<engine::Timeline> timeline_;
  std::map<uint32_t, sim::scenario::StoryFollower> stories_;  // by branch
  std::map<uint32_t, engine::EventNames> names_;  // by branch: ids mean other things there
  History history_;
  sim::scenario::Verdict verdict_;
  // What was looked at since the last move.
  mutable std::optional<engine::WorldView> view_;
  mutable std::optional<sim::net::NetView> network_;
  std::map<uint32_t, Capture> captures_;  // by branch
  mutable Conversations conversations_;   // as far as somebody has asked
  mutable std::shared_ptr<Calls> calls_;
  mutable Measures measures_;  // so, too
  sim::k8s::view::ClusterView cluster_;
  LastLife last_life_;
  bool is_lifeless_ = false;
  struct Records {
    sim::k8s::view::Chronicle chronicle;
    sim::container::docker::Logbook logbook;
  };
  mutable std::map<uint32_t, Records> records_;  // by branch
  bool has_network_ = false;
  uint32_t history_branch_ = 0;
  uint64_t moves_ = 0;
  uint64_t serial_ = 0;
};

}  // namespace web
