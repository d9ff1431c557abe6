#include "web/stages/parts/goroutine_rows.h"

#include <algorithm>
#include <cmath>

namespace web::stages::program {

Rows::Rows(const Board& board, const ui::Rect& whole, float least_height)
    : room(whole), tracks(whole) {
  constexpr size_t kFewest = 2;
  const float names = board.session.has_network() ? 190.0F : 118.0F;
  tracks.Min.x +=
      std::min(names * board.unit, room.GetWidth() * (board.session.has_network() ? 0.42F : 0.23F));
  tracks.Max.x -= board.is_narrow ? 24 : std::min(250 * board.unit, room.GetWidth() * 0.26F);
  const float free = std::max(0.0F, room.GetHeight() - board.little.size);
  most = std::max(kFewest, static_cast<size_t>(free / least_height));
}

void Rows::fill_up(const Board& board) {
  constexpr float kHighest = 104;
  for (const engine::GoroutineView& goroutine : board.view.goroutines) {
    add_once(tasks, goroutine.id, most);
    if (has(tasks, goroutine.id)) continue;
    ++others;
    others_ready += goroutine.queue_place != 0 ? 1U : 0U;
  }
  const float free = room.GetHeight() - (others > 0 ? board.little.size : 0);
  const auto count = static_cast<float>(std::max<size_t>(tasks.size(), 1));
  height = std::floor(ImClamp(free / count, board.plain.size, kHighest * board.unit));
  if (board.session.position() == 0) height = std::min(height, 44 * board.unit);
  tracks.Max.y = room.Min.y + height * count;
}

float Rows::y(uint32_t task) const {
  const auto row = static_cast<float>(std::ranges::find(tasks, task) - tasks.begin());
  return std::floor(room.Min.y + (row + 0.5F) * height);
}

void Rows::draw(const Board& board, float now_x) const {
  const float u = board.unit;
  const float names = tracks.Min.x - room.Min.x - 8;
  const float half = std::min(height / 2 - 2, 16 * u);
  const ui::Letters letters(board.plain, colors.text);
  for (const uint32_t task : tasks) {
    const float at = y(task);
    board.touch_goroutine(task, {room.Min.x, at - half, room.Max.x, at + half});
    Board::write({room.Min.x + 2, at},
                 ui::fitted_middle(goroutine_name(board.session, task), names), board.plain,
                 board.name_color(task), names);
    canvas().AddLine({tracks.Min.x, at}, {now_x, at}, colors.line, 1.5F);
    const ui::Look look = goroutine_look(board.session, task);
    ui::draw_state(look, {now_x + 16 * u, at}, 10 * u);
    const float left = now_x + 29 * u;
    const float end = Board::write({left, at}, goroutine_words(board.session, task), board.little,
                                   look == ui::Look::kDone ? colors.muted : ui::look_color(look),
                                   room.Max.x - left);
    if (look != ui::Look::kDone && end + 40 < tracks.Max.x) {
      ui::draw_dashed(ImVec2(end + 12, at), ImVec2(room.Max.x, at), colors.line, 1.5F);
    }
  }
  canvas().AddLine({now_x, room.Min.y}, {now_x, tracks.Max.y}, colors.accent, 2);
  if (others == 0) return;
  const std::string words =
      filled_in("{0} more, {1} of them ready", {grouped(others), grouped(others_ready)});
  const float end =
      ui::draw_text({room.Min.x + 2, tracks.Max.y}, words, board.little, colors.muted);
  const ui::Rect box(room.Min.x, tracks.Max.y, end, tracks.Max.y + board.little.size);
  board.app.later_if(board.touch("others", words, box, false, false).is_clicked,
                     [](App& a) { a.desk.show("goroutines"); });
}

void Rows::draw_to_come(const Board& board, std::span<const Sign> signs) const {
  const float u = board.unit;
  const ui::Rect box(room.Min.x, tracks.Max.y + 6 * u, room.Max.x, room.Max.y);
  if (box.GetHeight() < 48 * u) return;
  ui::draw_dashed(box, colors.pressed, 12, 1.5F);
  const float inset = std::max(0.0F, box.GetHeight() - 280 * u) / 2;
  ui::draw_centered({box.GetCenter().x, box.Min.y + inset + 26 * u},
                    ui::tr("Each goroutine that starts gets a lane here."), board.plain,
                    colors.text, box.GetWidth());
  draw_key(board, {box.Min + ImVec2(10, inset + 42 * u), box.Max - ImVec2(4, inset + 8 * u)},
           signs);
}

}  // namespace web::stages::program
