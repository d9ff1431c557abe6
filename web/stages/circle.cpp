// web/stages/circle.cpp: goroutines around a table of locks, and who waits for whom.
//
// Goroutines and locks lie in the order in which they were made, so neighbours share the lock
// between them. A lock moves to who holds it; an arrow leads from who wants it to who has it, and
// turns red when the arrows close a circle. Not drawn: waiting for readers, channels and wait
// groups, which have no one owner; the words tell of those.

#include <algorithm>
#include <cmath>

#include "web/stages/parts/program_stage.h"

namespace web::stages::program::circle_stage {
namespace {

constexpr size_t kSeatsMax = 100;
constexpr size_t kNamedMax = 7;      // with more, things go by their numbers
constexpr size_t kNumberedMax = 16;  // with more, they are dots
constexpr float kPictureLeast = 210;
constexpr float kOneLine = 30;
constexpr float kTwoLines = 38;
constexpr float kTurn = 2 * IM_PI;
constexpr float kTable = 0.72F;  // of the ring of seats
constexpr float kLocks = 0.54F;

/// The ring of seats; angles go with the clock from the top.
struct Ring {
  ImVec2 middle;
  ImVec2 radius;

  [[nodiscard]] ImVec2 at(float angle, float share = 1) const {
    return middle + radius * ImVec2(std::sin(angle), -std::cos(angle)) * share;
  }
};

/// What one of `count` things on a ring is called there.
std::string label_of(const std::string& name, size_t count, bool is_tight) {
  if (count > kNumberedMax) return {};
  if (count <= kNamedMax && !is_tight) return name;
  const size_t digits = name.find_last_not_of("0123456789") + 1;
  return digits < name.size() ? name.substr(digits) : name;
}

/// Of the thing at `place` among `count`. Two sit left and right.
float angle_of(float place, size_t count) {
  return kTurn * place / static_cast<float>(count) - (count == 2 ? kTurn / 4 : 0);
}

std::string seat_words(const Board& board, uint32_t task) {
  std::vector<std::string> held;
  for (const engine::LockView& lock : board.view.locks) {
    if (lock.owner == task) held.push_back(lock.name);
  }
  const std::string words = goroutine_words(board.session, task);
  return held.empty() ? words : filled_in("has {0}; {1}", {joined(held), words});
}

class Circle final : public ProgramStage {
  void read(const Session& session) override {
    const engine::WorldView& view = session.living_view();
    circle_ = circle_of_waiting(view);
    seats_.clear();
    for (const engine::LockView& lock : view.locks) {
      add_once(seats_, lock.owner, kSeatsMax);
      for (const uint32_t waiter : lock.waiters) add_once(seats_, waiter, kSeatsMax);
    }
    // Who has ended keeps the seat, so that the others stay where they are. The first goroutine
    // only lays the table, unless it is alone.
    const std::vector<Lane>& lanes = session.history().lanes();
    for (size_t i = 1; i < std::min(lanes.size(), kSeatsMax + 1); ++i) {
      if (lanes[i].born <= session.position()) add_once(seats_, lanes[i].task, kSeatsMax);
    }
    if (seats_.empty() && !lanes.empty()) seats_.push_back(lanes.front().task);
    std::ranges::sort(seats_);
    place_locks(view);
  }

  void place_locks(const engine::WorldView& view) {
    constexpr float kPull = 0.36F;
    const size_t count = std::min(view.locks.size(), kSeatsMax);
    angles_before_ = std::exchange(angles_, {});
    for (size_t i = 0; i < count; ++i) {
      const float home = angle_of(static_cast<float>(i) - 0.5F, count);
      const uint32_t owner = view.locks[i].owner;
      const float way = has(seats_, owner) ? std::remainder(seat_angle(owner) - home, kTurn) : 0;
      const float most = kTurn / static_cast<float>(2 * count);
      angles_.push_back(home + kPull * ImClamp(way, -most, most));
    }
    if (angles_before_.size() != count) angles_before_ = angles_;
  }

