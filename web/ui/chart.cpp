#include "web/ui/chart.h"

#include <implot.h>

#include <algorithm>
#include <cmath>

#include "web/ui/ui.h"

namespace web::ui {
namespace {

size_t index_of(const Chart& what, double place) {
  return static_cast<size_t>(std::max(0.0, (place - what.from) / what.every));
}

void mirror_chart(std::string_view id, const Chart& what) {
  std::string words = tr(what.title) + ":";
  const size_t at = index_of(what, what.now);
  for (const Curve& curve : what.curves) {
    if (curve.values.empty()) continue;
    const double value = curve.values[std::min(at, curve.values.size() - 1)];
    words += (&curve == &what.curves.front() ? " " : ", ") + tr(curve.name) + " " +
             what.value_text(value);
  }
  tell(id, words);
}

void apply_style() {
  ImPlotStyle& style = ImPlot::GetStyle();
  style.PlotPadding = {0, 4};
  style.LabelPadding = {4, 2};
  for (const ImPlotCol hidden :
       {ImPlotCol_FrameBg, ImPlotCol_PlotBg, ImPlotCol_PlotBorder, ImPlotCol_AxisTick,
        ImPlotCol_AxisBgHovered, ImPlotCol_AxisBgActive}) {
    style.Colors[hidden] = {0, 0, 0, 0};
  }
  style.Colors[ImPlotCol_AxisGrid] = ImGui::ColorConvertU32ToFloat4(faded(colors.line, 0.9F));
  style.Colors[ImPlotCol_AxisText] = ImGui::ColorConvertU32ToFloat4(colors.muted);
}

/// The title, and the curves' names in their colours.
void draw_heading(const Chart& what) {
  write(tr(what.title), {Face::kStrong, kSmallSize + 0.5F}, colors.text);
  if (!what.tooltip.empty() && ImGui::IsItemHovered(ImGuiHoveredFlags_DelayShort)) {
    tooltip(what.tooltip);
  }
  const Letters letters(kSmall, colors.muted);
  for (const Curve& curve : what.curves) {
    const std::string name = tr(curve.name);
    const float width = ImGui::CalcTextSize(name.c_str()).x + 24;
    ImGui::SameLine(0, 12);
    if (ImGui::GetContentRegionAvail().x < width) break;
    const ImVec2 at = ImGui::GetCursorScreenPos();
    canvas().AddRectFilled(at + ImVec2(0, 7), at + ImVec2(10, 10), curve.color, 1.5F);
    ImGui::Dummy({10, 14});
    ImGui::SameLine(0, 5);
    ImGui::TextUnformatted(name.c_str());
  }
}

int format_with(double value, char* buffer, int size, void* data) {
  const auto& text = *static_cast<const std::function<std::string(double)>*>(data);
  return std::snprintf(buffer, static_cast<size_t>(size), "%s", text(value).c_str());
}

std::string words_at(const Chart& what, double place) {
  const size_t at = index_of(what, place);
  std::string words = what.place_text(place);
  for (const Curve& curve : what.curves) {
    if (at < curve.values.size() && place <= what.now) {
      words += "\n" + tr(curve.name) + ": " + what.value_text(curve.values[at]);
    }
  }
  return words;
}

}  // namespace

ChartColumn::ChartColumn(const char* id) {
  if (!visible()) return;
  if (ImPlot::GetCurrentContext() == nullptr) ImPlot::CreateContext();
  is_open_ = ImPlot::BeginAlignedPlots(id);
}

ChartColumn::~ChartColumn() {
  if (is_open_) ImPlot::EndAlignedPlots();
}

std::optional<double> chart(std::string_view id, const Chart& what, float height) {
  mirror_chart(id, what);
  if (!visible()) return {};
  if (ImPlot::GetCurrentContext() == nullptr) ImPlot::CreateContext();
  apply_style();
  draw_heading(what);
  double top = 0;
  size_t places = 1;
  for (const Curve& curve : what.curves) {
    for (const double value : curve.values) top = std::max(top, value);
    places = std::max(places, curve.values.size());
  }
  std::optional<double> clicked;
  ImGui::PushFont(font(Face::kMono), 10.5F);
  constexpr ImPlotFlags kFlags = ImPlotFlags_NoLegend | ImPlotFlags_NoTitle | ImPlotFlags_NoMenus |
                                 ImPlotFlags_NoBoxSelect | ImPlotFlags_NoMouseText |
                                 ImPlotFlags_NoInputs;
  if (ImPlot::BeginPlot(std::string(id).c_str(), {-1, height}, kFlags)) {
    constexpr ImPlotAxisFlags kAxis = ImPlotAxisFlags_NoTickMarks | ImPlotAxisFlags_NoHighlight;
    ImPlot::SetupAxes(nullptr, nullptr, kAxis | ImPlotAxisFlags_NoGridLines, kAxis);
    const double end = what.from + static_cast<double>(places) * what.every;
    ImPlot::SetupAxesLimits(what.from, end, 0, std::max(top * 1.12, 1e-9), ImPlotCond_Always);
    auto* const places_text = const_cast<std::function<std::string(double)>*>(&what.place_text);
    auto* const values_text = const_cast<std::function<std::string(double)>*>(&what.value_text);
    ImPlot::SetupAxisFormat(ImAxis_X1, format_with, places_text);
    ImPlot::SetupAxisFormat(ImAxis_Y1, format_with, values_text);
    for (const Curve& curve : what.curves) {
      ImPlotSpec look;
      look.LineColor = look.FillColor = ImGui::ColorConvertU32ToFloat4(curve.color);
      look.LineWeight = 1.6F;
      look.FillAlpha = 0.2F;
      if (curve.is_filled) look.Flags = ImPlotStairsFlags_Shaded;
      ImPlot::PlotStairs(
          curve.name.c_str(), curve.values.data(),
          static_cast<int>(std::min(curve.values.size(), index_of(what, what.now) + 1)), what.every,
          what.from, look);
    }
    const ImVec2 at = ImPlot::GetPlotPos();
    const ImVec2 size = ImPlot::GetPlotSize();
    const float x = ImPlot::PlotToPixels(what.now, 0).x;
    ImDrawList& list = *ImPlot::GetPlotDrawList();
    const auto mark = [&](float to, ImU32 color, float width) {
      list.AddLine({to, at.y}, {to, at.y + size.y}, color, width);
    };
    mark(x, colors.accent, 1.5F);
    if (ImGui::IsMouseHoveringRect(at, at + size) && ImGui::IsWindowHovered()) {
      const double place = ImPlot::GetPlotMousePos().x;
      mark(ImGui::GetIO().MousePos.x, faded(colors.text, 0.4F), 1);
      tooltip(words_at(what, place));
      if (is_tapped()) clicked = place;
    }
    ImPlot::EndPlot();
  }
  ImGui::PopFont();
  return clicked;
}

}  // namespace web::ui
