// web/ui/icons.h: the pictures on buttons, drawn as shapes so that they are crisp at any density.

#pragma once

#include <imgui.h>

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <span>

namespace web::ui {

enum class Icon : uint8_t {
  kNone,
  kPlay,
  kPause,
  kStepForward,
  kStepBack,
  kToStart,
  kToEnd,
  kSun,
  kMoon,
  kSearch,
  kLink,
  kDice,
  kChevron,
  kNext,
  kBranch,
  kCheck,
  kClose,
  kFit,
  kGrid,
  kQuestion,
  kList,
  kLines,
  kPrompt,
  kBolt,
  kDots,
  kCode,
  kArrows,
  kClock,
};

/// Draws within a square of `size` around `center`.
void draw_icon(Icon icon, ImVec2 center, float size, ImU32 color);

/// The sign of the project: a planet on its orbit.
void draw_logo(ImVec2 center, float size);

/// A part of a sign. Signs lie in a square from -1 to 1, y down.
struct Stroke {
  /// A line, a bar and a frame have two corners, a triangle has three; a disc and a ring have their
  /// middle and radius, a diamond has its radius.
  enum Shape : uint8_t { kLine, kBar, kFrame, kTriangle, kDisc, kRing, kDiamond };

  /// `width` of lines and `rounding` of corners are in pixels; 0: as the sign's size asks for.
  template <class Sign>
  constexpr Stroke(Sign of, Shape what, std::initializer_list<float> where, float line_width = 0,
                   float corners = 0)
      : sign(static_cast<uint8_t>(of)), shape(what), width(line_width), rounding(corners) {
    std::copy(where.begin(), where.end(), at);
  }

  uint8_t sign;  // that it belongs to
  Shape shape;
  float at[6] = {};
  float width;
  float rounding;
};
/// Draws those strokes that belong to the sign of that number.
void draw_sign(std::span<const Stroke> strokes, size_t sign, ImVec2 center, float size,
               ImU32 color);

}  // namespace web::ui
