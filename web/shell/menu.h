// web/shell/menu.h: what can be done to a thing, beside it and inside the window.

#pragma once

#include "web/app/app.h"

namespace web::shell {

/// The desk's menu, if it has one. A click beside it or Escape closes it.
void draw_menu(App& app);
/// Where a box of that size lies beside `thing`: to its right or left, else below or above.
ImVec2 place_beside(const ui::Rect& thing, ImVec2 size);

}  // namespace web::shell
