// web/stages/cores.cpp: cores, the threads on them, and the tasks that are parked beside.
//
// Go's scheduler and the operating system's side by side (sim/node/model_view.h). A dot is a task;
// a frame around it is a thread that it keeps for itself. Where there are too many, a dot stands
// for several. Not drawn: in which of Go's queues a ready goroutine is.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "web/stages/parts/program_stage.h"

namespace web::stages::program::cores_stage {
namespace {

using sim::node::ModelView;

constexpr size_t kCoresMax = 8;
constexpr float kHeightLeast = 192;
constexpr float kHeightMost = 480;
constexpr float kGap = 8;

struct Pile {
  const char* id;
  const char* words;
  uint32_t with_thread;
  uint32_t without;
  ImU32 color;
};

/// One of `count` parts of `whole` from left to right.
ui::Rect part(const ui::Rect& whole, size_t index, size_t count) {
  const float width = (whole.GetWidth() + kGap) / static_cast<float>(count);
  const float left = whole.Min.x + width * static_cast<float>(index);
  return {std::floor(left), whole.Min.y, std::floor(left + width - kGap), whole.Max.y};
}

std::string in_milliseconds(engine::Duration length) {
  const int64_t tenths = length.ns / (engine::kMillisecond.ns / 10);
  return fmt::format("{}.{} ms", tenths / 10, tenths % 10);
}

/// One model in its half of the stage.
struct Half {
  const Board& board;
  const ModelView& model;
  bool has_begun;
  uint32_t tasks;  // the most that a pile may have to hold
  std::string id = model.has_goroutines ? "go." : "os.";

  void draw(const ui::Rect& room) const {
    const float u = board.unit;
    const std::string title = ui::tr(model.has_goroutines ? "As goroutines" : "As threads");
    const char* const state = model.is_done ? "done after {0}" : "at work for {0}";
    const std::string aside =
        filled_in(has_begun ? state : "not begun", {in_milliseconds(model.elapsed)});
    board.tell(id + "title", title + ": " + aside);
    ImVec2 at = room.Min + ImVec2(0, 11 * u);
    at.x = 14 + Board::write(at, title, board.large, colors.text, room.GetWidth());
    Board::write(at, aside, board.plain, colors.muted, room.Max.x - at.x);

    const ui::Rect cores(room.Min.x, room.Min.y + 28 * u, room.Max.x, room.Min.y + 78 * u);
    const size_t count = std::min(model.cores.size(), kCoresMax);
    for (size_t i = 0; i < count; ++i) draw_core(i, part(cores, i, count));

    const uint32_t own = model.has_goroutines ? 0 : 1;
    const Pile piles[] = {
        {"ready", "{0} ready", own * model.ready, (1 - own) * model.ready + model.queued_for_thread,
         colors.ready},
        {"io", "{0} in I/O", own * model.in_io, (1 - own) * model.in_io, colors.sleeping},
        {"syscall", "{0} in a syscall", model.in_syscall, 0, colors.waiting},
        {"done", "{0} done", 0, model.ended, colors.done},
    };
    const ui::Rect yard(room.Min.x, cores.Max.y + kGap, room.Max.x, room.Max.y - 46 * u);
    const float height = std::floor(yard.GetHeight() / static_cast<float>(std::size(piles)));
    ui::Rect row(yard.Min, {yard.Max.x, yard.Min.y + height - 3});
    for (const Pile& pile : piles) {
      draw_pile(pile, row);
      row.TranslateY(height);
    }
    draw_costs({yard.GetBL(), room.Max});
  }

  void draw_core(size_t index, const ui::Rect& box) const {
    const ModelView::Core& core = model.cores[index];
    const std::string name = filled_in("core {0}", {grouped(index + 1)});
    const std::string thread = filled_in("thread {0}", {grouped(core.thread)});
    const bool is_idle = core.thread == 0 || model.is_done;
    std::string work = ui::tr(is_idle ? "idle" : "seeks work");
    if (core.task) work = filled_in("task {0}", {grouped(*core.task)});
    board.chip(box, "", is_idle ? colors.done : colors.running, core.task.has_value());
    const bool is_wide = box.GetWidth() > 130 * board.unit;
    const std::string both = name + ", " + thread;
    const std::string& busy = is_wide ? both : thread;
    const ImVec2 down(0, 10 * board.unit);
    ui::draw_centered(box.GetCenter() - down, is_idle ? name : busy, board.little,
                      core.task ? colors.panel : colors.muted, box.GetWidth());
    ui::draw_centered(box.GetCenter() + down, work, board.strong,
                      core.task ? colors.panel : colors.muted, box.GetWidth());
    board.tell(id + "core." + std::to_string(index), (is_idle ? name : both) + ": " + work);
  }

