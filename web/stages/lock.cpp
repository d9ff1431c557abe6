// web/stages/lock.cpp: a lock as a room: who is in, who queues, who waits for a condition.
//
// Shows the lock that was used last, with the variable that was last used under it. A goroutine may
// go in and out within one step, so what it did there is written below.

#include <algorithm>
#include <cmath>

#include "web/stages/parts/program_stage.h"

namespace web::stages::program::lock_stage {
namespace {

constexpr size_t kConditionsMax = 2;
constexpr size_t kLookBack = 4000;
constexpr float kGap = 12;
constexpr float kTitle = 36;
constexpr float kTokenLeast = 28;
constexpr float kWordsLeast = 70;
constexpr float kTokenMost = 46;

struct Guest {
  uint32_t task = 0;
  const char* words = nullptr;  // null: what is said of it everywhere
  bool is_inside = false;
};
using Guests = std::vector<Guest>;

class Lock final : public ProgramStage {
  void read(const Session& session) override {
    sharing_.catch_up(session.world().trace());
    deeds_ = recent_steps(session.world().trace(), session.events()).deeds;
    const uint64_t last = session.position();
    std::erase_if(deeds_, [last](const Deed& deed) { return deed.step != last; });
    choose_lock(session);
    sort_guests(session);
    places_before_ = std::exchange(places_, {});
  }

  void choose_lock(const Session& session) {
    const engine::WorldView& view = session.living_view();
    const std::span<const Access> past = sharing_.until(session.position());
    lock_ = view.locks.empty() ? nullptr : &view.locks.front();
    variable_ = nullptr;
    for (const Access& access : past.last(std::min(past.size(), kLookBack))) {
      const engine::LockView* const lock = with_id(view.locks, access.object);
      if (lock != nullptr && std::exchange(lock_, lock) != lock) variable_ = nullptr;
      if (lock_ != nullptr && access.under == lock_->id && !access.value.empty()) {
        variable_ = with_id(view.variables, access.object);
      }
    }
  }

  void sort_guests(const Session& session) {
    const engine::WorldView& view = session.living_view();
    outside_ = queue_ = inside_ = {};
    conditions_.clear();
    std::vector<uint32_t> seen;
    const auto add = [&](Guests& to, std::span<const uint32_t> tasks, const char* words) {
      for (const uint32_t task : tasks) to.push_back({task, words, &to == &inside_});
      seen.insert(seen.end(), tasks.begin(), tasks.end());
    };
    if (lock_ != nullptr) {
      if (lock_->owner != 0) add(inside_, {&lock_->owner, 1}, "has it alone");
      add(inside_, sharing_.readers(*lock_, view.step), "has it to read");
      add(queue_, lock_->waiters, "wants it alone");
      add(queue_, lock_->read_waiters, "wants to read");
      for (const engine::CondView& condition : view.conditions) {
        if (condition.lock != lock_->id || conditions_.size() == kConditionsMax) continue;
        add(conditions_.emplace_back(condition.name, Guests()).second, condition.waiters,
            "waits for a signal");
      }
    }
    std::ranges::sort(seen);
    for (const engine::GoroutineView& goroutine : view.goroutines) {
      if (!std::ranges::binary_search(seen, goroutine.id)) outside_.push_back({goroutine.id});
    }
  }

  void paint(Board& board) override {
    const float gap = kGap * board.unit;
    const bool is_folded = board.is_narrow;
    board.room.Max.y = std::max(board.room.Max.y, board.room.Min.y + (is_folded ? 340.0F : 200.0F));
    ui::Rect all = board.room;
    all.Max.y -= 38 * board.unit;
    all.Expand(ImVec2(0, -std::max(0.0F, all.GetHeight() - 400 * board.unit) / 2));
    // Outside, queue, lock and conditions in a row; or queue and lock above the other two.
    const ImVec2 cells = is_folded ? ImVec2(2, 2) : ImVec2(conditions_.empty() ? 3 : 4, 1);
    const ImVec2 size = (all.GetSize() + ImVec2(gap, gap)) / cells;
    const auto cell = [&](float in_row, ImVec2 folded) {
      const ImVec2 at = all.Min + size * (is_folded ? folded : ImVec2(in_row, 0));
      return ui::Rect(ImFloor(at), ImFloor(at + size - ImVec2(gap, gap)));
    };
    ui::Rect outside = cell(0, {0, 1});
    if (is_folded && conditions_.empty()) outside.Max.x = all.Max.x;
    const ui::Rect queue = cell(1, {0, 0});
    told_.clear();
    draw_room(board, cell(2, {1, 0}));
    draw_place(board, queue, "queue", ui::tr("Queue for the lock"), queue_);
    board.arrow_head(queue.GetCenter(), {queue.Max.x + gap - 1, queue.GetCenter().y}, colors.muted,
                     kGap - 2);
    draw_place(board, outside, "outside", ui::tr("Elsewhere"), outside_);
    ui::Rect box = cell(3, {1, 1});
    if (conditions_.size() > 1) box.Max.y = box.GetCenter().y - gap / 4;
    for (const auto& [name, guests] : conditions_) {
      draw_place(board, box, "condition." + name, filled_in("Until {0}", {name}), guests);
      box.TranslateY(box.GetHeight() + gap / 2);
    }
    draw_deeds(board,
               {all.Min.x, all.Max.y + 9 * board.unit, all.Max.x, all.Max.y + 35 * board.unit});
  }

