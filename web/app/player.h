// web/app/player.h: the run that is watched, and time in it.
//
// Whatever may take long goes on in tick(), a slice a frame, and ends with any other move. Does
// not: draw, or know what is shown.

#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "web/app/notices.h"
#include "web/app/settings.h"
#include "web/run/session.h"
#include "web/run/stops.h"

namespace web {

/// Why time goes on by itself.
enum class Motion : uint8_t {
  kNone,
  kPlays,
  kFollows,  // to a place: slowly at first, to be followed, then faster and faster
  kHurries,  // to a place, at full speed
  kTravels,  // so, too, but past all stops: the way there is not to be watched
};

class Player {
 public:
  /// Asked after each step.
  using Goal = std::function<bool(const Session&)>;

  Player(Settings& settings, Notices& notices) : settings_(settings), notices_(notices) {}

  /// Watches `session` from now on, and travels to the place that `link` names. Returns the run
  /// that was watched before.
  std::unique_ptr<Session> load(std::unique_ptr<Session> session, const Link& link);
  /// REQUIRES: one was loaded.
  [[nodiscard]] const Session& session() const { return *session_; }
  /// This place, with its bookmarks and stops.
  [[nodiscard]] Link link() const;
  /// That of another branch.
  [[nodiscard]] Link link_of(uint32_t branch);
  /// Whether time has been moved since the run was loaded.
  [[nodiscard]] bool was_watched() const { return was_watched_; }
  /// For what leaves the run at its place: trying out, prolonging, a digest.
  [[nodiscard]] Session& session_in_place() { return *session_; }

  /// `seconds` since the last call. True if there is something new to draw.
  bool tick(double seconds);
  [[nodiscard]] Motion motion() const { return motion_; }
  [[nodiscard]] bool is_moving() const { return motion_ != Motion::kNone; }
  /// The step that it travels to; 0: that is not known.
  [[nodiscard]] uint64_t destination() const { return destination_; }
  /// How far the slow motion of the last step has come, from 0 to 1; 1 at rest.
  [[nodiscard]] float arrival() const;
  /// The virtual time to be drawn, in ns: it glides to that of the session after a step.
  [[nodiscard]] double shown_ns() const;

  /// From the end it begins again.
  void set_playing(bool playing);
  void step();
  void step_back();
  void seek(uint64_t position);
  /// Back to where there is first something to see: of a cluster, where it runs.
  void begin_again();
  void run_to_end() {
    hurry([](const Session&) { return false; });
  }
  void hurry(Goal goal);
  /// The same; if the run ends before, says `missed` and goes back to where it was.
  void find(Goal goal, std::string missed);
  /// Plays on, faster and faster. If the run ends before, says `missed`.
  void play_until(Goal goal, std::string missed);
  /// To the next step of the story.
  void follow_story();

  /// How fast this run plays; clusters and programs have paces of their own.
  [[nodiscard]] Tempo tempo() const;
  void set_tempo(Tempo tempo);

  void intervene(const std::string& input);
  /// The history as it is with other inputs, up to the present time: a branch of its own, named by
  /// `cause`.
  void change_inputs(std::vector<engine::Input> inputs, const std::string& cause);
  void switch_branch(uint32_t branch);

  [[nodiscard]] const std::vector<Stop>& stops() const { return stops_; }
  /// Playing stops at what `words` mean; see stops.h.
  void add_stop(std::string words);
  void switch_stop(size_t index);
  void remove_stop(size_t index);
  /// Of this branch, by their steps.
  [[nodiscard]] const std::vector<Bookmark>& bookmarks() const {
    return bookmarks_[session_->timeline().active_branch()];
  }
  /// Marks this step, or takes its mark away.
  void switch_bookmark();
  void remove_bookmark(uint64_t step);

 private:
  /// What a second brings; with neither, as much as there is time for.
  struct Rate {
    double steps = 0;
    double ns = 0;
  };
  [[nodiscard]] Rate rate() const;
  void begin(Motion motion, Goal goal = {});
  void play(double seconds);
  void travel(double budget_ms);
  void look_out();
  /// After what may have left `branch` for a new one.
  void follow_fork(uint32_t branch);
  /// Lets shown_ns() go from `from_ns` to the session's time.
  void glide(double from_ns, double seconds);

  Settings& settings_;
  Notices& notices_;
  std::unique_ptr<Session> session_;
  std::vector<Stop> stops_;
  mutable std::map<uint32_t, std::vector<Bookmark>> bookmarks_;  // by branch
  Tempo fitting_;  // while the visitor has chosen none

  bool was_watched_ = false;
  Motion motion_ = Motion::kNone;
  Goal goal_;
  std::string missed_;
  std::optional<uint64_t> return_to_;  // if nothing is found
  uint64_t destination_ = 0;
  engine::Instant opens_at_;  // of a cluster that has come up
  Lookout lookout_;
  double moved_seconds_ = 0;
  double played_to_ns_ = 0;  // with a pace of virtual time
  double owed_steps_ = 0;

  double glide_from_ns_ = 0;
  double glide_seconds_ = 0;
  double glide_left_ = 0;    // seconds
  uint64_t glide_move_ = 0;  // the session's move that it follows
};

}  // namespace web
