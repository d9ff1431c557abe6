#include "web/ui/theme.h"

#include <initializer_list>

#include "web/ui/icons.h"

namespace web::ui {
namespace {

constexpr ImU32 rgb(uint32_t hex) {
  return IM_COL32(hex >> 16 & 0xFF, hex >> 8 & 0xFF, hex & 0xFF, 0xFF);
}

constexpr Palette palette_of(bool dark) {
  struct Color {
    ImU32 Palette::* which;
    uint32_t dark;
    uint32_t light;
  };
  constexpr Color kColors[] = {
      {&Palette::ground, 0x0D1016, 0xE9ECF1},    {&Palette::panel, 0x151A22, 0xFFFFFF},
      {&Palette::raised, 0x212835, 0xF0F2F6},    {&Palette::hover, 0x2B3443, 0xE3E7EE},
      {&Palette::pressed, 0x364153, 0xD5DBE5},   {&Palette::line, 0x262E3B, 0xDDE2EA},
      {&Palette::text, 0xE8EBF0, 0x1A2230},      {&Palette::muted, 0xA6B0C0, 0x4B5668},
      {&Palette::faint, 0x8793A6, 0x5F6A7C},     {&Palette::accent, 0xE8B04A, 0x8A5A05},
      {&Palette::on_accent, 0x1C1504, 0xFFFFFF}, {&Palette::running, 0x4CC38A, 0x117644},
      {&Palette::ready, 0x5AA9FF, 0x1A63C2},     {&Palette::waiting, 0xF08C4F, 0xAB4A0A},
      {&Palette::sleeping, 0xA78BFA, 0x7447D8},  {&Palette::failed, 0xF2606A, 0xC02A36},
      {&Palette::done, 0x8793A6, 0x5F6A7C},      {&Palette::good, 0x4CC38A, 0x117644},
  };
  Palette palette{};
  for (const Color& color : kColors) palette.*color.which = rgb(dark ? color.dark : color.light);
  return palette;
}

void set_colors(ImGuiStyle& style, const Palette& p) {
  const auto set = [&](ImU32 color, std::initializer_list<ImGuiCol> places) {
    for (const ImGuiCol place : places) {
      style.Colors[place] = ImGui::ColorConvertU32ToFloat4(color);
    }
  };
  set(0, {ImGuiCol_ChildBg, ImGuiCol_BorderShadow, ImGuiCol_ScrollbarBg, ImGuiCol_ResizeGrip,
          ImGuiCol_TabSelectedOverline, ImGuiCol_TabDimmedSelectedOverline, ImGuiCol_TableRowBg,
          ImGuiCol_TableRowBgAlt});
  set(p.text, {ImGuiCol_Text, ImGuiCol_InputTextCursor});
  set(p.faint, {ImGuiCol_TextDisabled, ImGuiCol_ScrollbarGrabActive});
  set(p.panel, {ImGuiCol_WindowBg, ImGuiCol_PopupBg, ImGuiCol_TitleBg, ImGuiCol_TitleBgActive,
                ImGuiCol_TitleBgCollapsed, ImGuiCol_MenuBarBg, ImGuiCol_Tab, ImGuiCol_TabDimmed,
                ImGuiCol_TabSelected, ImGuiCol_TabDimmedSelected, ImGuiCol_TableHeaderBg});
  set(p.line, {ImGuiCol_Border, ImGuiCol_TableBorderStrong, ImGuiCol_TableBorderLight});
  set(p.raised, {ImGuiCol_FrameBg, ImGuiCol_Button});
  set(p.hover, {ImGuiCol_FrameBgHovered, ImGuiCol_ScrollbarGrab, ImGuiCol_ButtonHovered,
                ImGuiCol_Header, ImGuiCol_HeaderActive, ImGuiCol_TabHovered});
  set(faded(p.hover, 0.7F), {ImGuiCol_HeaderHovered});
  set(p.pressed, {ImGuiCol_FrameBgActive, ImGuiCol_ScrollbarGrabHovered, ImGuiCol_ButtonActive,
                  ImGuiCol_SeparatorHovered, ImGuiCol_SeparatorActive, ImGuiCol_ResizeGripHovered,
                  ImGuiCol_ResizeGripActive});
  set(p.accent,
      {ImGuiCol_CheckMark, ImGuiCol_SliderGrab, ImGuiCol_SliderGrabActive, ImGuiCol_NavCursor});
  set(faded(p.accent, 0.5F), {ImGuiCol_DockingPreview});
  set(faded(p.accent, 0.35F), {ImGuiCol_TextSelectedBg});
  set(p.ground, {ImGuiCol_Separator, ImGuiCol_DockingEmptyBg});
}

}  // namespace

Palette colors = palette_of(true);

void apply_theme(bool dark) {
  colors = palette_of(dark);
  ImGuiStyle& style = ImGui::GetStyle();
  style = ImGuiStyle();
  style.FontSizeBase = kTextSize;
  style.WindowPadding = ImVec2(18, 12);
  style.FramePadding = ImVec2(10, 6);
  style.CellPadding = ImVec2(8, 4);
  style.ItemSpacing = ImVec2(8, 7);
  style.ItemInnerSpacing = ImVec2(8, 4);
  style.WindowRounding = style.PopupRounding = 8;
  style.ChildRounding = style.FrameRounding = style.GrabRounding = style.ScrollbarRounding = 6;
  style.ScrollbarSize = 9;
  style.WindowBorderSize = style.TabBarBorderSize = style.TabBarOverlineSize = 0;
  style.TabRounding = 0;
  style.DockingSeparatorSize = 6;
  style.WindowMenuButtonPosition = ImGuiDir_None;
  style.HoverStationaryDelay = style.HoverDelayShort = 0;
  style.HoverDelayNormal = 0.35F;
  set_colors(style, colors);
}

ImU32 faded(ImU32 color, float opacity) {
  const auto alpha = static_cast<float>(color >> IM_COL32_A_SHIFT & 0xFF) * opacity;
  return (color & ~IM_COL32_A_MASK) | static_cast<ImU32>(alpha + 0.5F) << IM_COL32_A_SHIFT;
}

ImU32 look_color(Look look) {
  constexpr ImU32 Palette::* kColors[] = {&Palette::running,  &Palette::ready,  &Palette::waiting,
                                          &Palette::sleeping, &Palette::failed, &Palette::done};
  return colors.*kColors[static_cast<size_t>(look)];
}

Look look_of(const engine::GoroutineView& goroutine) {
  switch (goroutine.state) {
    case engine::TaskState::kReady:
      return Look::kReady;
    case engine::TaskState::kRunning:
      return Look::kRunning;
    case engine::TaskState::kWaiting:
      return goroutine.status == "sleep" ? Look::kSleeping : Look::kWaiting;
    case engine::TaskState::kPanicking:
      return Look::kFailed;
    case engine::TaskState::kDone:
    case engine::TaskState::kExiting:
      break;
  }
  return Look::kDone;
}

void draw_state(Look look, ImVec2 center, float size) {
  constexpr Stroke kSigns[] = {
      {Look::kRunning, Stroke::kTriangle, {-0.8F, -1, 1, 0, -0.8F, 1}},
      {Look::kReady, Stroke::kDisc, {0, 0, 0.92F}},
      {Look::kWaiting, Stroke::kBar, {-0.8F, -0.85F, -0.2F, 0.85F}, 0, 1},
      {Look::kWaiting, Stroke::kBar, {0.2F, -0.85F, 0.8F, 0.85F}, 0, 1},
      {Look::kSleeping, Stroke::kRing, {0, 0, 0.85F}, 1.6F},
      {Look::kSleeping, Stroke::kLine, {0, 0, 0, -0.6F}, 1.4F},
      {Look::kSleeping, Stroke::kLine, {0, 0, 0.45F, 0}, 1.4F},
      {Look::kFailed, Stroke::kLine, {-0.7F, -0.7F, 0.7F, 0.7F}, 2},
      {Look::kFailed, Stroke::kLine, {-0.7F, 0.7F, 0.7F, -0.7F}, 2},
      {Look::kDone, Stroke::kRing, {0, 0, 0.7F}, 1.6F},
  };
  draw_sign(kSigns, static_cast<size_t>(look), center, size, look_color(look));
}

}  // namespace web::ui
