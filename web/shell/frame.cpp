#include "web/shell/frame.h"

namespace web::shell {

Frame frame_of(const FrameOptions& options) {
  constexpr float kTop = 48;
  constexpr float kDock = 76;
  constexpr float kStageLeast = 340;  // beside a door
  const ImVec2 window = options.window;
  const bool is_phone = window.x < ui::kPhone;
  const bool is_bare = options.is_embedded || window.y < kLow;
  Frame frame;
  frame.top = {0, 0, window.x, options.is_embedded ? 0 : kTop};
  ui::Rect rest(kMargin, options.is_embedded ? kMargin : kTop, window.x - kMargin, window.y);
  const auto take_foot = [&rest](float height, float gap) {
    const ui::Rect part(rest.Min.x, rest.Max.y - height, rest.Max.x, rest.Max.y);
    rest.Max.y -= height + gap;
    return part;
  };
  const auto take_side = [&rest](float width) {
    const ui::Rect part(rest.Max.x - width, rest.Min.y, rest.Max.x, rest.Max.y);
    rest.Max.x -= width + 2;
    return part;
  };
  if (is_phone && !is_bare) frame.dock = take_foot(50, 0);
  frame.time = take_foot(is_phone || is_bare ? 54 : 64, 0);
  if (options.story_height > 0) frame.story = take_foot(options.story_height, kMargin);
  if (!is_phone && !is_bare) frame.dock = take_side(kDock);
  if (options.has_door) {
    const float door = ImFloor(options.is_door_wide ? ImClamp(window.x * 0.52F, 400.0F, 900.0F)
                                                    : ImClamp(window.x * 0.35F, 400.0F, 680.0F));
    frame.door = take_side(rest.GetWidth() - door < kStageLeast ? rest.GetWidth() : door);
  }
  frame.stage = rest;
  return frame;
}

ui::Overlay part_window(const char* name, const ui::Rect& where, ui::OverlayOptions options) {
  ImGui::SetNextWindowPos(where.Min);
  ImGui::SetNextWindowSize(where.GetSize());
  options.rounding = options.ground == colors.ground ? 0 : kRounding;
  options.flags |= ImGuiWindowFlags_NoBringToFrontOnFocus | ImGuiWindowFlags_NoFocusOnAppearing;
  if (!options.scrolls) options.flags |= ImGuiWindowFlags_NoScrollWithMouse;
  return {name, options};
}

}  // namespace web::shell