  void draw_room(const Board& board, const ui::Rect& box) {
    const float u = board.unit;
    const bool is_held = lock_ != nullptr && (lock_->owner != 0 || lock_->readers > 0);
    const ImU32 color = is_held ? colors.accent : colors.done;
    const ImVec2 title = box.Min + ImVec2(38, kTitle / 2) * u;
    board.padlock(title - ImVec2(18 * u, 0), color, is_held);
    Board::write(title, lock_ != nullptr ? lock_->name : ui::tr("Inside the lock"), board.large,
                 colors.text, box.Max.x - title.x);
    if (lock_ == nullptr) {
      ui::draw_dashed(box, color, 12, 2);
      return ui::draw_centered(box.GetCenter(), ui::tr("no lock yet"), board.plain, colors.muted);
    }
    canvas().AddRectFilled(box.Min, box.Max, ui::faded(color, 0.08F), 12);
    canvas().AddRect(box.Min, box.Max, color, 12, 2.5F * u);
    board.touch_object(lock_->id,
                       filled_in(is_held ? "{0} is held by {1}" : "{0} is free",
                                 {lock_->name, names(board, inside_)}),
                       {box.Min, {box.Max.x, box.Min.y + kTitle * u}}, "locks");
    ui::Rect floor = box;
    if (variable_ != nullptr) {
      floor.Max.y -= 40 * u;
      const std::string words = variable_->name + " = " + variable_->value;
      const ui::Rect shelf(floor.GetBL(), box.Max);
      canvas().AddLine(shelf.Min, shelf.GetTR(), ui::faded(color, 0.4F));
      ui::draw_centered(shelf.GetCenter(), words, board.large, colors.text, shelf.GetWidth() - 8);
      board.touch_object(variable_->id, words, shelf, "locks");
    }
    const auto left =
        std::ranges::find_if(deeds_, [&](const Deed& deed) { return deed.object == lock_->id; });
    if (is_held || left == deeds_.end()) return draw_guests(board, floor, inside_);
    const std::string words = filled_in("{0} left", {goroutine_name(board.session, left->task)});
    const ui::Rect trace(box.Min + ImVec2(8, kTitle) * u,
                         box.GetTR() + ImVec2(-8, kTitle + kTokenMost - 5) * u);
    ui::draw_dashed(trace, colors.accent, 7, 1.5F);
    ui::draw_centered(trace.GetCenter(), words, board.plain, colors.muted, trace.GetWidth());
    board.tell("left", words);
  }

  static std::string names(const Board& board, std::span<const Guest> guests) {
    constexpr size_t kNamed = 12;
    std::vector<std::string> all;
    for (const Guest& guest : guests.first(std::min(guests.size(), kNamed))) {
      all.push_back(goroutine_name(board.session, guest.task));
    }
    if (guests.size() > kNamed)
      all.push_back(filled_in("and {0} more", {grouped(guests.size() - kNamed)}));
    return all.empty() ? ui::tr_report("nobody") : joined(all);
  }

  void draw_place(const Board& board, const ui::Rect& box, std::string_view id,
                  const std::string& title, const Guests& guests) {
    // Only a tint, so that who moves across it stays in sight.
    canvas().AddRectFilled(box.Min, box.Max, ui::faded(colors.done, 0.1F), 12);
    Board::write(box.Min + ImVec2(kGap, kTitle / 2) * board.unit, title,
                 {ui::Face::kStrong, board.plain.size}, colors.muted, box.GetWidth() - kGap);
    board.tell(id, title + ": " + names(board, guests));
    draw_guests(board, box, guests);
  }

