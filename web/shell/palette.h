// web/shell/palette.h: scenarios, subjects, panels, commands and settings, found by typing
// (Ctrl+K).

#pragma once

#include <string>
#include "web/app/app.h"

namespace web::shell {

/// Lives while the desk says that it is open.
class Palette {
 public:
  void draw(App& app);

 private:
  std::string query_;
  size_t selected_ = 0;
  bool is_new_ = true;
};

}  // namespace web::shell
