// web/shell/commands.h: everything that can be done with a key, as one table.
//
// Buttons, keys, the command palette and the mirror all take label, shortcut and action from here.

#pragma once

#include <imgui.h>

#include <span>
#include <string_view>

#include "web/ui/icons.h"

namespace web {

class App;

inline bool always_can(const App& /*app*/) {
  return true;
}

struct Command {
  const char* id;        // "step": also the id of its button, in the mirror too
  const char* label;     // "Step forward"
  const char* shortcut;  // as people read it: "."
  ImGuiKeyChord key;
  void (*run)(App& app);
  ui::Icon icon = ui::Icon::kNone;
  bool (*enabled)(const App& app) = always_can;
  ImGuiKeyChord other_key = 0;
  bool repeats = false;    // while the key is held
  bool is_global = false;  // also while the first screen lies over the run
};

std::span<const Command> commands();
/// REQUIRES: there is one.
const Command& command(std::string_view id);
/// Its button. Runs the command after this frame.
void command_button(App& app, std::string_view id);
/// Runs those whose keys are pressed, after this frame.
void handle_keys(App& app);

}  // namespace web