  void paint(Board& board) override {
    const float u = board.unit;
    ui::Rect picture = board.room;
    ui::Rect list = board.room;
    const bool is_stacked = board.room.GetWidth() < 700;
    if (is_stacked) {
      // The picture comes first: the words are left out where both do not fit.
      const float words =
          kTwoLines * static_cast<float>(std::clamp<size_t>(seats_.size(), 3, kNamedMax));
      if (picture.GetHeight() - words >= kPictureLeast) picture.Max.y -= words;
      list.Min.y = picture.Max.y;
    } else {
      picture.Max.x = picture.GetCenter().x;
      list.Min.x = picture.Max.x + 20 * u;
    }
    ImVec2 radius = ImMax(picture.GetSize() / 2 - ImVec2(58, 20) * u, ImVec2(40, 40));
    radius = ImMin(radius, ImVec2(radius.y * 1.75F, radius.x));
    ring_ = {picture.GetCenter(), radius};
    draw_table(board);
    for (size_t i = 0; i < angles_.size(); ++i) draw_lock(board, i);
    for (const uint32_t task : seats_) draw_arrow(board, task);
    for (const uint32_t task : seats_) draw_seat(board, task);
    if (list.GetHeight() < kTwoLines) return;
    if (board.session.position() > 0) return draw_list(board, list);
    const Sign signs[] = {
        {"a lock", colors.done, false, "lies on the table while it is free"},
        {"a lock", colors.accent, true, "is tied to the goroutine that has it"},
        {"\xE2\x86\x92", colors.waiting, false, "from who wants it to who has it"},
    };
    draw_key(board, list, signs);
  }

  [[nodiscard]] float seat_angle(uint32_t task) const {
    return angle_of(static_cast<float>(std::ranges::find(seats_, task) - seats_.begin()),
                    seats_.size());
  }
  [[nodiscard]] std::string seat_label(const Board& board, uint32_t task) const {
    return label_of(goroutine_name(board.session, task), seats_.size(), ring_.radius.x < 160);
  }
  [[nodiscard]] ui::Rect seat(const Board& board, uint32_t task) const {
    const std::string label = seat_label(board, task);
    const ImVec2 size(board.chip_width(label) + 12 * board.unit, 36 * board.unit);
    return around(ring_.at(seat_angle(task)), label.empty() ? ImVec2(9, 9) : size);
  }

  void draw_table(const Board& board) const {
    canvas().AddEllipseFilled(ring_.middle, ring_.radius * kTable, colors.ground);
    canvas().AddEllipse(ring_.middle, ring_.radius * kTable, colors.pressed);
    const auto is_held = [](const engine::LockView& lock) { return lock.owner != 0; };
    const auto held = static_cast<size_t>(std::ranges::count_if(board.view.locks, is_held));
    std::string words =
        filled_in("{0} of {1} taken", {grouped(held), grouped(board.view.locks.size())});
    if (board.view.locks.empty()) words = ui::tr("no lock yet");
    if (!circle_.empty()) words = ui::tr("a circle of waiting");
    board.tell("table", words);
    const ui::Style style = ring_.radius.x < 200 ? board.little : board.strong;
    if (!circle_.empty() && ring_.radius.x < 200) words = ui::tr("a circle");
    ui::draw_centered(ring_.middle, words, style, circle_.empty() ? colors.muted : colors.failed);
  }

  void draw_lock(const Board& board, size_t i) const {
    const engine::LockView& lock = board.view.locks[i];
    const std::string label = label_of(lock.name, angles_.size(), ring_.radius.x < 160);
    const ImVec2 at = ring_.at(ImLerp(angles_before_[i], angles_[i], board.arrival), kLocks);
    const ui::Rect box =
        around(at, label.empty() ? ImVec2(6, 6) : ImVec2(board.chip_width(label), 24 * board.unit));
    if (has(seats_, lock.owner)) {
      canvas().AddLine(at, ring_.at(seat_angle(lock.owner)), colors.accent,
                       label.empty() ? 1 : 3 * board.unit);
    }
    const bool is_held = lock.owner != 0 || lock.readers > 0;
    board.chip(box, label, is_held ? colors.accent : colors.done, is_held);
    const std::string holder = lock.owner != 0 ? goroutine_name(board.session, lock.owner)
                                               : ui::tr_report(counted(lock.readers, "reader"));
    board.touch_object(
        lock.id, filled_in(is_held ? "{0} is held by {1}" : "{0} is free", {lock.name, holder}),
        box, "locks");
  }

