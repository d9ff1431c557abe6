// web/stages/parts/sheet.h: the sheet that a sequence of packets is drawn on, for one frame.
//
// It knows where machines and depths lie, and keeps words from covering each other: who asks first
// gets the room.

#pragma once

#include <optional>
#include <span>
#include <vector>

#include "web/run/sequence.h"
#include "web/stages/stage.h"

namespace web::stages {

struct Sheet {
  struct Column {
    const sim::net::MachineView* machine = nullptr;
    float x = 0;
  };

  /// `back`: how far the visitor has scrolled into the past; it is kept within what there is.
  Sheet(const Scene& of, const Sequence& shown, double& back);

  [[nodiscard]] float y(double depth) const {
    return body.Min.y + static_cast<float>(depth - top) * zoom;
  }
  /// That of the present, if it has not been reached.
  [[nodiscard]] float y(Sequence::Point point) const {
    return point.step <= position ? y(point.depth) : now_y;
  }
  /// Null: that machine is not shown.
  [[nodiscard]] const Column* column(uint32_t machine) const;
  /// Writes from `at` to the right (`way` 1), to the left (-1) or around it (0), cut to `room`.
  /// Nothing if other words are there, or it is out of sight.
  std::optional<ui::Rect> write(ImVec2 at, float way, const std::string& words, ImU32 color,
                                float room);
  /// The same beside a machine's line: on the side `way` if there is room, else on the other.
  std::optional<ui::Rect> write(const Column& beside, float at_y, float way,
                                const std::string& words, ImU32 color);

  const Scene& scene;
  const Sequence& sequence;
  uint64_t position = 0;
  float zoom = 1;
  ui::Style letters;
  ui::Rect body;   // all below the machines' names
  ui::Rect field;  // of it, between the clock and the gauge
  ui::Rect gauge;
  std::vector<Column> columns;
  float gap = 0;   // between two of them
  double top = 0;  // the depth at the upper edge
  float now_y = 0;
  std::span<const Sequence::Line> lines;  // those that may be in sight

 private:
  void place_columns();

  std::vector<ui::Rect> written_;
};

/// Names of machines and links above the body, with their menus.
void draw_heads(const Sheet& sheet);
/// The clock, the machines' lines with their outages, and cuts.
void draw_lifelines(Sheet& sheet);
/// What has befallen machines and links in words, or else what was printed.
void write_incidents(Sheet& sheet, bool printed);
/// Below the present, while there is room: what each machine runs.
void draw_programs(const Sheet& sheet);
/// A lane for each open request, or the sender's window as bars.
void draw_gauge(Sheet& sheet);

}  // namespace web::stages
