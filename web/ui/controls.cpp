// web/ui/controls.cpp: the controls that can be operated: button, slider, list, text field.
//
// Each takes the mirror's action first, then the mouse's, and answers the same for both.

#include <misc/cpp/imgui_stdlib.h>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <string>

#include "web/ui/ui.h"

namespace web::ui {
namespace {

struct Contents {
  float width = 0;
  ImVec2 text;
};

constexpr float kIconSize = 13.0F;
constexpr float kIconGap = 7.0F;

Contents measure(const ButtonOptions& options) {
  Contents contents;
  if (!options.icon_only) {
    contents.text = ImGui::CalcTextSize(options.label.c_str());
    contents.width = contents.text.x;
  }
  if (options.icon != Icon::kNone) contents.width += kIconSize + (options.icon_only ? 0 : kIconGap);
  return contents;
}

struct ButtonColors {
  ImU32 ground;
  ImU32 ink;
};

ButtonColors colors_of(const ButtonOptions& options, bool hovered, bool held) {
  if (!options.enabled) return {options.quiet ? 0 : faded(colors.raised, 0.5F), colors.faint};
  if (options.primary)
    return {held || hovered ? faded(colors.accent, 0.85F) : colors.accent, colors.on_accent};
  if (options.on) return {faded(colors.accent, hovered ? 0.28F : 0.18F), colors.accent};
  if (held) return {colors.pressed, colors.text};
  if (hovered) return {colors.hover, colors.text};
  return {options.quiet ? 0 : colors.raised, options.quiet ? colors.muted : colors.text};
}

void draw_button(const ButtonOptions& options, const Contents& contents, const Rect& rect,
                 const ButtonColors& shown) {
  const float rounding = options.primary && options.icon_only ? 100.0F : 6.0F;
  if (shown.ground != 0) canvas().AddRectFilled(rect.Min, rect.Max, shown.ground, rounding);
  const float middle = rect.GetCenter().y;
  float x = rect.GetCenter().x - contents.width * 0.5F;
  if (options.icon != Icon::kNone) {
    const float size = options.primary && options.icon_only ? kIconSize + 2 : kIconSize;
    draw_icon(options.icon, {x + kIconSize * 0.5F, middle}, size, shown.ink);
    x += kIconSize + kIconGap;
  }
  if (!options.icon_only) {
    canvas().AddText({x, std::floor(middle - contents.text.y * 0.5F)}, shown.ink,
                     options.label.c_str());
  }
}

Rect item_rect() {
  return {ImGui::GetItemRectMin(), ImGui::GetItemRectMax()};
}

struct Field {
  Rect rect;
  bool is_pressed = false;
};

/// What lists and fields have in common: a frame with words in it that can be pressed.
Field field(std::string_view id, float width, std::string_view words, float room, ImU32 color,
            bool is_open, ImGuiMouseCursor cursor) {
  const std::string imgui_id(id);
  const bool pressed = ImGui::InvisibleButton(imgui_id.c_str(), {width, kControlHeight});
  const Rect rect = item_rect();
  const bool hovered = ImGui::IsItemHovered();
  canvas().AddRectFilled(rect.Min, rect.Max, hovered || is_open ? colors.hover : colors.raised, 6);
  focus_ring(id, rect, 6);
  if (hovered) ImGui::SetMouseCursor(cursor);
  const float y = std::floor((rect.Min.y + rect.Max.y - ImGui::GetTextLineHeight()) * 0.5F);
  canvas().AddText({rect.Min.x + 11, y}, color, fitted(words, room).c_str());
  return {rect, pressed};
}

/// Mirrors a text field, and takes what was written in it there, or in the platform's editor.
void take_text(std::string_view id, std::string_view label, std::string& value,
               bool is_told_early) {
  mirror().add(
      {.id = std::string(id), .role = Role::kTextbox, .label = std::string(label), .value = value});
  if (const auto set = mirror().take(id, "set")) value = *set;
  if (!is_told_early) return;
  if (const auto typed = mirror().take(id, "input")) value = *typed;
}

/// Where the host edits texts, ImGui only shows them. False: it has to edit this one, too.
bool is_edited_by_host(std::string_view id, std::string_view label, std::string_view value,
                       float width, bool opening = false, const std::string& if_empty = {},
                       Editor editor = Editor::kLine) {
  if (!text_host().edit) return false;
  const ImU32 color = value.empty() ? colors.muted : colors.text;
  const Field shown = field(id, width, value.empty() ? if_empty : value, width - 20, color, false,
                            ImGuiMouseCursor_TextInput);
  if (shown.is_pressed || opening) text_host().edit(id, tr(label), shown.rect, value, editor);
  return true;
}

}  // namespace

bool mirrored_button(std::string_view id, std::string_view label, bool on, bool enabled) {
  mirror().add({.id = std::string(id),
                .role = Role::kButton,
                .label = std::string(label),
                .disabled = !enabled,
                .on = on});
  return mirror().take_click(id) && enabled;
}

bool mirrored_item(std::string_view id, std::string_view label, bool on) {
  const Region item(std::string(id) + ".item", "", Role::kItem);
  return mirrored_button(id, label, on);
}

Spot spot(std::string_view id, ImVec2 size, const SpotOptions& options) {
  const std::string imgui_id(id);
  Spot spot{ImGui::GetCursorScreenPos()};
  size.x = std::max(size.x, 1.0F);
  spot.to = spot.at + size;
  spot.is_clicked = ImGui::InvisibleButton(imgui_id.c_str(), size) && options.enabled;
  spot.is_hovered = ImGui::IsItemHovered() && options.enabled;
  const auto paint = [&](ImU32 color, float opacity) {
    if (opacity == 0) return;
    canvas().AddRectFilled(spot.at, spot.to, faded(color, opacity), options.rounding);
  };
  paint(colors.accent, options.chosen);
  if (spot.is_hovered) paint(colors.hover, options.hover);
  if (spot.is_hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  focus_ring(id, {spot.at, spot.to}, options.rounding);
  return spot;
}

bool button(std::string_view id, const ButtonOptions& english) {
  ButtonOptions options = english;
  options.label = tr(english.label);
  mirror().add({.id = std::string(id),
                .role = options.is_toggle ? Role::kToggle : Role::kButton,
                .label = options.label,
                .shortcut = options.shortcut,
                .disabled = !options.enabled,
                .on = options.on});
  const bool asked = mirror().take_click(id) && options.enabled;
  if (!visible()) return asked;

  const float padding = options.icon_only ? 8.0F : 12.0F;
  if (options.width > 0 && !options.icon_only) {
    const float icon = options.icon == Icon::kNone ? 0 : kIconSize + kIconGap;
    options.label = fitted(options.label, options.width - padding - icon);
  }
  const Contents contents = measure(options);
  const float natural = options.icon_only ? options.height : contents.width + 2 * padding;
  const ImVec2 size(options.width > 0 ? options.width : natural, options.height);
  const std::string imgui_id(id);
  const bool clicked = ImGui::InvisibleButton(imgui_id.c_str(), size) && options.enabled;
  const bool hovered = ImGui::IsItemHovered();
  const Rect rect = item_rect();
  draw_button(options, contents, rect, colors_of(options, hovered, ImGui::IsItemActive()));
  focus_ring(id, rect, 6);
  if (hovered && options.enabled) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
  const std::string& hint =
      options.tooltip.empty() && options.icon_only ? options.label : options.tooltip;
  if (!(hint.empty() && options.shortcut.empty()) &&
      ImGui::IsItemHovered(ImGuiHoveredFlags_DelayNormal | ImGuiHoveredFlags_NoSharedDelay)) {
    tooltip(hint.empty() ? options.label : hint, options.shortcut);
  }
  return clicked || asked;
}

bool icon_button(std::string_view id, Icon icon, std::string_view label, ImVec2 size,
                 std::string_view tooltip, bool enabled) {
  ButtonOptions options{.label = std::string(label), .icon = icon, .tooltip = std::string(tooltip)};
  options.icon_only = options.quiet = true;
  options.enabled = enabled;
  options.width = size.x;
  options.height = size.y;
  return button(id, options);
}

bool slider(std::string_view id, const SliderOptions& options, double& value) {
  mirror().add({.id = std::string(id),
                .role = Role::kSlider,
                .label = options.label,
                .value = std::to_string(static_cast<long long>(value)) +
                         (options.value_text.empty() ? "" : "\t" + options.value_text),
                .min = options.min,
                .max = options.max});
  const double before = value;
  if (const auto set = mirror().take(id, "set")) value = std::strtod(set->c_str(), nullptr);
  if (visible()) {
    const std::string imgui_id(id);
    constexpr float kHeight = kControlHeight;
    ImGui::InvisibleButton(imgui_id.c_str(), {options.width, kHeight});
    const Rect rect = item_rect();
    constexpr float kKnob = 7.0F;
    const float left = rect.Min.x + kKnob;
    const float length = rect.GetWidth() - 2 * kKnob;
    if (ImGui::IsItemActive()) keep_drag();
    if (ImGui::IsItemActive() && length > 0) {
      const double part = static_cast<double>((ImGui::GetIO().MousePos.x - left) / length);
      value = options.min + ImClamp(part, 0.0, 1.0) * (options.max - options.min);
    }
    value = ImClamp(std::round(value), options.min, options.max);
    const double span = options.max > options.min ? options.max - options.min : 1;
    const float x = left + static_cast<float>((value - options.min) / span) * length;
    const float y = (rect.Min.y + rect.Max.y) * 0.5F;
    const bool lit = ImGui::IsItemHovered() || ImGui::IsItemActive();
    canvas().AddRectFilled({left, y - 2}, {left + length, y + 2}, colors.pressed, 2);
    canvas().AddRectFilled({left, y - 2}, {x, y + 2}, colors.accent, 2);
    canvas().AddCircleFilled({x, y}, lit ? kKnob : kKnob - 1, colors.accent);
    focus_ring(id, rect, 6);
    if (lit) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (!ImGui::IsItemActive()) hint(options.label);
  }
  value = ImClamp(std::round(value), options.min, options.max);
  return value != before;
}

bool choice(std::string_view id, std::string_view label, std::span<const std::string> options,
            size_t& selected, float width) {
  const std::string current = selected < options.size() ? tr(options[selected]) : std::string();
  mirror().open({.id = std::string(id),
                 .role = Role::kChoice,
                 .label = std::string(label),
                 .value = current});
  for (size_t i = 0; i < options.size(); ++i) {
    mirror().add({.id = std::string(id) + "." + std::to_string(i),
                  .role = Role::kOption,
                  .label = options[i],
                  .on = i == selected});
  }
  mirror().close();
  const size_t before = selected;
  if (const auto set = mirror().take(id, "set")) {
    for (size_t i = 0; i < options.size(); ++i) {
      if (options[i] == *set || tr(options[i]) == *set) selected = i;
    }
  }
  if (!visible()) return selected != before;

  const std::string popup = std::string(id) + ".list";
  const auto [rect, pressed] = field(id, width, current, width - 38, colors.text,
                                     ImGui::IsPopupOpen(popup.c_str()), ImGuiMouseCursor_Hand);
  draw_icon(Icon::kChevron, {rect.Max.x - 15, rect.GetCenter().y}, 9, colors.muted);
  if (!label.empty()) hint(label);
  if (pressed) ImGui::OpenPopup(popup.c_str());

  ImGui::SetNextWindowPos({rect.Min.x, rect.Max.y + 4});
  ImGui::SetNextWindowSizeConstraints({width, 0}, {1e4F, 420});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(6, 6));
  if (ImGui::BeginPopup(popup.c_str())) {
    if (ImGui::IsKeyPressed(ImGuiKey_Escape)) ImGui::CloseCurrentPopup();
    for (size_t i = 0; i < options.size(); ++i) {
      ImGui::PushID(static_cast<int>(i));
      const ImVec2 at = ImGui::GetCursorScreenPos();
      if (ImGui::Selectable("##option", i == selected, ImGuiSelectableFlags_None, {0, 28}))
        selected = i;
      const std::string words = tr(options[i]);
      const ImVec2 size = text_size(words);
      canvas().AddText(at + ImVec2(8, std::floor((28 - size.y) * 0.5F)), colors.text,
                       words.c_str());
      // The rows are drawn by hand; this makes the list as wide as its longest one.
      ImGui::SameLine(0, 0);
      ImGui::Dummy({size.x + 24, 0});
      ImGui::PopID();
    }
    ImGui::EndPopup();
  }
  ImGui::PopStyleVar();
  return selected != before;
}

bool text_field(std::string_view id, std::string_view label, std::string& value, float width) {
  const std::string before = value;
  take_text(id, label, value, false);
  if (!visible() || is_edited_by_host(id, label, value, width)) return value != before;
  const std::string imgui_id = "##" + std::string(id);
  ImGui::SetNextItemWidth(width);
  ImGui::PushStyleVar(ImGuiStyleVar_FramePadding,
                      ImVec2(11, (kControlHeight - ImGui::GetTextLineHeight()) * 0.5F));
  static std::string draft;
  static std::string draft_id;
  std::string& shown = draft_id == imgui_id ? draft : value;
  std::string copy = shown;
  const bool entered =
      ImGui::InputText(imgui_id.c_str(), &copy, ImGuiInputTextFlags_EnterReturnsTrue);
  if (ImGui::IsItemActive()) {
    draft = copy;
    draft_id = imgui_id;
  }
  if (entered || ImGui::IsItemDeactivatedAfterEdit()) value = copy;
  if (ImGui::IsItemDeactivated() || entered) draft_id.clear();
  ImGui::PopStyleVar();
  return value != before;
}

bool search_field(std::string_view id, std::string_view label, std::string& value, float width,
                  bool opening) {
  const std::string before = value;
  take_text(id, label, value, true);
  if (!visible() || is_edited_by_host(id, label, value, width, opening, tr(label))) {
    return value != before;
  }
  ImGui::SetNextItemWidth(width);
  if (opening) ImGui::SetKeyboardFocusHere();
  ImGui::InputTextWithHint(("##" + std::string(id)).c_str(), tr(label).c_str(), &value);
  return value != before;
}

std::string prompt_field(std::string_view id, std::string_view label, std::string& value,
                         float width, bool opening) {
  take_text(id, label, value, true);
  std::string key = mirror().take(id, "key").value_or("");
  if (const auto line = mirror().take(id, "enter")) {
    value = *line;
    key = "Enter";
  }
  if (!visible() || is_edited_by_host(id, label, value, width, opening, tr(label), Editor::kPrompt))
    return key;
  const std::string imgui_id = "##" + std::string(id);
  ImGuiInputTextState* const state = ImGui::GetInputTextState(ImGui::GetID(imgui_id.c_str()));
  if (opening && state != nullptr) state->ReloadUserBufAndMoveToEnd();
  if (opening && ImGui::GetActiveID() != ImGui::GetID(imgui_id.c_str()))
    ImGui::SetKeyboardFocusHere();
  const auto note_key = [](ImGuiInputTextCallbackData* data) {
    *static_cast<std::string*>(data->UserData) = data->EventKey == ImGuiKey_Tab       ? "Tab"
                                                 : data->EventKey == ImGuiKey_UpArrow ? "ArrowUp"
                                                                                      : "ArrowDown";
    return 0;
  };
  constexpr ImGuiInputTextFlags kFlags = ImGuiInputTextFlags_EnterReturnsTrue |
                                         ImGuiInputTextFlags_CallbackCompletion |
                                         ImGuiInputTextFlags_CallbackHistory;
  ImGui::SetNextItemWidth(width);
  return ImGui::InputText(imgui_id.c_str(), &value, kFlags, note_key, &key) ? "Enter" : key;
}

bool is_entered(std::string_view id) {
  return mirror().take(id, "key") == "Enter" ||
         (ImGui::IsItemFocused() && ImGui::IsKeyPressed(ImGuiKey_Enter, false));
}

void stop_editing() {
  if (text_host().stop) text_host().stop();
}

}  // namespace web::ui
