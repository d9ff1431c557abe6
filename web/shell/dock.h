// web/shell/dock.h: six doors at the edge of the stage, and the panel that one of them opens.

#pragma once

#include "web/app/app.h"

namespace web::shell {

/// A column, or a row where `room` is wider than high.
void draw_dock(App& app, const ui::Rect& room);
/// Whether the desk names a panel that can lie beside the stage of this run.
bool has_door(const App& app);
/// REQUIRES: has_door().
void draw_door(App& app, const ui::Rect& room);

}  // namespace web::shell