  void draw_guests(const Board& board, const ui::Rect& box, const Guests& guests) {
    const float u = board.unit;
    const ui::Rect room(box.Min + ImVec2(8, kTitle) * u, box.Max - ImVec2(8, 2) * u);
    if (guests.empty())
      return ui::draw_centered(room.GetCenter(), ui::tr_report("nobody"), board.plain,
                               colors.muted);
    const size_t shown = std::min(
        guests.size(), static_cast<size_t>(std::max(1.0F, room.GetHeight() / (kTokenLeast * u))));
    const float pitch =
        std::floor(std::min(kTokenMost * u, room.GetHeight() / static_cast<float>(shown)));
    for (size_t i = 0; i < shown; ++i) {
      const ImVec2 at = room.Min + ImVec2(0, pitch * static_cast<float>(i));
      draw_guest(board, guests[i], {at, {room.Max.x, at.y + pitch - 5 * u}});
    }
    if (shown == guests.size()) return;
    ui::draw_centered(box.GetTR() + ImVec2(-22, kTitle / 2) * u,
                      "+" + grouped(guests.size() - shown), board.plain, colors.text);
  }

  void draw_guest(const Board& board, const Guest& guest, ui::Rect box) {
    const float u = board.unit;
    const std::string words =
        guest.words != nullptr ? ui::tr(guest.words) : goroutine_words(board.session, guest.task);
    // A reader that wants the lock a second time is in two places; it is touched in the first.
    if (!has(told_, guest.task)) {
      told_.push_back(guest.task);
      board.touch_goroutine(guest.task, box, words);
      places_[guest.task] = box.Min;
      const auto before = places_before_.find(guest.task);
      if (before != places_before_.end())
        box.Translate((before->second - box.Min) * (1 - board.arrival));
    }
    const ui::Look look = goroutine_look(board.session, guest.task);
    board.chip(box, "", guest.is_inside ? colors.accent : ui::look_color(look), guest.is_inside);
    const bool has_two_lines = box.GetWidth() < 240 * u && box.GetHeight() > 36 * u;
    ImVec2 at(box.Min.x + 10 * u, box.GetCenter().y - (has_two_lines ? 8 * u : 0));
    const float end = Board::write(
        at, goroutine_name(board.session, guest.task), {ui::Face::kStrong, board.plain.size},
        guest.is_inside ? colors.panel : board.name_color(guest.task), box.Max.x - at.x);
    at = has_two_lines ? at + ImVec2(0, 16 * u) : ImVec2(end + 10 * u, at.y);
    if (box.Max.x - at.x < kWordsLeast * u) return;
    Board::write(at, words, board.little, guest.is_inside ? colors.panel : colors.muted,
                 box.Max.x - at.x - 4);
  }

  /// What was done in this step, as far as it fits.
  void draw_deeds(const Board& board, const ui::Rect& room) const {
    const float gap = 6 * board.unit;
    ImVec2 at(room.Min.x, room.GetCenter().y);
    for (size_t i = 0; i < deeds_.size(); ++i) {
      const Deed& deed = deeds_[i];
      const std::string label = deed.passes_value() ? board.session.names().object(deed.object) +
                                                          ": " + value_label(deed.value)
                                                    : deed_label(board.session, deed);
      const bool is_another = i == 0 || deeds_[i - 1].task != deed.task;
      const std::string name = is_another ? goroutine_name(board.session, deed.task) + "  " : "";
      const float left = at.x + ui::text_size(name, board.plain).x;
      const ui::Rect box(left, room.Min.y, left + board.chip_width(label), room.Max.y);
      if (box.Max.x > room.Max.x - 5 * gap) {
        Board::write(at, "+" + grouped(deeds_.size() - i), board.little, colors.muted,
                     room.GetWidth());
        return;
      }
      Board::write(at, name, board.plain, colors.text, room.GetWidth());
      board.chip(box, label, deed_color(deed));
      board.touch_deed(i, deed, box);
      at.x = box.Max.x + gap;
    }
  }

  Sharing sharing_;
  std::vector<Deed> deeds_;
  // In the session's view, which lasts until it moves.
  const engine::LockView* lock_ = nullptr;
  const engine::SharedView* variable_ = nullptr;
  Guests outside_;
  Guests queue_;
  Guests inside_;
  std::vector<std::pair<std::string, Guests>> conditions_;
  std::vector<uint32_t> told_;  // in this frame
  std::map<uint32_t, ImVec2> places_;
  std::map<uint32_t, ImVec2> places_before_;
};

}  // namespace
}  // namespace web::stages::program::lock_stage

namespace web::stages {

std::unique_ptr<Stage> lock() {
  return std::make_unique<program::lock_stage::Lock>();
}

}  // namespace web::stages
