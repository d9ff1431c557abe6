// web/shell/stage_view.h: one run on its stage.

#pragma once

#include <memory>
#include <vector>
#include "web/stages/stage.h"

namespace web::shell {

/// Keeps the stage for as long as the same branch of the same run is drawn.
class StageView {
 public:
  /// Into the present window.
  void draw(stages::Scene scene);
  /// None if another history was drawn last.
  [[nodiscard]] std::vector<stages::Mark> marks(const Session& session) const;

 private:
  [[nodiscard]] bool is_of(const Session& session) const;

  std::unique_ptr<stages::Stage> stage_;
  uint64_t serial_ = 0;
  uint32_t branch_ = 0;
};

/// What is left of the present window from its cursor on.
ui::Rect rest_of_window();

}  // namespace web::shell
