// web/shell/layout.h: all panels at once, under More, and where they are until somebody moves them.

#pragma once

#include <functional>
#include "web/panels/panels.h"

namespace web::shell {

/// Draws every panel in its window, those hidden behind a tab into the mirror only. Arranges them
/// anew when the window changes between narrow and wide, or when asked to. `draw_own` is called
/// for those that the shell draws.
void draw_all_panels(App& app, const ui::Rect& room,
                     const std::function<void(const panels::Panel&)>& draw_own);
/// In each frame without them: they stay as they were left.
void keep_panels();

}  // namespace web::shell
