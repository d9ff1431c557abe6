// engine/view/context_view.h: a picture of one context, without looking at the whole world.

#pragma once

#include <optional>

#include "engine/view/view.h"

namespace engine {

/// Nothing if no context of that id is alive. Takes time for each younger object.
/// REQUIRES: called between steps, outside any scope.
std::optional<ContextView> look_at_context(const World& world, uint32_t id);

}  // namespace engine
