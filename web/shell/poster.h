// web/shell/poster.h: a small picture of a run at one moment, drawn by its own stage.

#pragma once

#include <memory>
#include <string_view>
#include "web/shell/stage_view.h"

namespace web::shell {

class Poster {
 public:
  /// Shows where the run of that link ends.
  explicit Poster(std::string_view link_words);

  [[nodiscard]] const std::string& scenario() const { return link_.scenario; }
  [[nodiscard]] bool is_ready() const { return is_ready_; }
  /// Runs a slice further.
  void prepare();
  /// Nothing before it is ready, and nothing for the mirror.
  void draw(App& app, const ui::Rect& room);

 private:
  Link link_;
  std::unique_ptr<Session> session_;
  StageView view_;
  bool is_ready_ = false;
};

}  // namespace web::shell
