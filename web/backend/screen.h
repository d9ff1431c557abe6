// web/backend/screen.h: a window with SDL2, OpenGL and ImGui, the part that browser and desktop
// share.
//
// ImGui's units are CSS pixels: `density` pixels of the screen are one of them, and letters are
// made at that density. Does not: decide when to draw.

#pragma once

#include <SDL.h>

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "web/shell/shell.h"
#include "web/ui/mirror.h"

namespace web::backend {

struct Pixels {
  int width = 0;
  int height = 0;
  std::vector<uint8_t> rgb;  // rows from the top
};

class Screen {
 public:
  Screen() = default;
  ~Screen();
  Screen(const Screen&) = delete;
  Screen& operator=(const Screen&) = delete;

  /// False and a message if the machine cannot show it. `width` and `height` in CSS pixels.
  bool open(int width, int height, float density, std::string& problem);

  /// Hands the waiting events to ImGui. True if there were any.
  bool poll();
  [[nodiscard]] bool wants_to_quit() const { return quit_; }
  /// The path of a file that was dropped on the window.
  std::optional<std::string> take_dropped() { return std::exchange(dropped_, std::nullopt); }

  /// The size in CSS pixels, and how many pixels of the screen make one. True if that is a change.
  bool resize(float width, float height, float density);
  /// Makes a frame, which paint() then hands to the graphics card.
  void compose(shell::Shell& shell, ui::Mirror& mirror, const ui::TextHost& host);
  /// How many CSS pixels one of ImGui's units was in that frame.
  [[nodiscard]] float zoom() const { return zoom_; }
  void paint();
  /// Whether ImGui still holds back input for later frames, as it does with quick presses of a key.
  [[nodiscard]] bool has_input_left() const;
  void show();
  /// What was painted last. REQUIRES: before show().
  [[nodiscard]] Pixels read() const;
  [[nodiscard]] SDL_Window* window() const { return window_; }

 private:
  SDL_Window* window_ = nullptr;
  SDL_GLContext context_ = nullptr;
  float width_ = 0;
  float height_ = 0;
  float density_ = 1;
  float zoom_ = 1;
  ImU32 first_new_event_ = 0;
  bool quit_ = false;
  std::optional<std::string> dropped_;
};

}  // namespace web::backend
