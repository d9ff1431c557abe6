// web/stages/parts/goroutine_rows.h: a row for each goroutine: its name, a track that leads to the
// present, and behind that what it does now.
//
// Those that take part come first; who finds no room is counted in one line.

#pragma once

#include <vector>

#include "web/stages/parts/program_stage.h"

namespace web::stages::program {

struct Rows {
  /// Measures `whole` for rows that are at least so high.
  Rows(const Board& board, const ui::Rect& whole, float least_height);

  /// Adds the living as far as there is room, and settles the height. After `tasks` was begun.
  void fill_up(const Board& board);
  /// The middle of its row. REQUIRES: it has one.
  [[nodiscard]] float y(uint32_t task) const;
  /// Names, tracks, the line of the present at `now_x`, and states.
  void draw(const Board& board, float now_x) const;
  /// The first picture: where rows will come, and how to read them.
  void draw_to_come(const Board& board, std::span<const Sign> signs) const;

  ui::Rect room;
  ui::Rect tracks;  // between names and states
  size_t most = 1;
  float height = 0;
  std::vector<uint32_t> tasks;
  size_t others = 0;
  size_t others_ready = 0;
};

}  // namespace web::stages::program
