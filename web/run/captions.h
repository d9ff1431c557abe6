// web/run/captions.h: the short words that stand beside packets and calls.

#pragma once

#include <string>
#include <string_view>

#include "engine/world/time.h"

namespace web {

/// Translates a list whose entries stand between middle dots, entry by entry.
std::string tr_parts(std::string_view list);
/// Three digits of it, and from a second on milliseconds: `41.3ms`, `3.061s`.
std::string rough_time(engine::Duration length);

}  // namespace web
