// web/shell/frame.h: how the window is shared between top bar, stage, door, dock, story and time.
//
// It knows no subject. A part without room has an empty rectangle.

#pragma once

#include "web/ui/ui.h"

namespace web::shell {

struct FrameOptions {
  ImVec2 window;
  float story_height = 0;
  bool has_door = false;
  bool is_door_wide = false;  // for tables that programs print
  bool is_embedded = false;
};

struct Frame {
  ui::Rect top;
  ui::Rect stage;
  ui::Rect door;
  ui::Rect dock;
  ui::Rect story;
  ui::Rect time;
};

inline constexpr float kMargin = 8;
inline constexpr float kRounding = 10;
/// Lower than this, a window has the stage, a line of story and time alone.
inline constexpr float kLow = 480;

Frame frame_of(const FrameOptions& options);
inline bool has_room(const ui::Rect& part) {
  return part.GetWidth() > 0 && part.GetHeight() > 0;
}

/// The window of one part, for as long as it lives.
ui::Overlay part_window(const char* name, const ui::Rect& where, ui::OverlayOptions options);

}  // namespace web::shell
