// web/looks/menus.h: what can be done to machines and links, wherever they are drawn.
//
// REQUIRES: the machines are in the session's network.

#pragma once

#include <vector>

#include "web/app/app.h"

namespace web {

Menu machine_menu(const Session& session, uint32_t id);
Menu link_menu(const Session& session, uint32_t from, uint32_t to);
/// Of machines that were caught together.
Menu group_menu(const Session& session, const std::vector<uint32_t>& group);

}  // namespace web