  /// Along the ring to a neighbour, and across the table to anybody else.
  void draw_arrow(const Board& board, uint32_t task) const {
    constexpr int kPieces = 48;
    constexpr float kNudge = 0.01F;  // half a turn goes with the clock
    const engine::LockView* const lock = awaited_lock(board.view, task);
    if (lock == nullptr || !has(seats_, lock->owner)) return;
    const float from = seat_angle(task);
    const float way = std::remainder(seat_angle(lock->owner) - from - kNudge, kTurn) + kNudge;
    const bool is_neighbour = std::abs(way) < 1.5F * kTurn / static_cast<float>(seats_.size());
    ui::Rect ends[] = {seat(board, task), seat(board, lock->owner)};
    for (ui::Rect& end : ends) end.Expand(4);
    std::vector<ImVec2> line;
    for (int i = 0; i <= kPieces; ++i) {
      const float share = static_cast<float>(i) / kPieces;
      const ImVec2 at = is_neighbour ? ring_.at(from + way * share)
                                     : ImLerp(ring_.at(from), ring_.at(from + way), share);
      if (!ends[0].Contains(at) && !ends[1].Contains(at)) line.push_back(at);
    }
    if (line.size() < 3) return;
    const ImU32 color = has(circle_, task) ? colors.failed : colors.waiting;
    for (size_t i = 0; i + 1 < line.size(); ++i) canvas().PathLineTo(line[i]);
    canvas().PathStroke(color, 2.5F * board.unit);
    board.arrow_head(line[line.size() - 3], line.back(), color, 14);
  }

  void draw_seat(const Board& board, uint32_t task) const {
    const ui::Rect box = seat(board, task);
    const ImU32 color =
        has(circle_, task) ? colors.failed : ui::look_color(goroutine_look(board.session, task));
    canvas().AddRectFilled(box.Min, box.Max, colors.panel, box.GetHeight() / 2);
    canvas().AddRect(box.Min, box.Max, color, box.GetHeight() / 2, 2.5F * board.unit);
    ui::draw_centered(box.GetCenter(), seat_label(board, task), board.plain, board.name_color(task),
                      box.GetWidth());
    board.touch_goroutine(task, box, seat_words(board, task));
  }

  /// The same in words; the mirror has them with the seats.
  void draw_list(const Board& board, const ui::Rect& room) const {
    const float u = board.unit;
    const bool has_two_lines = room.GetWidth() < 520 * u;
    const auto most = static_cast<size_t>(
        std::max(2.0F, (room.GetHeight() + 1) / ((has_two_lines ? kTwoLines : kOneLine) * u)));
    const size_t shown = seats_.size() <= most ? seats_.size() : most - 1;
    const auto lines = static_cast<float>(std::clamp<size_t>(seats_.size(), 1, most));
    const float height = std::min(52 * u, room.GetHeight() / lines);
    ImVec2 at(room.Min.x + 22 * u, room.GetCenter().y - height * (lines - 1) / 2);
    const float width = room.Max.x - at.x;
    const ImVec2 to_words = (has_two_lines ? ImVec2(0, 9) : ImVec2(124, 0)) * u;
    for (const uint32_t task : std::span(seats_).first(shown)) {
      ui::draw_state(goroutine_look(board.session, task), at - ImVec2(15 * u, 0), 10 * u);
      Board::write(at - ImVec2(0, to_words.y), goroutine_name(board.session, task), board.strong,
                   board.selection.task == task ? colors.accent : board.name_color(task),
                   has_two_lines ? width : to_words.x - 6);
      Board::write(at + to_words, seat_words(board, task),
                   has_two_lines ? board.little : board.plain, colors.muted, width - to_words.x);
      canvas().AddLine({room.Min.x, at.y + height / 2}, {room.Max.x, at.y + height / 2},
                       colors.line);
      at.y += height;
    }
    if (shown == seats_.size()) return;
    Board::write(at, filled_in("and {0} more", {grouped(seats_.size() - shown)}), board.plain,
                 colors.muted, width);
  }

  std::vector<uint32_t> seats_;
  std::vector<uint32_t> circle_;
  std::vector<float> angles_;  // of the locks
  std::vector<float> angles_before_;
  Ring ring_;
};

}  // namespace
}  // namespace web::stages::program::circle_stage

namespace web::stages {

std::unique_ptr<Stage> circle() {
  return std::make_unique<program::circle_stage::Circle>();
}

}  // namespace web::stages
