// web/stages/lanes.cpp: goroutines as lanes, with the values that move between them.
//
// The last steps from left to right, each as wide as what was done in it. A value is hollow where
// it went into a buffer and filled where it arrived. Not drawn: more than the last few deeds of a
// step; states beyond those that History keeps.

#include <algorithm>

#include "web/stages/parts/channel_shelf.h"
#include "web/stages/parts/goroutine_rows.h"

namespace web::stages::program::lanes_stage {
namespace {

constexpr size_t kDeedsOfStepMax = 12;
constexpr float kRowLeast = 21;
constexpr float kStepLeast = 20;
constexpr float kStepMost = 260;
constexpr float kBarHeight = 36;
constexpr float kGap = 3;

/// Where steps and deeds are in one frame.
class Picture {
 public:
  Picture(const Board& board, const RecentSteps& recent)
      : board_(board),
        history_(board.session.history()),
        recent_(recent),
        rows_(board, {board.room.Min + ImVec2(0, board.little.size + 2), board.room.Max},
              kRowLeast * board.unit),
        chips_(recent.deeds.size()) {
    place_steps();
    choose_rows();
    bar_ = std::min(kBarHeight * board.unit,
                    std::max(rows_.height * 0.7F, std::min(rows_.height - 2, 25.0F)));
  }

  void draw() const {
    rows_.draw(board_, edges_.back() + 1);
    if (board_.session.position() == 0) return draw_beginning();
    draw_clock();
    canvas().PushClipRect(rows_.tracks.Min, rows_.tracks.Max, true);
    for (const uint32_t task : rows_.tasks) draw_lane(task);
    draw_wakes();
    for (size_t i = 0; i < chips_.size(); ++i) draw_way(i);
    for (size_t i = 0; i < chips_.size(); ++i) draw_deed(i);
    canvas().PopClipRect();
  }

 private:
  struct Chip {
    float x = 0;
    float width = 0;  // 0: it is not shown
  };

  /// From the present backwards, until the room is used; a short history begins at the left.
  void place_steps() {
    const float u = board_.unit;
    const float room = rows_.tracks.GetWidth();
    const float share = room / static_cast<float>(board_.session.known_end() + 1);
    const float least = ImClamp(share * 0.85F, kStepLeast * u, kStepMost * u);
    edges_ = {0};
    for (auto step = recent_.steps.rbegin(); step != recent_.steps.rend() && -edges_.back() < room;
         ++step) {
      const size_t end = step->first_deed + step->deeds;
      float x = edges_.back() - kGap * u;
      for (size_t i = end; i-- > end - std::min(step->deeds, kDeedsOfStepMax);) {
        // Where there are channels, counting is a side issue: the shelf has it.
        if (recent_.deeds[i].kind == Deed::Kind::kCounts && !board_.view.chans.empty()) continue;
        const float width = board_.chip_width(deed_label(board_.session, recent_.deeds[i]));
        chips_[i] = {x - width / 2, width};
        x -= width + kGap * u;
      }
      edges_.push_back(std::min(x, edges_.back() - least));
    }
    const float now = rows_.tracks.Min.x + std::min(room, -edges_.back());
    std::ranges::reverse(edges_);
    for (float& edge : edges_) edge += now;
    for (Chip& chip : chips_) chip.x += now;
    first_ = board_.session.position() - (edges_.size() - 1);
  }

  void choose_rows() {
    const auto add = [&](uint32_t task) { add_once(rows_.tasks, task, rows_.most); };
    if (living_goroutine(board_.session, board_.selection.task) != nullptr)
      add(board_.selection.task);
    for (auto step = recent_.steps.rbegin(); step != recent_.steps.rend() && step->number > first_;
         ++step) {
      add(history_.ran_in(step->number));
      for (const Deed& deed : std::span(recent_.deeds).subspan(step->first_deed, step->deeds)) {
        add(deed.task);
        add(deed.giver);
      }
    }
    rows_.fill_up(board_);
    std::ranges::sort(rows_.tasks);
  }

