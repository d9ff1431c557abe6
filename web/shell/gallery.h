// web/shell/gallery.h: the first screen: three stories to begin with, and all others by subject.

#pragma once

#include <string>
#include <vector>
#include "web/shell/catalogue.h"
#include "web/shell/poster.h"

namespace web::shell {

class Gallery {
 public:
  Gallery();

  /// Whether pictures are still being made; prepare() goes on with them.
  [[nodiscard]] bool is_busy() const { return !posters_.back().is_ready(); }
  void prepare();
  /// `has_run`: there is one to go back to.
  void draw(App& app, const ui::Rect& room, bool has_run);

 private:
  void draw_welcome(App& app, bool has_run);
  void draw_cards(App& app);
  void draw_subjects(App& app) const;

  std::vector<Poster> posters_;
  std::string query_;
};

}  // namespace web::shell
