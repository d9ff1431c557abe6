// web/shell/top_bar.h: where the visitor is, and the controls that belong to the whole page.

#pragma once

#include "web/app/app.h"

namespace web::shell {

void draw_top_bar(App& app, const ui::Rect& room);

}  // namespace web::shell
