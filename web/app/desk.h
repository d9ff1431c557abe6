// web/app/desk.h: what is open beside and over the stage.
//
// Stages and panels say here what they want shown; the shell finds the room for it.

#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "web/app/kubernetes.h"
#include "web/ui/ui.h"

namespace web {

class App;
/// Made between two frames.
using Change = std::function<void(App&)>;

/// What can be done to one thing.
struct Menu {
  struct Item {
    std::string id;  // the mirror has it as "menu.ID"
    std::string label;
    Change change;
  };
  std::string title;
  std::vector<std::string> lines = {};  // that describe the thing
  std::vector<Item> items = {};

  void add(std::string id, std::string label, Change change);
  /// An item that gives the run this input: "crash node-1".
  void add(std::string id, std::string label, std::string input);
};

/// What the lanes show of history. Zoom 0: as much as fits.
struct LanesView {
  float pixels_per_step = 0;
  double first_step = 0;
  bool follow = true;
};

struct Desk {
  /// Shows a panel: beside the stage, or under More before those that share its tab bar.
  void show(std::string panel);
  /// It lies beside `thing`, never over it.
  void open_menu(Menu what, const ui::Rect& thing);

  std::string door;                   // the panel beside the stage; empty: none
  bool more_open = false;             // all panels at once, in the stage's place
  std::vector<std::string> to_front;  // panels under More that are yet to come there
  std::string in_front;               // and those that are: "source,charts"
  bool gallery_open = false;
  bool palette_open = false;
  std::optional<size_t> tour_step;
  std::optional<Menu> menu;
  ui::Rect menu_thing;
  bool menu_is_new = false;

  // How panels were left; each run begins anew.
  LanesView lanes;
  ObjectsView objects;
};

}  // namespace web
