// web/stages/variable.cpp: a variable's values over time, and who read and wrote which.
//
// Shows the variable that was written last, and as many of the last accesses as fit. Two reads of
// one value are joined, an update that is lost is struck out, and the write that overwrote it is
// red. What a goroutine did while it held a lock lies in a frame.

#include <algorithm>

#include "web/stages/parts/goroutine_rows.h"

namespace web::stages::program::variable_stage {
namespace {

using Kind = Deed::Kind;

constexpr float kBand = 30;
constexpr float kHead = 56;  // the band of values, and a line of words under it
constexpr float kRowLeast = 27;
constexpr float kWideEnough = 680;  // for whole words
constexpr float kPadlock = 18;
constexpr size_t kLookBack = 400;
constexpr size_t kMarksMax = 40;

/// Where the accesses are in one frame.
class Picture {
 public:
  /// `newest`: the place in `past` of the write that gave the present value.
  Picture(const Board& board, std::span<const Access> past, size_t newest)
      : board_(board),
        past_(past),
        newest_(newest),
        rows_(board, {board.room.Min + ImVec2(0, kHead * board.unit), board.room.Max},
              kRowLeast * board.unit) {
    if (newest != kNoDeed) place_accesses();
    // Those that only stand by leave room to those that take part.
    rows_.most = std::clamp(rows_.tasks.size() + 1, rows_.most * 2 / 3, rows_.most);
    rows_.fill_up(board);
    height_ = std::min(32 * board.unit, rows_.height - 3);
  }

  void draw(std::span<const size_t> losses) const {
    rows_.draw(board_, now_);
    if (newest_ == kNoDeed) return draw_beginning();
    draw_values();
    for (const Placed& each : shown_) draw_hold(each);
    for (const Placed& each : shown_) draw_ties(each);
    for (const Placed& each : shown_) draw_access(each);
    draw_losses(losses);
  }

 private:
  struct Placed {
    size_t index = 0;
    float x = 0;
    float width = 0;
  };

  [[nodiscard]] std::string label(const Access& access) const {
    if (board_.room.GetWidth() > kWideEnough) return deed_label(board_.session, access);
    return filled_in(access.kind == Kind::kReads ? "R {0}" : "W {0}", {access.value});
  }

  /// From the present backwards. Those of different rows overlap, and still keep their order.
  void place_accesses() {
    const float u = board_.unit;
    const float lead = 34 * u;  // for the value that they begin with
    float left = 0;
    for (size_t i = past_.size(); i-- > past_.size() - std::min(past_.size(), kLookBack);) {
      const Access& access = past_[i];
      const bool is_lock = access.kind >= Kind::kLocks;
      if (access.task == 0 || (!is_lock && access.object != past_[newest_].object)) continue;
      const float width = is_lock ? kPadlock * u : board_.chip_width(label(access));
      float right = -8 * u;
      for (const Placed& later : shown_) {
        const bool follows = is_lock || past_[later.index].task == access.task;
        right = std::min(right, follows ? later.x - later.width / 2 - 6 * u : later.x - 4 * u);
      }
      add_once(rows_.tasks, access.task, rows_.most);
      if (width - right + lead > rows_.tracks.GetWidth() || !has(rows_.tasks, access.task)) break;
      shown_.push_back({i, right - width / 2, width});
      left = right - width;
    }
    // While there are few, they keep more distance.
    const float stretch = ImClamp((rows_.tracks.GetWidth() - lead) / (1 - left), 1.0F, 1.6F);
    now_ += lead - left * stretch;
    std::ranges::reverse(shown_);
    rows_.tasks.clear();
    for (Placed& each : shown_) {
      each.x = now_ + each.x * stretch;
      add_once(rows_.tasks, past_[each.index].task, rows_.most);
    }
  }

  [[nodiscard]] const Placed* placed(size_t index) const {
    const auto found = std::ranges::find(shown_, index, &Placed::index);
    return found == shown_.end() ? nullptr : &*found;
  }
  [[nodiscard]] ui::Rect box(const Placed& each) const {
    return around({each.x, rows_.y(past_[each.index].task)}, {each.width, height_});
  }
  /// Whether nothing of that write has gone into the present value.
  [[nodiscard]] bool is_lost(size_t write) const {
    size_t kept = newest_;
    while (kept != kNoDeed && kept > write) kept = past_[kept].base;
    return kept != write;
  }
  [[nodiscard]] ui::Rect band(float from, float to) const {
    return {from, board_.room.Min.y, to, board_.room.Min.y + kBand * board_.unit};
  }

  void draw_beginning() const {
    const ui::Rect line = band(board_.room.Min.x, board_.room.Max.x);
    Board::write({line.Min.x, line.GetCenter().y}, ui::tr("Who reads and writes which value"),
                 board_.large, colors.text, line.GetWidth());
    const Sign signs[] = {
        {"reads", colors.ready, false, "takes a copy of the shared value"},
        {"writes", colors.running, false, "puts a new value in its place"},
        {"locks", colors.accent, false, "keeps the others out meanwhile"},
        {"writes", colors.failed, true, "over a value that it has not seen"},
    };
    rows_.draw_to_come(board_, signs);
  }

