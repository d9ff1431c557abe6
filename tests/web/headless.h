// tests/web/headless.h: the whole page without a screen, used through its mirror and a pointer.

#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "web/app/app.h"

namespace web {

namespace shell {
class Shell;
}

/// One at a time. Each action returns when the page has come to rest.
class Headless {
 public:
  /// An empty link: the gallery.
  explicit Headless(std::string_view link, ImVec2 size = {1366, 650}, const char* language = "en");
  ~Headless();
  Headless(const Headless&) = delete;
  Headless& operator=(const Headless&) = delete;

  App& app();
  [[nodiscard]] const std::vector<ui::Node>& nodes() const { return mirror_.nodes(); }
  /// Null if the mirror has none.
  [[nodiscard]] const ui::Node* find(std::string_view id) const;
  /// Labels and values of all nodes whose ids begin so, a line each.
  [[nodiscard]] std::string words(std::string_view prefix) const;

  void click(std::string_view id) { post(id, "click", ""); }
  void post(std::string_view id, std::string_view kind, std::string_view value);
  /// With the mouse, where it is drawn. Fails if that is out of sight.
  void press(std::string_view id, ImGuiMouseButton button = ImGuiMouseButton_Left);
  void key(ImGuiKey key);
  void resize(ImVec2 size);
  /// After a change made through app().
  void settle();

 private:
  void frame();

  std::unique_ptr<shell::Shell> shell_;
  ui::Mirror mirror_;
};

}  // namespace web
