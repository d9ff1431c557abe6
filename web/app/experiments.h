// web/app/experiments.h: what stays when a knob, the seed or the text is changed.
//
// The run before stays alive and keeps step with the watched one. Of those before it the links
// stay, from which they come back with all that was done on the branch that was watched.

#pragma once

#include <memory>
#include <string>
#include <vector>
#include "web/run/incidents.h"
#include "web/run/sweep.h"
#include "web/run/time_scale.h"

namespace web {

class Experiments {
 public:
  struct Earlier {
    Link link;
    std::string title;
  };

  /// Puts that run beside the watched one, or none; the one that was there joins the earlier ones.
  void put_beside(std::unique_ptr<Session> session);
  std::unique_ptr<Session> take_beside() { return std::move(beside_); }
  /// Null: none.
  [[nodiscard]] const Session* beside() const { return beside_.get(); }
  /// The latest first; of all scenarios.
  [[nodiscard]] const std::vector<Earlier>& earlier() const { return earlier_; }
  void remember(const Session& session);

  /// Whether the run beside has yet to come to the watched one's moment.
  [[nodiscard]] bool lags(const Session& watched) const;
  /// Goes a slice of that way.
  void keep_step(const Session& watched);

  struct Both {
    std::span<const Incident> before;
    std::span<const Incident> now;
  };
  /// REQUIRES: a run is beside.
  Both incidents(const Session& watched) { return {before_.of(*beside_), now_.of(watched)}; }

  Sweep sweep;
  bool sweep_is_stopped = false;
  bool sweep_is_seen = false;  // in the last frame: it runs only then

 private:
  std::unique_ptr<Session> beside_;
  std::vector<Earlier> earlier_;
  TimeScale watched_scale_;
  TimeScale beside_scale_;
  std::pair<uint64_t, uint64_t> followed_;  // serial and move of the watched run
  Incidents before_;
  Incidents now_;
};

/// What `run` has otherwise than `other`: `LOCKED=false, seed 3`. Null: than the scenario says.
std::string what_differs(const Session& run, const Session* other);

}  // namespace web
