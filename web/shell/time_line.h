// web/shell/time_line.h: history as one line that can be dragged along.
//
// Above it, words say what the story, the stage and the visitor have marked so far.

#pragma once

#include <vector>
#include "web/run/time_scale.h"
#include "web/stages/stage.h"

namespace web::shell {

/// `marks` are those of the stage.
void draw_time_line(App& app, const TimeScale& scale, std::vector<stages::Mark> marks,
                    const ui::Rect& room);

}  // namespace web::shell
