// web/shell/time_bar.h: the bar below: a step back, play, a step on, when it is, the line, the
// pace.

#pragma once

#include <string>
#include <vector>
#include "web/run/time_scale.h"
#include "web/stages/stage.h"

namespace web::shell {

class TimeBar {
 public:
  /// In another page the way to the whole playground takes the place of the pace.
  void draw(App& app, const ui::Rect& room, std::vector<stages::Mark> marks, bool is_embedded);

 private:
  void tell_place(const App& app);

  TimeScale scale_;
  std::string announced_;
};

}  // namespace web::shell
