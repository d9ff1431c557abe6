// web/shell/shell.h: the playground, without a screen to be on.
//
// A backend calls tick() as often as the screen refreshes and draw() when there is something new to
// see. What should leave the program (the address, settings, files) it takes from app().

#pragma once

#include <optional>
#include <string>
#include "web/app/app.h"
#include "web/shell/gallery.h"
#include "web/shell/palette.h"
#include "web/shell/story.h"
#include "web/shell/time_bar.h"
#include "web/shell/tour.h"
#include "web/shell/worlds.h"

namespace web::shell {

class Shell {
 public:
  struct Start {
    std::string settings = {};  // as settings_text() wrote them
    bool system_dark = true;
    bool reduces_motion = false;
    std::string system_language = "en";
    bool is_embedded = false;  // in somebody else's page: stage, story and time alone
  };
  /// Shows the gallery until app() opens something.
  explicit Shell(const Start& start);

  [[nodiscard]] App& app() { return app_; }
  /// `seconds` since the last call. True if there is something new to draw.
  bool tick(double seconds);
  /// Between ImGui::NewFrame() and ImGui::Render().
  void draw(ui::Mirror& mirror, const ui::TextHost& host);
  /// Whether it is on its way to what was asked for.
  [[nodiscard]] bool is_busy() const;
  /// Whether tick() may change something although nobody does anything.
  [[nodiscard]] bool changes_by_itself() const;
  /// How much larger everything is to be drawn in a window of that width.
  [[nodiscard]] float zoom(float width) const;

  /// Compares the arena's pages before and after the next frame.
  void check_next_frame() { check_ = Check::kAsked; }
  /// "unchanged", "changed", or "pending" until a frame was drawn.
  [[nodiscard]] const char* check_result() const;

 private:
  enum class Check : uint8_t { kNone, kAsked, kUnchanged, kChanged };

  void draw_parts();
  void draw_run(const Frame& frame);
  [[nodiscard]] bool sweeps() const;

  App app_;
  Gallery gallery_;
  Worlds worlds_;
  Story story_;
  TimeBar time_bar_;
  Tour tour_;
  std::optional<Palette> palette_;
  bool is_embedded_;
  bool has_run_ = false;  // one was watched
  std::optional<bool> drawn_dark_;
  bool has_changed_ = false;  // after the last frame
  Check check_ = Check::kNone;
};

}  // namespace web::shell
