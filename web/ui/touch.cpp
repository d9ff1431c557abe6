// A finger that moves over a panel scrolls it. Does not: zoom with two fingers.

#include "web/ui/ui.h"

namespace web::ui {
namespace {

bool g_is_kept = false;

/// The window under the finger that has something to scroll, or one around it.
ImGuiWindow* scrolled(ImGuiWindow* window) {
  while (window != nullptr && window->ScrollMax.y <= 0) {
    const bool is_child = (window->Flags & ImGuiWindowFlags_ChildWindow) != 0;
    window = is_child ? window->ParentWindow : nullptr;
  }
  return window;
}

}  // namespace

void keep_drag() {
  g_is_kept = true;
}

bool is_asked_for_menu() {
  constexpr float kLongSeconds = 0.4F;
  if (ImGui::IsItemClicked(ImGuiMouseButton_Right)) return true;
  const bool is_long = ImGui::IsItemActive() &&
                       ImGui::GetIO().MouseDownDuration[0] > kLongSeconds &&
                       !ImGui::IsMouseDragging(ImGuiMouseButton_Left);
  if (is_long) ImGui::ClearActiveID();  // lifting the finger is no click then
  return is_long;
}

bool is_tapped() {
  const ImGuiIO& io = ImGui::GetIO();
  const float far = io.MouseDragThreshold * io.MouseDragThreshold;
  return ImGui::IsMouseReleased(ImGuiMouseButton_Left) && io.MouseDragMaxDistanceSqr[0] < far;
}

void scroll_by_touch() {
  static ImGuiID held = 0;  // the window that follows until the finger is lifted
  const ImGuiIO& io = ImGui::GetIO();
  const bool is_touched = io.MouseSource == ImGuiMouseSource_TouchScreen && io.MouseDown[0];
  if (!is_touched || g_is_kept) {
    if (!is_touched) held = 0;
    if (!is_touched) g_is_kept = false;
    return;
  }
  constexpr float kBeginsAt = 8.0F;
  if (held == 0) {
    if (!ImGui::IsMouseDragging(ImGuiMouseButton_Left, kBeginsAt)) return;
    const ImGuiWindow* const window = scrolled(ImGui::GetCurrentContext()->HoveredWindow);
    if (window == nullptr) return;
    held = window->ID;
    ImGui::ClearActiveID();  // what was touched first is not pressed
  }
  ImGuiWindow* const window = ImGui::FindWindowByID(held);
  if (window != nullptr) ImGui::SetScrollY(window, window->Scroll.y - io.MouseDelta.y);
}

}  // namespace web::ui