  /// What is yet to come lies at the present, and so has no width.
  [[nodiscard]] float x(uint64_t position) const {
    return edges_[static_cast<size_t>(std::clamp(position, first_, board_.session.position()) -
                                      first_)];
  }

  void draw_beginning() const {
    const Sign signs[] = {
        {"runs", colors.running, true, "one goroutine at a time"},
        {"waits", colors.waiting, true, "until another one does its part"},
        {"sleeps", colors.sleeping, true, "until its time has come"},
        {"value", colors.ready, false, "put into a channel's buffer"},
        {"value", colors.ready, true, "arrived at its receiver"},
    };
    rows_.draw_to_come(board_, signs);
  }

  /// A line with the time wherever the clock has moved.
  void draw_clock() const {
    float free = rows_.tracks.Min.x;
    for (size_t i = 1; i < recent_.steps.size(); ++i) {
      const RecentSteps::Step& step = recent_.steps[i];
      const float at = x(step.number - 1);
      if (step.number <= first_ || step.at == recent_.steps[i - 1].at || at < free) continue;
      canvas().AddLine({at, board_.room.Min.y + 2}, {at, rows_.tracks.Max.y}, colors.line);
      const std::string time = clock_text(step.at);
      if (at + ui::text_size(time, board_.little).x > board_.room.Max.x) return;
      free = 8 + ui::draw_text({at + 4, board_.room.Min.y + 1}, time, board_.little, colors.muted);
    }
  }

  /// Words above a state, where the lanes are far enough apart.
  void label_span(const Span& span, const ui::Rect& box) const {
    constexpr const char* kVerbs[] = {"runs", "ready", "waits", "sleeps"};
    if (!is_roomy() || span.look > ui::Look::kSleeping) return;
    const std::string words =
        span.object != 0 ? filled_in("waits for {0}", {board_.session.names().object(span.object)})
                         : ui::tr(kVerbs[static_cast<size_t>(span.look)]);
    if (ui::text_size(words, board_.little).x + 44 * board_.unit > box.GetWidth()) return;
    ui::draw_text(ImFloor(box.Min + ImVec2(6, -board_.little.size - 2)), words, board_.little,
                  ui::look_color(span.look));
  }
  [[nodiscard]] bool is_roomy() const { return rows_.height > bar_ + 2 * board_.little.size + 4; }

  void draw_span(const Span& span, uint64_t to, uint32_t task) const {
    const bool runs = span.look == ui::Look::kRunning;
    const float half =
        runs ? bar_ / 2 : (span.look == ui::Look::kSleeping ? 3.5F : 1.5F) * board_.unit;
    const ui::Rect box(std::max(x(span.from), rows_.tracks.Min.x) + 1, rows_.y(task) - half,
                       x(to) - 1, rows_.y(task) + half);
    if (box.GetWidth() <= 0) return;
    canvas().AddRectFilled(box.Min, box.Max,
                           ui::faded(ui::look_color(span.look), runs ? 0.7F : 0.6F), 7);
    label_span(span, box);
    if (!runs) return;
    const std::string words =
        filled_in("{0} runs in step {1}", {goroutine_name(board_.session, task), grouped(to)});
    if (!board_.touch("step." + std::to_string(to), words, box, false, false).is_clicked) return;
    board_.select({.task = task});
    board_.app.later([to](App& a) { a.player.seek(to); });
  }

  void draw_lane(uint32_t task) const {
    const Lane* const lane = history_.lane_of(task);
    if (lane == nullptr) return;
    const uint64_t now = board_.session.position();
    auto span = std::ranges::upper_bound(lane->spans, first_, {}, &Span::to);
    for (; span != lane->spans.end() && span->from < now; ++span) draw_span(*span, span->to, task);
    if (lane->ended == UINT64_MAX) draw_span(lane->open, now, task);
  }

