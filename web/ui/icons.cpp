#include "web/ui/icons.h"

#include "web/ui/ui.h"

namespace web::ui {
namespace {

using S = Stroke;

constexpr Stroke kIcons[] = {
    {Icon::kPlay, S::kTriangle, {-0.62F, -0.9F, 0.92F, 0, -0.62F, 0.9F}},
    {Icon::kPause, S::kBar, {-0.72F, -0.85F, -0.2F, 0.85F}},
    {Icon::kPause, S::kBar, {0.2F, -0.85F, 0.72F, 0.85F}},
    {Icon::kStepForward, S::kBar, {-0.85F, -0.75F, -0.55F, 0.75F}},
    {Icon::kStepForward, S::kTriangle, {-0.25F, -0.75F, 0.9F, 0, -0.25F, 0.75F}},
    {Icon::kStepBack, S::kBar, {0.55F, -0.75F, 0.85F, 0.75F}},
    {Icon::kStepBack, S::kTriangle, {0.25F, -0.75F, 0.25F, 0.75F, -0.9F, 0}},
    {Icon::kToStart, S::kBar, {-0.95F, -0.75F, -0.7F, 0.75F}},
    {Icon::kToStart, S::kTriangle, {0.1F, -0.7F, 0.1F, 0.7F, -0.7F, 0}},
    {Icon::kToStart, S::kTriangle, {0.95F, -0.7F, 0.95F, 0.7F, 0.15F, 0}},
    {Icon::kToEnd, S::kBar, {0.7F, -0.75F, 0.95F, 0.75F}},
    {Icon::kToEnd, S::kTriangle, {-0.95F, -0.7F, -0.15F, 0, -0.95F, 0.7F}},
    {Icon::kToEnd, S::kTriangle, {-0.1F, -0.7F, 0.7F, 0, -0.1F, 0.7F}},
    {Icon::kSearch, S::kRing, {-0.2F, -0.2F, 0.58F}},
    {Icon::kSearch, S::kLine, {0.25F, 0.25F, 0.85F, 0.85F}},
    {Icon::kLink, S::kRing, {-0.62F, 0, 0.33F}},
    {Icon::kLink, S::kRing, {0.62F, -0.6F, 0.28F}},
    {Icon::kLink, S::kRing, {0.62F, 0.6F, 0.28F}},
    {Icon::kLink, S::kLine, {-0.32F, -0.16F, 0.38F, -0.48F}},
    {Icon::kLink, S::kLine, {-0.32F, 0.16F, 0.38F, 0.48F}},
    {Icon::kDice, S::kFrame, {-0.85F, -0.85F, 0.85F, 0.85F}},
    {Icon::kDice, S::kDisc, {-0.38F, -0.38F, 0.17F}},
    {Icon::kDice, S::kDisc, {0.38F, 0.38F, 0.17F}},
    {Icon::kDice, S::kDisc, {0, 0, 0.17F}},
    {Icon::kChevron, S::kLine, {-0.6F, -0.3F, 0, 0.3F}},
    {Icon::kChevron, S::kLine, {0, 0.3F, 0.6F, -0.3F}},
    {Icon::kNext, S::kLine, {-0.85F, 0, 0.5F, 0}},
    {Icon::kNext, S::kTriangle, {0.1F, -0.6F, 0.9F, 0, 0.1F, 0.6F}},
    {Icon::kBranch, S::kRing, {-0.5F, -0.65F, 0.25F}},
    {Icon::kBranch, S::kRing, {-0.5F, 0.65F, 0.25F}},
    {Icon::kBranch, S::kRing, {0.55F, -0.35F, 0.25F}},
    {Icon::kBranch, S::kLine, {-0.5F, -0.4F, -0.5F, 0.4F}},
    {Icon::kCheck, S::kLine, {-0.75F, 0.05F, -0.2F, 0.6F}},
    {Icon::kCheck, S::kLine, {-0.2F, 0.6F, 0.8F, -0.55F}},
    {Icon::kClose, S::kLine, {-0.65F, -0.65F, 0.65F, 0.65F}},
    {Icon::kClose, S::kLine, {-0.65F, 0.65F, 0.65F, -0.65F}},
    {Icon::kFit, S::kLine, {-0.9F, -0.8F, -0.9F, 0.8F}},
    {Icon::kFit, S::kLine, {0.9F, -0.8F, 0.9F, 0.8F}},
    {Icon::kFit, S::kLine, {-0.6F, 0, 0.6F, 0}},
    {Icon::kFit, S::kTriangle, {-0.65F, 0, -0.25F, -0.35F, -0.25F, 0.35F}},
    {Icon::kFit, S::kTriangle, {0.65F, 0, 0.25F, -0.35F, 0.25F, 0.35F}},
    {Icon::kQuestion, S::kLine, {-0.5F, -0.5F, -0.3F, -0.85F}},
    {Icon::kQuestion, S::kLine, {-0.3F, -0.85F, 0.3F, -0.85F}},
    {Icon::kQuestion, S::kLine, {0.3F, -0.85F, 0.5F, -0.45F}},
    {Icon::kQuestion, S::kLine, {0.5F, -0.45F, 0, 0}},
    {Icon::kQuestion, S::kLine, {0, 0, 0, 0.3F}},
    {Icon::kQuestion, S::kDisc, {0.04F, 0.8F, 0.15F}},
    {Icon::kList, S::kDisc, {-0.75F, -0.55F, 0.15F}},
    {Icon::kList, S::kLine, {-0.35F, -0.6F, 0.85F, -0.6F}},
    {Icon::kList, S::kDisc, {-0.75F, 0.05F, 0.15F}},
    {Icon::kList, S::kLine, {-0.35F, 0, 0.85F, 0}},
    {Icon::kList, S::kDisc, {-0.75F, 0.65F, 0.15F}},
    {Icon::kList, S::kLine, {-0.35F, 0.6F, 0.85F, 0.6F}},
    {Icon::kLines, S::kLine, {-0.85F, -0.6F, 0.85F, -0.6F}},
    {Icon::kLines, S::kLine, {-0.85F, 0, 0.2F, 0}},
    {Icon::kLines, S::kLine, {-0.85F, 0.6F, 0.6F, 0.6F}},
    {Icon::kPrompt, S::kLine, {-0.85F, -0.55F, -0.2F, 0}},
    {Icon::kPrompt, S::kLine, {-0.2F, 0, -0.85F, 0.55F}},
    {Icon::kPrompt, S::kLine, {0.05F, 0.65F, 0.9F, 0.65F}},
    {Icon::kBolt, S::kTriangle, {0.3F, -1, 0.1F, 0.2F, -0.7F, 0.2F}},
    {Icon::kBolt, S::kTriangle, {-0.3F, 1, -0.1F, -0.2F, 0.7F, -0.2F}},
    {Icon::kDots, S::kDisc, {-0.7F, 0, 0.18F}},
    {Icon::kDots, S::kDisc, {0, 0, 0.18F}},
    {Icon::kDots, S::kDisc, {0.7F, 0, 0.18F}},
    {Icon::kCode, S::kLine, {-0.35F, -0.6F, -0.95F, 0}},
    {Icon::kCode, S::kLine, {-0.95F, 0, -0.35F, 0.6F}},
    {Icon::kCode, S::kLine, {0.35F, -0.6F, 0.95F, 0}},
    {Icon::kCode, S::kLine, {0.95F, 0, 0.35F, 0.6F}},
    {Icon::kArrows, S::kLine, {-0.85F, -0.3F, 0.85F, -0.3F}},
    {Icon::kArrows, S::kLine, {0.85F, -0.3F, 0.35F, -0.75F}},
    {Icon::kArrows, S::kLine, {0.85F, 0.3F, -0.85F, 0.3F}},
    {Icon::kArrows, S::kLine, {-0.85F, 0.3F, -0.35F, 0.75F}},
    {Icon::kClock, S::kRing, {0, 0, 0.9F}},
    {Icon::kClock, S::kLine, {0, -0.55F, 0, 0}},
    {Icon::kClock, S::kLine, {0, 0, 0.4F, 0.2F}},
    {Icon::kSun, S::kDisc, {0, 0, 0.42F}},
};

float line_width(float half) {
  return half * 0.24F < 1.4F ? 1.4F : half * 0.24F;
}

void draw_stroke(const Stroke& stroke, ImVec2 center, float size, ImU32 color) {
  const float half = size * 0.5F;
  const float width = stroke.width > 0 ? stroke.width : line_width(half);
  const float* const at = stroke.at;
  const auto rounding = [&](float share) {
    return stroke.rounding > 0 ? stroke.rounding : half * share;
  };
  const ImVec2 a = center + ImVec2(at[0], at[1]) * half;
  const ImVec2 b = center + ImVec2(at[2], at[3]) * half;
  switch (stroke.shape) {
    case Stroke::kLine:
      return canvas().AddLine(a, b, color, width);
    case Stroke::kBar:
      return canvas().AddRectFilled(a, b, color, rounding(0.12F));
    case Stroke::kFrame:
      return canvas().AddRect(a, b, color, rounding(0.3F), width);
    case Stroke::kTriangle:
      return canvas().AddTriangleFilled(a, b, center + ImVec2(at[4], at[5]) * half, color);
    case Stroke::kDisc:
      return canvas().AddCircleFilled(a, at[2] * half, color);
    case Stroke::kRing:
      return canvas().AddCircle(a, at[2] * half, color, 0, width);
    case Stroke::kDiamond: {
      const float r = at[0] * half;
      return canvas().AddQuadFilled(center - ImVec2(0, r), center + ImVec2(r, 0),
                                    center + ImVec2(0, r), center - ImVec2(r, 0), color);
    }
  }
}

}  // namespace

void draw_sign(std::span<const Stroke> strokes, size_t sign, ImVec2 center, float size,
               ImU32 color) {
  for (const Stroke& stroke : strokes) {
    if (stroke.sign == sign) draw_stroke(stroke, center, size, color);
  }
}

void draw_icon(Icon icon, ImVec2 center, float size, ImU32 color) {
  draw_sign(kIcons, static_cast<size_t>(icon), center, size, color);
  const float half = size * 0.5F;
  const auto at = [&](float x, float y) { return center + ImVec2(x, y) * half; };
  if (icon == Icon::kSun) {
    constexpr float kDiagonal = 0.7071F;
    for (const ImVec2 way : {ImVec2(1, 0), ImVec2(0, 1), ImVec2(kDiagonal, kDiagonal),
                             ImVec2(-kDiagonal, kDiagonal)}) {
      canvas().AddLine(center + way * half * 0.68F, center + way * half, color, line_width(half));
      canvas().AddLine(center - way * half * 0.68F, center - way * half, color, line_width(half));
    }
  }
  for (const float x : {-0.8F, 0.15F}) {
    for (const float y : {-0.8F, 0.15F}) {
      if (icon != Icon::kGrid) break;
      constexpr float kSide = 0.65F;
      canvas().AddLine(at(x, y), at(x + kSide, y), color, line_width(half));
      canvas().AddLine(at(x, y + kSide), at(x + kSide, y + kSide), color, line_width(half));
      canvas().AddLine(at(x, y), at(x, y + kSide), color, line_width(half));
      canvas().AddLine(at(x + kSide, y), at(x + kSide, y + kSide), color, line_width(half));
    }
  }
  if (icon == Icon::kMoon) {
    // A crescent: the outer arc, and back along the inner one.
    canvas().PathArcTo(center, half * 0.82F, 0.45F, 4.26F, 24);
    canvas().PathArcTo(at(0.48F, -0.4F), half * 0.76F, 3.75F, 1.0F, 20);
    canvas().PathFillConcave(color);
  }
  if (icon == Icon::kBranch) {
    canvas().AddBezierQuadratic(at(0.55F, -0.1F), at(0.5F, 0.3F), at(-0.3F, 0.5F), color,
                                line_width(half));
  }
}

void draw_logo(ImVec2 center, float size) {
  const float half = size * 0.5F;
  canvas().AddCircle(center, half * 0.92F, colors.faint, 0, 1.3F);
  canvas().AddCircle(center, half * 0.55F, colors.faint, 0, 1.3F);
  canvas().AddCircleFilled(center, half * 0.24F, colors.accent);
  canvas().AddCircleFilled(center + ImVec2(0.65F, -0.65F) * half, half * 0.2F, colors.ready);
  canvas().AddCircleFilled(center + ImVec2(-0.5F, 0.23F) * half, half * 0.15F, colors.running);
}

}  // namespace web::ui