  void draw_value(size_t write, const ui::Rect& cell) const {
    const Access& access = past_[write];
    const bool overwrites = access.overwritten != kNoDeed;
    const bool is_gone = is_lost(write);
    if (is_gone) {
      ui::draw_dashed(cell, colors.failed, 7, 1.5F);
      const ImVec2 half = ImVec2(9, -5) * board_.unit;
      canvas().AddLine(cell.GetCenter() - half, cell.GetCenter() + half, colors.failed, 1.5F);
    } else {
      const ImU32 ground = write == newest_ ? colors.pressed : colors.raised;
      canvas().AddRectFilled(cell.Min, cell.Max, overwrites ? colors.failed : ground, 7);
    }
    ui::draw_centered(cell.GetCenter(), access.value, board_.strong,
                      overwrites && !is_gone ? colors.panel : colors.text, cell.GetWidth());
  }

  void draw_values() const {
    const Access& newest = past_[newest_];
    const std::string name = board_.session.names().object(newest.object);
    const ui::Rect head = band(board_.room.Min.x, rows_.tracks.Min.x - 6);
    Board::write({head.Min.x + 2, head.GetCenter().y}, name, board_.large, colors.text,
                 head.GetWidth());
    board_.touch_object(newest.object, name + " = " + newest.value, head, "locks");
    float right = now_;
    for (size_t write = newest_; write != kNoDeed;) {
      const Placed* const each = placed(write);
      const float left = each != nullptr ? each->x - 14 * board_.unit : rows_.tracks.Min.x;
      draw_value(write, band(left, right));
      if (each == nullptr) break;
      right = left - 3;
      write = past_[write].overwritten != kNoDeed ? past_[write].overwritten : past_[write].base;
    }
  }

  /// The frame from where a lock is taken to where it is given back.
  void draw_hold(const Placed& from) const {
    const Access& access = past_[from.index];
    const auto is_own = [&](const Placed& each) { return past_[each.index].task == access.task; };
    const bool had_it = access.under != 0 && std::none_of(shown_.data(), &from, is_own);
    if (!had_it && access.kind != Kind::kLocks && access.kind != Kind::kLocksToRead) return;
    ui::Rect frame = box(from);
    frame.Max.x = now_ - 4;
    for (const Placed& each : shown_) {
      const bool is_later = had_it || each.index > from.index;
      if (!is_later || !is_own(each) ||
          past_[each.index].object != (had_it ? access.under : access.object))
        continue;
      frame.Max.x = box(each).Max.x;
      break;
    }
    if (had_it) frame.Min.x = rows_.tracks.Min.x;
    frame.Expand(ImVec2(4, 2));
    canvas().AddRectFilled(frame.Min, frame.Max, ui::faded(colors.accent, 0.16F), 9 * board_.unit);
  }

  void draw_ties(const Placed& each) const {
    const Access& access = past_[each.index];
    const ui::Rect own = box(each);
    const float y = own.GetCenter().y;
    const bool overwrites = access.overwritten != kNoDeed;
    if (access.read != kNoDeed) {
      const Placed* const read = placed(access.read);
      canvas().AddLine({read != nullptr ? read->x : rows_.tracks.Min.x, y}, {each.x, y},
                       ui::faded(overwrites ? colors.waiting : colors.done, 0.7F), 5 * board_.unit);
    }
    if (overwrites) canvas().AddLine({each.x, rows_.room.Min.y}, {each.x, y}, colors.failed, 1.5F);
    if (access.twin == kNoDeed) return;
    board_.tell("twins." + std::to_string(each.index),
                filled_in("{0} and {1} both read {2}",
                          {goroutine_name(board_.session, past_[access.twin].task),
                           goroutine_name(board_.session, access.task), access.value}));
    const Placed* const twin = placed(access.twin);
    if (twin == nullptr) return;
    const ImVec2 corner(box(*twin).Min.x + 12, y);
    ui::draw_dashed(ImVec2(corner.x, box(*twin).GetCenter().y), corner, colors.failed, 2);
    ui::draw_dashed(corner, ImVec2(own.Min.x, y), colors.failed, 2);
    const std::string words = filled_in("both read {0}", {access.value});
    const ImVec2 size = ui::text_size(words, board_.little) + ImVec2(10, 0);
    const ui::Rect note = around(corner - ImVec2(size.x / 2 + 2, 0), size);
    if (note.Min.x < rows_.tracks.Min.x - (board_.is_narrow ? 16.0F : 44.0F)) return;
    canvas().AddRectFilled(note.Min, note.Max, colors.panel);
    ui::draw_centered(note.GetCenter(), words, board_.little, colors.failed);
  }

