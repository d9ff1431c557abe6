#include "web/stages/parts/program_stage.h"

#include <algorithm>
#include <cmath>

#include "engine/task/report.h"

namespace web::stages::program {
namespace {

/// Below this width, signs stand for words.
constexpr float kNarrow = 500;

float unit_of(const ui::Rect& room) {
  constexpr ImVec2 kUsual(1200, 340);
  constexpr float kMost = 1.5F;
  constexpr float kGrain = 0.125F;  // each size of letters is rendered anew
  const ImVec2 times = room.GetSize() / kUsual;
  return ImClamp(std::round(std::min(times.x, times.y) / kGrain) * kGrain, 1.0F, kMost);
}

ui::Style grown(ui::Style style, float unit) {
  return {style.face, std::round(style.size * unit)};
}

std::string last_printed(const Session& session) {
  std::string_view last;
  session.world().output().for_each_until(
      session.position(), [&](const engine::OutputLog::Chunk& chunk, std::string_view text) {
        if (chunk.stream == engine::Stream::kStdout) last = text;
      });
  while (last.ends_with('\n')) last.remove_suffix(1);
  return std::string(last.substr(last.rfind('\n') + 1));
}

}  // namespace

Board::Board(const Scene& scene)
    : Scene(scene),
      view(session.living_view()),
      is_narrow(room.GetWidth() < kNarrow),
      unit(unit_of(room)),
      large(grown(kHeadline, unit)),
      strong(grown(kName, unit)),
      plain(grown(is_narrow ? kAside : kWords, unit)),
      little(grown(kAside, unit)) {}

float Board::write(ImVec2 at, std::string_view words, ui::Style style, ImU32 color, float width) {
  if (width < style.size) return at.x;
  return ui::draw_text(ImFloor(at - ImVec2(0, style.size / 2)), words, style, color, width);
}

void Board::chip(const ui::Rect& box, std::string_view words, ImU32 color, bool is_filled) const {
  const float rounding = 7 * unit;
  canvas().AddRectFilled(box.Min, box.Max, is_filled ? color : colors.ground, rounding);
  if (!is_filled) canvas().AddRect(box.Min, box.Max, color, rounding, 1.6F * unit);
  ui::draw_centered(box.GetCenter(), words,
                    {is_filled ? ui::Face::kStrong : plain.face, plain.size},
                    is_filled ? colors.panel : colors.text, box.GetWidth() - 4);
}

float Board::chip_width(std::string_view words) const {
  constexpr float kWidest = 170;
  const float width = ui::text_size(words, {ui::Face::kStrong, plain.size}).x;
  return std::min(width + 14 * unit, kWidest * unit);
}

void Board::arrow_head(ImVec2 from, ImVec2 tip, ImU32 color, float size) const {
  const ImVec2 back = (from - tip) * (ImInvLength(from - tip, 0) * size * unit);
  const ImVec2 side(back.y / 2, -back.x / 2);
  canvas().AddTriangleFilled(tip, tip + back + side, tip + back - side, color);
}

void Board::padlock(ImVec2 middle, ImU32 color, bool is_shut) const {
  const ImVec2 bow = middle + ImVec2(is_shut ? 0.0F : 6.0F, -4) * unit;
  canvas().PathLineTo(bow + ImVec2(-3.5F, 3) * unit);
  canvas().PathArcTo(bow, 3.5F * unit, IM_PI, 2 * IM_PI);
  canvas().PathLineTo(bow + ImVec2(3.5F, 3) * unit);
  canvas().PathStroke(color, 1.8F * unit);
  canvas().AddRectFilled(middle + ImVec2(-6, -2) * unit, middle + ImVec2(6, 7) * unit, color, 2);
}

void Board::touch_goroutine(uint32_t task, const ui::Rect& box, const std::string& words) const {
  const bool is_chosen = selection.task == task;
  const Touch touched = touch("goroutine." + std::to_string(task),
                              goroutine_name(session, task) + ": " +
                                  (words.empty() ? goroutine_words(session, task) : words),
                              box, is_chosen);
  if (touched.is_clicked) select({.task = is_chosen ? 0 : task});
  if (touched.wants_menu) app.desk.open_menu(goroutine_menu(session, task), box);
}

bool Board::is_selected(uint32_t object) const {
  return selection.thing == object_thing(object);
}

void Board::touch_object(uint32_t id, std::string_view words, const ui::Rect& box,
                         const char* panel) const {
  if (!touch("object." + std::to_string(id), words, box, is_selected(id), false).is_clicked) return;
  if (is_selected(id)) return select({});
  select({.thing = object_thing(id)}, panel);
}

void Board::touch_deed(size_t number, const Deed& deed, const ui::Rect& box) const {
  const Touch touched =
      touch("deed." + std::to_string(number), deed_words(session, deed), box, false, false);
  if (!touched.is_clicked) return;
  select({.task = deed.task});
  app.later([step = deed.step](App& a) { a.player.seek(step); });
}

ImU32 Board::name_color(uint32_t task) const {
  if (session.looks_at<sim::scenario::LookAtGoroutine>(session.names().task(task)))
    return colors.accent;
  return living_goroutine(session, task) == nullptr ? colors.muted : colors.text;
}

void Board::reach(float y) const {
  ImGui::SetCursorScreenPos({room.Min.x, y - 1});
  ImGui::Dummy({1, 0});
}

ui::Rect around(ImVec2 middle, ImVec2 size) {
  return {ImFloor(middle - size / 2), ImFloor(middle + size / 2)};
}

ImU32 deed_color(const Deed& deed) {
  if (deed.passes_value() || deed.kind == Deed::Kind::kReads) return colors.ready;
  if (deed.kind == Deed::Kind::kWrites) return colors.running;
  return deed.kind >= Deed::Kind::kLocks ? colors.accent : colors.done;
}

bool has(std::span<const uint32_t> tasks, uint32_t task) {
  return std::ranges::find(tasks, task) != tasks.end();
}

void add_once(std::vector<uint32_t>& tasks, uint32_t task, size_t most) {
  if (task != 0 && tasks.size() < most && !has(tasks, task)) tasks.push_back(task);
}

void draw_key(const Board& board, const ui::Rect& room, std::span<const Sign> signs) {
  const float u = board.unit;
  const size_t columns = room.GetWidth() > 700 * u ? 2 : 1;
  const size_t rows = (signs.size() + columns - 1) / columns;
  const ImVec2 cell(std::min(room.GetWidth() / static_cast<float>(columns), 440 * u),
                    std::min(room.GetHeight() / static_cast<float>(rows), 42 * u));
  if (cell.y < board.plain.size + 8) return;
  const ImVec2 cells(static_cast<float>(columns), static_cast<float>(rows));
  const ImVec2 corner = around(room.GetCenter(), cell * cells).Min;
  const ImVec2 sign((board.is_narrow ? 66.0F : 80.0F) * u, std::min(28 * u, cell.y - 4));
  std::string told;
  for (size_t i = 0; i < signs.size(); ++i) {
    const size_t column = i / rows;
    const ImVec2 at =
        corner + cell * ImVec2(static_cast<float>(column), static_cast<float>(i % rows) + 0.5F);
    const std::string label = ui::tr(signs[i].label);
    const std::string meaning = ui::tr(signs[i].meaning);
    board.chip(around(at + ImVec2(sign.x / 2, 0), sign), label, signs[i].color, signs[i].is_filled);
    Board::write(at + ImVec2(sign.x + 12, 0), meaning, board.plain, colors.muted,
                 cell.x - sign.x - 12);
    told.append(label).append(": ").append(meaning).append("\n");
  }
  board.tell("key", told);
}

void ProgramStage::read_ending(const Session& session) {
  ending_ = nullptr;
  ending_marks_.clear();
  const Session::LastLife* const last = session.last_life();
  if (last == nullptr) return;
  ending_ = "The program has ended.";
  const engine::ProcessView* const process = with_id(session.view().processes, last->process);
  if (process == nullptr || process->exit_code == 0) return;
  failure_ = process->failure.substr(0, process->failure.find('\n'));
  if (process->failure == engine::kDeadlockMessage) {
    ending_ = "Deadlock: all wait, and nobody can go on.";
    ending_marks_.push_back({last->ended_at, "deadlock", true});
  } else if (process->status == "killed") {
    ending_ = "The program was killed.";
  } else {
    if (failure_.empty()) failure_ = "exit status " + std::to_string(process->exit_code);
    ending_ = "The program has failed: {0}";
    ending_marks_.push_back({last->ended_at, "failure", true});
  }
}

void ProgramStage::draw_foot(const Board& board, const ui::Rect& room) const {
  ImVec2 at(room.Min.x, room.Max.y - board.plain.size / 2 - 1);
  if (ending_ != nullptr) {
    const std::string words = filled_in(ending_, {failure_});
    board.tell("ending", words);
    at.x = 20 + Board::write(at, words, {ui::Face::kStrong, board.plain.size},
                             ending_marks_.empty() ? colors.text : colors.failed, room.GetWidth());
  }
  if (printed_.empty()) return;
  const float end = Board::write(at, "> " + printed_, {ui::Face::kMono, board.plain.size},
                                 colors.muted, room.Max.x - at.x);
  const Touch touched = board.touch("printed", filled_in("Printed last: {0}", {printed_}),
                                    {at.x, room.Min.y, end, room.Max.y - 1}, false, false);
  board.app.later_if(touched.is_clicked, [](App& a) { a.desk.show("output"); });
}

void ProgramStage::draw(Scene& scene) {
  if (std::exchange(moves_, scene.session.moves()) != scene.session.moves()) {
    printed_ = last_printed(scene.session);
    read_ending(scene.session);
    read(scene.session);
  }
  Board board(scene);
  const float foot = 24 * board.unit;
  board.room.Max.y -= foot;
  paint(board);
  draw_foot(board, {board.room.GetBL(), board.room.Max + ImVec2(0, foot)});
  if (board.room.Max.y + foot > scene.room.Max.y + 1) board.reach(board.room.Max.y + foot);
}

}  // namespace web::stages::program
