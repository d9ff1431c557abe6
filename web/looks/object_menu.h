// web/looks/object_menu.h: what can be asked about an object of a cluster, and done to it.

#pragma once

#include <string>
#include <vector>

#include "web/app/app.h"

namespace web {

/// Empty if no object of that key's kind is there.
ObjectName object_name(const Session& session, const std::string& key);

/// A change by kubectl.
struct ObjectCommand {
  const char* id;
  const char* label;
  std::string arguments;
};
std::vector<ObjectCommand> object_commands(const Session& session, const std::string& key);

/// Those, with questions; of a node also what can be done to its machine.
Menu object_menu(const Session& session, const std::string& key);

}  // namespace web