  /// Who started or woke whom, where no value says so.
  void draw_wakes() const {
    const std::vector<Wake>& wakes = history_.wakes();
    for (auto wake = std::ranges::upper_bound(wakes, first_, {}, &Wake::step);
         wake != wakes.end() && wake->step <= board_.session.position(); ++wake) {
      if (wake->by_value || !has(rows_.tasks, wake->from) || !has(rows_.tasks, wake->to)) continue;
      const ImVec2 to(x(wake->step) - 3, rows_.y(wake->to));
      const ImVec2 from(to.x, rows_.y(wake->from) + (wake->to > wake->from ? bar_ : -bar_) / 2);
      canvas().AddLine(from, to, colors.done);
      board_.arrow_head(from, to, colors.done, 6);
    }
  }

  [[nodiscard]] bool is_shown(size_t i) const {
    return chips_[i].width > 0 && chips_[i].x - chips_[i].width / 2 >= rows_.tracks.Min.x &&
           has(rows_.tasks, recent_.deeds[i].task);
  }
  [[nodiscard]] ImVec2 place(size_t i) const {
    return {chips_[i].x, rows_.y(recent_.deeds[i].task)};
  }
  /// Where its value came from; its own place, if that is not in the picture.
  [[nodiscard]] ImVec2 source(size_t i) const {
    const Deed& deed = recent_.deeds[i];
    // Tokens in a buffer are all alike: it tells nothing which one was taken.
    if (deed.put != kNoDeed && deed.value != "{}" && is_shown(deed.put)) return place(deed.put);
    if (!has(rows_.tasks, deed.giver)) return place(i);
    return {chips_[i].x - chips_[i].width / 3, rows_.y(deed.giver)};
  }
  [[nodiscard]] ImU32 color(const Deed& deed) const {
    return board_.is_selected(deed.object) ? colors.accent : deed_color(deed);
  }

  void draw_way(size_t i) const {
    if (!is_shown(i) || source(i).y == place(i).y) return;
    const Deed& deed = recent_.deeds[i];
    const ImVec2 from = source(i);
    const ImVec2 tip = place(i) + ImVec2(0, from.y < place(i).y ? -bar_ : bar_) * 0.41F;
    const bool is_old = deed.put != kNoDeed && deed.step != board_.session.position();
    const ImU32 ink = ui::faded(color(deed), is_old ? 0.4F : 1.0F);
    canvas().AddLine(from, tip, ink, 1.8F * board_.unit);
    canvas().AddCircleFilled(from, 3.5F * board_.unit, ink);
    board_.arrow_head(from, tip, ink, 8);
  }

  void draw_deed(size_t i) const {
    if (!is_shown(i)) return;
    const Deed& deed = recent_.deeds[i];
    const float flown = deed.step == board_.session.position() ? board_.arrival : 1;
    const ui::Rect box =
        around(ImLerp(source(i), place(i), flown), {chips_[i].width, bar_ * 0.82F});
    board_.chip(box, deed_label(board_.session, deed), color(deed),
                deed.passes_value() && deed.kind != Deed::Kind::kPuts);
    board_.touch_deed(i, deed, box);
  }

  const Board& board_;
  const History& history_;
  const RecentSteps& recent_;
  Rows rows_;
  std::vector<Chip> chips_;   // by deed
  std::vector<float> edges_;  // of the positions from `first_` to the present
  uint64_t first_ = 0;
  float bar_ = 0;
};

class Lanes final : public ProgramStage {
  void read(const Session& session) override {
    recent_ = recent_steps(session.world().trace(), session.events());
  }
  void paint(Board& board) override {
    draw_channel_shelf(board);
    Picture(board, recent_).draw();
  }

  RecentSteps recent_;
};

}  // namespace
}  // namespace web::stages::program::lanes_stage

namespace web::stages {

std::unique_ptr<Stage> lanes() {
  return std::make_unique<program::lanes_stage::Lanes>();
}

}  // namespace web::stages
