// web/ui/ui.h: the controls of the playground. Each call draws with ImGui and records the mirror.
//
// Every control has an id that is stable from frame to frame; the mirror publishes it, and an
// action posted for that id works exactly as a click would. Controls in a panel that is hidden
// behind a tab are still recorded and still act. Does not: keep state between frames, other than
// what ImGui keeps.

#pragma once

#include <imgui_internal.h>

#include <functional>
#include <span>
#include <string>
#include <string_view>

#include "web/ui/icons.h"
#include "web/ui/language.h"
#include "web/ui/mirror.h"
#include "web/ui/theme.h"

namespace web::ui {

/// A rectangle of the screen in CSS pixels.
using Rect = ImRect;

/// Narrower than this, a window is that of a phone.
inline constexpr float kPhone = 600.0F;

/// A prompt keeps the keyboard after Enter, and has a use for Tab.
enum class Editor : uint8_t { kLine, kCode, kPrompt };

/// What a host offers to text fields. If `edit` is empty, ImGui edits the text itself.
struct TextHost {
  /// Shows the platform's own editor over `rect` for the control `id`. It posts `set` actions.
  std::function<void(std::string_view id, std::string_view label, const Rect& rect,
                     std::string_view value, Editor editor)>
      edit;
  /// Takes that editor away.
  std::function<void()> stop;
  /// Tells the editor over `id` of mistakes and of what may be written; see code.cpp.
  std::function<void(std::string_view id, const std::string& advice)> advise;
};

/// Must enclose all other calls of a frame.
void begin_frame(Mirror& mirror, const TextHost& host);
void end_frame();
Mirror& mirror();
const TextHost& text_host();
/// Whether what is drawn now can be seen: false in a hidden tab.
bool visible();
/// Where the present window is drawn.
inline ImDrawList& canvas() {
  return *ImGui::GetWindowDrawList();
}

/// A titled part of the mirror for as long as it lives. Draws nothing.
class Region {
 public:
  Region(std::string_view id, std::string_view label, Role role = Role::kRegion);
  ~Region() { mirror().close(); }
  Region(const Region&) = delete;
  Region& operator=(const Region&) = delete;
};

/// Letters of a style and colour for as long as it lives.
class Letters {
 public:
  Letters(Style style, ImU32 color);
  ~Letters();
  Letters(const Letters&) = delete;
  Letters& operator=(const Letters&) = delete;
};

struct OverlayOptions {
  ImVec2 padding{0, 0};
  float rounding = 8;
  float border = 0;
  ImU32 ground = colors.panel;
  bool scrolls = false;
  ImGuiWindowFlags flags = 0;  // besides those that all have
};
/// A window that is not docked, for as long as it lives: a bar, a menu, what lies over the panels.
class Overlay {
 public:
  Overlay(const char* name, const OverlayOptions& options);
  ~Overlay();
  Overlay(const Overlay&) = delete;
  Overlay& operator=(const Overlay&) = delete;
};
/// Whether the pointer was pressed outside the present window.
bool is_clicked_beside();

struct ButtonOptions {
  std::string label = {};
  Icon icon = Icon::kNone;
  std::string tooltip = {};   // empty: none, or the label if only the icon is shown
  std::string shortcut = {};  // shown in the tooltip, told to the mirror
  bool icon_only = false;
  bool enabled = true;
  bool primary = false;
  bool quiet = false;  // no background until hovered
  bool is_toggle = false;
  bool on = false;
  float width = 0;  // 0: as its contents need
  float height = kControlHeight;
};
bool button(std::string_view id, const ButtonOptions& options);
/// A quiet one that shows its icon alone.
bool icon_button(std::string_view id, Icon icon, std::string_view label, ImVec2 size,
                 std::string_view tooltip = {}, bool enabled = true);

/// A part of the window that can be clicked. The caller draws what it shows over its ground.
struct Spot {
  ImVec2 at = {};
  ImVec2 to = {};
  bool is_clicked = false;
  bool is_hovered = false;
};
struct SpotOptions {
  float chosen = 0;  // how strongly the ground has the colour of what is chosen
  float hover = 0;   // ... that of what is under the pointer
  float rounding = 6;
  bool enabled = true;
};
Spot spot(std::string_view id, ImVec2 size, const SpotOptions& options = {});

/// A button of the mirror alone: what stands for it is drawn elsewhere. True if it was clicked.
bool mirrored_button(std::string_view id, std::string_view label, bool on = false,
                     bool enabled = true);
/// The same as an item of a list.
bool mirrored_item(std::string_view id, std::string_view label, bool on = false);
/// Words of the mirror alone.
void tell(std::string_view id, std::string_view words, Role role = Role::kText);

struct SliderOptions {
  std::string label = {};
  std::string value_text = {};
  double min = 0;
  double max = 1;
  float width = 140;
};
/// Moves in whole numbers. True if `value` changed.
bool slider(std::string_view id, const SliderOptions& options, double& value);

/// A drop-down list. True if `selected` changed.
bool choice(std::string_view id, std::string_view label, std::span<const std::string> options,
            size_t& selected, float width);

/// True when the user is done and `value` has changed.
bool text_field(std::string_view id, std::string_view label, std::string& value, float width);

/// A field that tells each change at once. The platform's editor also posts `input` and `key`
/// actions.
bool search_field(std::string_view id, std::string_view label, std::string& value, float width,
                  bool opening = false);
/// The same for commands. Returns the key that was pressed: Enter, Tab, ArrowUp, ArrowDown or none.
std::string prompt_field(std::string_view id, std::string_view label, std::string& value,
                         float width, bool opening);
/// Whether Enter was pressed in the field `id`, which was drawn just now.
bool is_entered(std::string_view id);
/// Takes the platform's editor away, if one is shown.
void stop_editing();

void heading(std::string_view id, std::string_view text);
/// What a panel or a card is about: a heading of one line, cut to fit.
void title(std::string_view id, std::string_view text, float size = kTextSize);
/// Wrapped at the panel's edge, in secondary colour.
void note(std::string_view id, std::string_view words);
/// A small coloured capsule. Not mirrored: what it says is said by its surroundings.
void badge(std::string_view words, ImU32 color);
/// What an empty panel says.
void empty_panel(std::string_view id, std::string_view words);
/// A sign with its words, in a row of such; `draw` gets the middle of the sign. `gaps` are how far
/// the words are from where it begins, and the next one from the words. Not mirrored.
void legend(std::string_view words, ImU32 color, ImVec2 gaps,
            const std::function<void(ImVec2 middle)>& draw);

/// The ring around the control that a keyboard has reached in the mirror. Each control calls it:
/// the mirror learns from it where the control is.
void focus_ring(std::string_view id, const Rect& rect, float rounding);
void tooltip(std::string_view words, std::string_view shortcut = {});
/// The same for the last control, once the pointer rests on it.
void hint(std::string_view words);

/// Words as they are, at the cursor. Not mirrored.
void write(std::string_view words, Style style, ImU32 color);
/// The same anywhere in the window, cut to `room` unless that is 0. Returns where they end.
float draw_text(ImVec2 at, std::string_view words, Style style, ImU32 color, float room = 0);
/// The same around `middle`; what does not fit `room` is cut out of their middle.
void draw_centered(ImVec2 middle, std::string_view words, Style style, ImU32 color, float room = 0);
/// What is not there is drawn in dashes.
void draw_dashed(ImVec2 from, ImVec2 to, ImU32 color, float width);
void draw_dashed(const Rect& frame, ImU32 color, float rounding, float width);
/// How much room words take.
ImVec2 text_size(std::string_view words);
ImVec2 text_size(std::string_view words, Style style);

/// A finger that moves over a panel scrolls it, as people expect of a screen. Called after all
/// controls of a frame.
void scroll_by_touch();
/// The control that is held now (a slider, the timeline) follows the finger itself.
void keep_drag();
/// Whether the last control's menu is asked for: by the right button, or by a long press.
bool is_asked_for_menu();
/// Whether the button or the finger was lifted now where it had gone down: a click, not a drag.
bool is_tapped();

/// Text in the current letters, wrapped at `width`, with room between its lines. Both return the
/// height.
float draw_paragraph(ImVec2 at, float width, std::string_view words, ImU32 color);
float paragraph_height(float width, std::string_view words);
/// The same at the cursor, as wide as the panel. Not mirrored.
void paragraph(std::string_view words);
void paragraph(std::string_view words, Style style, ImU32 color);
/// What programs print, at the cursor. Lines in columns are not wrapped: a window with a horizontal
/// scrollbar leads to their ends. Not mirrored.
void printed(std::string_view text);

/// Small and pale beside a name that ends at `at`, as far as there is room up to `right`.
void draw_aside(std::string_view words, ImVec2 at, float right);

/// Cut with an ellipsis so that it fits `width` in the current letters.
std::string fitted(std::string_view words, float width);
/// The same for a paragraph of at most so many lines.
std::string fitted_lines(std::string_view words, float width, size_t lines);
/// Cut in its middle instead, for names.
std::string fitted_middle(std::string_view words, float width);
/// Cut at its front instead, for what matters most at its end.
std::string fitted_end(std::string_view words, float width);

}  // namespace web::ui

namespace web {
// Whoever draws needs them.
using ui::canvas;
using ui::colors;
}  // namespace web
