// web/shell/worlds.h: the watched run on its stage, and the run before beside it if there is one.

#pragma once

#include <optional>
#include <vector>
#include "web/shell/stage_view.h"

namespace web::shell {

class Worlds {
 public:
  /// Into the rest of the present window.
  void draw(App& app);
  /// Those of the watched run's stage, and the first difference.
  [[nodiscard]] std::vector<stages::Mark> marks(const App& app) const;

 private:
  struct World {
    StageView view;
    std::pair<uint64_t, uint64_t> judged;  // serial and move
    sim::scenario::Outcome outcome;
  };
  void draw_heading(App& app, ui::Rect& room);
  static void draw_world(App& app, World& world, bool is_watched, const ui::Rect& room);

  World watched_;
  World beside_;
  std::optional<Incident> difference_;
};

}  // namespace web::shell
