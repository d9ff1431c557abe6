#include "web/app/desk.h"

#include <utility>

#include "web/app/app.h"

namespace web {

void Menu::add(std::string id, std::string label, Change change) {
  items.push_back({std::move(id), std::move(label), std::move(change)});
}

void Menu::add(std::string id, std::string label, std::string input) {
  add(std::move(id), std::move(label),
      [text = std::move(input)](App& app) { app.player.intervene(text); });
}

void Desk::show(std::string panel) {
  gallery_open = false;
  if (more_open) {
    to_front.push_back(std::move(panel));
  } else {
    door = std::move(panel);
  }
}

void Desk::open_menu(Menu what, const ui::Rect& thing) {
  menu = std::move(what);
  menu_thing = thing;
  menu_is_new = true;
}

}  // namespace web
