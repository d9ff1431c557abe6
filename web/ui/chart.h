// web/ui/chart.h: curves over one axis, up to a line where we are now.
//
// The mirror says the present value of each curve. Does not: read anything of a run.

#pragma once

#include <imgui.h>

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace web::ui {

struct Curve {
  std::string name;
  ImU32 color = 0;
  std::vector<double> values;  // one for each place
  bool is_filled = false;
};

struct Chart {
  std::string title;
  std::string tooltip;
  /// Evenly spaced: the first place, and how far the next is.
  double from = 0;
  double every = 1;
  double now = 0;
  std::vector<Curve> curves;
  std::function<std::string(double)> value_text;
  std::function<std::string(double)> place_text;
};

/// Charts that are drawn while it lives have their axes under each other.
class ChartColumn {
 public:
  explicit ChartColumn(const char* id);
  ~ChartColumn();
  ChartColumn(const ChartColumn&) = delete;
  ChartColumn& operator=(const ChartColumn&) = delete;

 private:
  bool is_open_ = false;
};

/// As wide as the panel. The place that was clicked, if any.
std::optional<double> chart(std::string_view id, const Chart& what, float height);

}  // namespace web::ui