  void draw_pile(const Pile& pile, ui::Rect box) const {
    constexpr float kPitchLeast = 7;
    constexpr float kPitchMost = 18;
    const uint32_t count = pile.with_thread + pile.without;
    const std::string words = filled_in(pile.words, {grouped(count)});
    board.tell(id + pile.id,
               filled_in("{0}; {1} of them keep a thread", {words, grouped(pile.with_thread)}));
    const float label = 6.2F * board.plain.size;
    Board::write({box.Min.x, box.GetCenter().y}, words, board.plain,
                 count > 0 ? colors.text : colors.muted, label);
    box.Min.x += label;
    if (has_begun) {
      canvas().AddRectFilled(box.Min, box.Max, ui::faded(colors.done, 0.1F), 4);
    } else {
      ui::draw_dashed(box, colors.pressed, 4, 1.5F);
    }
    const ImVec2 size = ImMax(box.GetSize() - ImVec2(6, 2), ImVec2(kPitchLeast, kPitchLeast));
    float pitch = kPitchMost;
    const auto fit = [&](float length) { return static_cast<uint32_t>(length / pitch); };
    while (pitch > kPitchLeast && fit(size.x) * fit(size.y) < tasks) --pitch;
    const uint32_t rows = fit(size.y);
    const uint32_t each = (tasks - 1) / (rows * fit(size.x)) + 1;
    const ImVec2 first(box.Min.x + 3 + pitch / 2,
                       box.GetCenter().y - pitch * static_cast<float>(rows - 1) / 2);
    for (uint32_t i = 0; i * each < count; ++i) {
      const uint32_t column = i / rows;
      const ImVec2 at =
          first + ImVec2(static_cast<float>(column), static_cast<float>(i % rows)) * pitch;
      draw_task(around(at, {pitch - 1, pitch - 1}), pile.color, i * each < pile.with_thread);
    }
  }

  static void draw_task(const ui::Rect& box, ImU32 color, bool has_thread) {
    if (has_thread) canvas().AddRect(box.Min, box.Max, colors.accent);
    canvas().AddCircleFilled(box.GetCenter(), box.GetWidth() * 0.32F, color, 8);
  }

  void draw_costs(const ui::Rect& room) const {
    const int64_t bytes = model.is_done ? model.memory_bytes_most : model.memory_bytes;
    const std::pair<std::string, const char*> costs[] = {
        {grouped(model.is_done ? model.threads_most : model.threads),
         model.is_done ? "threads at most" : "threads now"},
        {grouped(static_cast<uint64_t>(bytes) >> 10) + " KiB",
         model.is_done ? "stacks at most" : "stacks now"},
        {in_milliseconds(model.lost), "overhead"},
    };
    for (size_t i = 0; i < std::size(costs); ++i) {
      const ui::Rect box = part(room, i, std::size(costs));
      const std::string words = ui::tr(costs[i].second);
      const ImVec2 down(0, 10 * board.unit);
      const ImU32 color = i == 0 ? colors.accent : colors.text;
      ui::draw_centered(box.GetCenter() - down * 0.8F, costs[i].first, board.large,
                        has_begun ? color : colors.muted);
      ui::draw_centered(box.GetCenter() + down, words, board.little, colors.muted,
                        box.GetWidth() + kGap);
      board.tell(id + "cost." + std::to_string(i), words + ": " + costs[i].first);
    }
  }
};

class Cores final : public ProgramStage {
  void read(const Session& session) override {
    const Session::LastLife* const last = session.last_life();
    models_ = last != nullptr ? last->models : sim::node::look_at_models(session.world());
    tasks_ = 1;
    for (const ModelView& model : models_) {
      uint32_t tasks =
          model.ready + model.queued_for_thread + model.in_io + model.in_syscall + model.ended;
      for (const ModelView::Core& core : model.cores) tasks += core.task ? 1U : 0U;
      tasks_ = std::max(tasks_, tasks);
    }
  }

  void paint(Board& board) override {
    const float u = board.unit;
    const float key = 22 * u;
    const bool is_stacked = board.is_narrow;
    const float gap = is_stacked ? kGap : board.room.GetWidth() * 0.03F;
    ImVec2 size = board.room.GetSize() - ImVec2(0, key);
    (is_stacked ? size.y : size.x) = ((is_stacked ? size.y : size.x) - gap) / 2;
    size.y = ImClamp(size.y, kHeightLeast, kHeightMost * u);
    ui::Rect half(board.room.Min, board.room.Min + size);
    const auto& nodes = board.session.scenario().topology.nodes;
    for (const bool has_goroutines : {true, false}) {
      if (!has_goroutines)
        half.Translate(is_stacked ? ImVec2(0, size.y + gap) : ImVec2(size.x + gap, 0));
      ModelView idle;
      idle.has_goroutines = has_goroutines;
      idle.cores.resize(nodes.empty() ? 1 : static_cast<size_t>(nodes.front().cores));
      const auto found = std::ranges::find(models_, has_goroutines, &ModelView::has_goroutines);
      Half{board, found != models_.end() ? *found : idle, found != models_.end(), tasks_}.draw(
          half);
    }
    ImVec2 at(board.room.Min.x + 6 * u, half.Max.y + key / 2);
    for (const bool has_thread : {false, true}) {
      Half::draw_task(around(at, ImVec2(12, 12) * u), colors.sleeping, has_thread);
      const std::string words =
          ui::tr(has_thread ? "tasks that keep a thread" : "tasks without a thread");
      at.x = 20 * u + Board::write(at + ImVec2(12 * u, 0), words, board.little, colors.muted,
                                   board.room.Max.x - at.x);
    }
    board.room.Max.y = std::max(board.room.Max.y, half.Max.y + key);
  }

  std::vector<ModelView> models_;
  uint32_t tasks_ = 1;
};

}  // namespace
}  // namespace web::stages::program::cores_stage

namespace web::stages {

std::unique_ptr<Stage> cores() {
  return std::make_unique<program::cores_stage::Cores>();
}

}  // namespace web::stages