  void draw_access(const Placed& each) const {
    const Access& access = past_[each.index];
    const ui::Rect own = box(each);
    board_.touch_deed(each.index, access, own);
    if (access.kind >= Kind::kLocks) {
      const bool shuts = access.kind == Kind::kLocks || access.kind == Kind::kLocksToRead;
      return board_.padlock(own.GetCenter(), shuts ? colors.accent : colors.muted, shuts);
    }
    const bool is_twin =
        access.twin != kNoDeed || std::ranges::any_of(shown_, [&](const Placed& other) {
          return past_[other.index].twin == each.index;
        });
    const bool is_gone = access.sets_value() && is_lost(each.index);
    const ImU32 color = is_twin || is_gone ? colors.waiting : deed_color(access);
    const bool overwrites = access.overwritten != kNoDeed;
    board_.chip(own, label(access), overwrites ? colors.failed : color, overwrites);
    if (access.step != board_.session.position() || board_.arrival >= 1) return;
    const float way = access.sets_value() ? board_.arrival : 1 - board_.arrival;
    const ImVec2 at = ImLerp(own.GetCenter(), band(each.x, each.x).GetCenter(), way);
    board_.chip(around(at, {board_.chip_width(access.value), height_}), access.value, color, true);
  }

  /// The newest loss in words, which lead to it, and how many updates are lost by now.
  void draw_losses(std::span<const size_t> losses) const {
    const Access& newest = past_[newest_];
    const auto last = std::find_if(losses.rbegin(), losses.rend(), [&](size_t loss) {
      return loss < past_.size() && past_[loss].object == newest.object;
    });
    if (last == losses.rend()) return;
    const std::string count = filled_in(
        "{0} of {1} updates lost", {grouped(newest.writes - newest.kept), grouped(newest.writes)});
    board_.tell("lost", count);
    const ui::Rect rest = band(now_ + 12, board_.room.Max.x);
    Board::write({rest.Min.x, rest.GetCenter().y}, count, {ui::Face::kStrong, board_.plain.size},
                 colors.failed, rest.GetWidth());

    const Access& loss = past_[*last];
    const Access& victim = past_[loss.overwritten];
    const std::string words =
        filled_in(loss.value == victim.value ? "{0} writes {1} again: {2}'s update is lost"
                                             : "{0} writes {1} over {3}: {2}'s update is lost",
                  {goroutine_name(board_.session, loss.task), loss.value,
                   goroutine_name(board_.session, victim.task), victim.value});
    const Placed* const each = placed(*last);
    const float width = std::min(ui::text_size(words, board_.plain).x + 2, board_.room.GetWidth());
    const float left = ImClamp(each != nullptr ? each->x - width / 2 : rows_.tracks.Min.x,
                               board_.room.Min.x, board_.room.Max.x - width);
    const ui::Rect line(left, rest.Max.y, left + width, rows_.room.Min.y);
    Board::write({left, line.GetCenter().y}, words, board_.plain, colors.failed, width);
    if (!board_.touch("loss", words, line, false, false).is_clicked) return;
    board_.select({.task = loss.task});
    board_.app.later([step = loss.step](App& a) { a.player.seek(step); });
  }

  const Board& board_;
  std::span<const Access> past_;
  size_t newest_;
  Rows rows_;
  std::vector<Placed> shown_;  // oldest first
  float now_ = rows_.tracks.Min.x;
  float height_ = 0;
};

class Variable final : public ProgramStage {
 public:
  [[nodiscard]] std::vector<Mark> marks() const override {
    std::vector<Mark> all = ProgramStage::marks();
    for (const size_t loss : sharing_.losses()) {
      if (loss >= past_.size() || all.size() == kMarksMax) break;
      all.push_back({past_[loss].step, "update lost", true});
    }
    return all;
  }

 private:
  void read(const Session& session) override {
    sharing_.catch_up(session.world().trace());
    past_ = sharing_.until(session.position());
    const auto newest = std::find_if(past_.rbegin(), past_.rend(),
                                     [](const Access& each) { return each.sets_value(); });
    newest_ = newest == past_.rend() ? kNoDeed : static_cast<size_t>(&*newest - past_.data());
  }
  void paint(Board& board) override {
    if (!sharing_.knows(board.session.position())) {
      board.headline(
          filled_in("Reads and writes are kept up to step {0}", {grouped(past_.back().step)}), "");
    }
    Picture(board, past_, newest_).draw(sharing_.losses());
  }

  Sharing sharing_;
  std::span<const Access> past_;
  size_t newest_ = kNoDeed;
};

}  // namespace
}  // namespace web::stages::program::variable_stage

namespace web::stages {

std::unique_ptr<Stage> variable() {
  return std::make_unique<program::variable_stage::Variable>();
}

}  // namespace web::stages
