#include "web/stages/parts/container_card.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/container/docker/units.h"

namespace web::stages {
namespace container_card {
namespace {

namespace docker = sim::container::docker;
using docker::Logbook;
using Sample = Logbook::Sample;
using State = Logbook::State;

constexpr float kPadding = 12;
/// Of a container that has computed less, the processor is no subject.
constexpr engine::Duration kComputedLeast = 20 * engine::kMillisecond;

Menu menu_of(const Logbook::Entry& entry, const Sample& now) {
  Menu menu{entry.name};
  const auto add = [&](const std::string& verb, const char* label, bool shows_answer) {
    menu.add(verb, label, docker_command(entry.machine, verb + " " + entry.name, shows_answer));
  };
  if (now.state == State::kRemoved) {
    menu.add("back", "Go back to when it was there",
             [step = now.step](App& a) { a.player.seek(step - 1); });
    return menu;
  }
  add("logs", "Its logs", true);
  add("diff", "What it has written", true);
  add("inspect", "All about it", true);
  if (now.state == State::kRunning || now.state == State::kRestarting) {
    add("stop", "Stop it: SIGTERM, later SIGKILL", false);
    if (now.state == State::kRunning) add("kill", "Kill it: SIGKILL", false);
  } else {
    add("start", "Start it", false);
    add("rm", "Remove it", false);
  }
  return menu;
}

std::string state_words(const Sample& now) {
  if (now.state == State::kCreated) return "not started";
  if (now.state == State::kRemoved) return "removed";
  if (now.state == State::kRunning) return now.is_throttled ? "throttled" : "running";
  return fmt::format("{}exit code {}", now.oom_killed ? "OOM kill, " : "", now.exit_code);
}

/// Draws the parts of a card from top to bottom, and collects their words.
class Card {
 public:
  Card(const Session& session, const Logbook::Entry& entry, const ui::Rect& area, float scale)
      : entry_(entry),
        samples_(entry.until(session.position())),
        area_(area),
        line_(ImFloor(20 * scale)),
        end_(session.now()) {
    // The curves of one that has ended stand still.
    for (size_t i = samples_.size(); i-- > 0 && samples_[i].state >= State::kExited;)
      end_ = samples_[i].at;
  }

  std::string draw(ImU32 color, const std::vector<std::string>& written) {
    const Sample& now = samples_.back();
    told_ = entry_.name;
    x_ = ui::draw_text(area_.Min, entry_.name, {ui::Face::kStrong, line_}, colors.text,
                       area_.GetWidth()) +
         kPadding;
    area_.Min.y += line_ * 0.2F;
    say(state_words(now), color, ui::Face::kStrong);
    if (now.restarts > 0) say(fmt::format("restarts: {}", now.restarts), colors.text);
    if (now.state == State::kRestarting) say("will be started again", colors.muted);
    next_line();
    area_.Min.y += 4;
    const bool has_cpu = entry_.cpu_limit > 0 || now.computed > kComputedLeast;
    const bool has_memory =
        entry_.memory_limit > 0 || (now.peak_bytes > 0 && !has_cpu && written.empty());
    const float files = written.empty() ? 0 : line_;
    if (has_memory) memory(area_.GetHeight() - files - (has_cpu ? 3.5F * line_ : 0));
    if (has_cpu) processor(area_.GetHeight() - files);
    if (now.state != State::kRemoved && (!written.empty() || (!has_cpu && !has_memory)))
      own_layer(written);
    return told_;
  }

 private:
  void next_line() {
    area_.Min.y += line_;
    x_ = area_.Min.x;
  }
  void say(const std::string& english, ImU32 color, ui::Face face = ui::Face::kBody) {
    told_ += "\n" + english;
    const std::string words = ui::tr(english);
    const ui::Style style{face, ImFloor(line_ * 0.76F)};
    if (x_ > area_.Min.x && x_ + ui::text_size(words, style).x > area_.Max.x) next_line();
    if (area_.GetHeight() < style.size - kPadding / 2) return;
    x_ = ui::draw_text(ImFloor({x_, area_.Min.y}), words, style, color, area_.Max.x - x_ + 4) +
         kPadding;
  }
  /// The room from the next line down to `bottom`.
  ui::Rect take_plot(float bottom) {
    next_line();
    const ui::Rect plot(ImFloor(area_.Min),
                        ImFloor({area_.Max.x, std::max(bottom, area_.Min.y + 8)}));
    area_.Min.y = plot.Max.y + 4;
    canvas().AddRectFilled(plot.Min, plot.Max, colors.panel);
    return plot;
  }
  /// Calls `paint(sample, left, right)` for the stretches of `plot`, which shows `span` from
  /// `from`.
  template <class Draw>
  void each_stretch(const ui::Rect& plot, engine::Instant from, engine::Duration span,
                    Draw paint) const {
    const auto width = static_cast<int64_t>(plot.GetWidth());
    const Sample* last = nullptr;
    float left = 0;
    for (int64_t i = 0; i <= width && width > 0; ++i) {
      const engine::Instant at = from + span / width * i;
      const auto next = std::ranges::upper_bound(samples_, at, {}, &Sample::at);
      const Sample* const sample = i == width || at > end_ ? nullptr : &*std::prev(next);
      if (sample == last) continue;
      const float x = plot.Min.x + static_cast<float>(i);
      if (last != nullptr) paint(*last, left, x);
      last = sample;
      left = x;
    }
  }

  void memory(float height) {
    constexpr engine::Duration kSpanLeast = 2 * engine::kSecond;
    const float bottom = area_.Min.y + height;
    const int64_t limit = entry_.memory_limit;
    const std::string used = docker::bytes_size(samples_.back().memory_bytes);
    say(limit > 0 ? "memory " + used + " of " + docker::bytes_size(limit)
                  : "memory " + used + ", no limit",
        colors.text);
    ui::Rect plot = take_plot(bottom);
    const auto most = static_cast<float>(limit > 0 ? limit : 2 * samples_.back().peak_bytes);
    const auto fill = [&](const Sample& sample, float left, float right, float opacity) {
      constexpr float kNearlyFull = 0.8F;
      const float share = static_cast<float>(sample.memory_bytes) / most;
      canvas().AddRectFilled(
          {left, plot.Max.y - plot.GetHeight() * share}, {right, plot.Max.y},
          ui::faded(share > kNearlyFull ? colors.waiting : colors.ready, opacity));
    };
    if (limit > 0) canvas().AddLine(plot.Min, plot.GetTR(), colors.failed, 2);
    // How full it is now, beside how it came to be.
    const float tank = plot.Max.x - ImFloor(plot.GetWidth() * 0.18F);
    fill(samples_.back(), tank, plot.Max.x, 1);
    plot.Max.x = tank - kPadding;
    canvas().AddRectFilled(plot.GetTR() - ImVec2(0, 2), {tank, plot.Max.y}, colors.ground);
    const engine::Instant from = samples_.front().at;
    const engine::Duration span = std::max(end_ - from, kSpanLeast);
    each_stretch(plot, from, span, [&](const Sample& sample, float left, float right) {
      fill(sample, left, right, 0.6F);
    });
    for (const size_t kill : entry_.kills) {
      if (kill >= samples_.size()) break;
      const float share =
          static_cast<float>((samples_[kill].at - from).ns) / static_cast<float>(span.ns);
      const ImVec2 at(plot.Min.x + plot.GetWidth() * share, plot.Min.y + 5);
      canvas().AddCircleFilled(at, line_ * 0.42F, colors.failed);
      ui::draw_icon(ui::Icon::kClose, at, line_ * 0.5F, colors.panel);
    }
  }

  void processor(float height) {
    const float bottom = area_.Min.y + height - line_;
    const int64_t percent = entry_.cpu_percent(end_);
    say(entry_.cpu_limit > 0 ? fmt::format("cpu {} %, limit {} %", percent, entry_.cpu_limit)
                             : fmt::format("cpu {} %, weight {}", percent, entry_.cpu_weight),
        colors.text);
    if (samples_.back().throttles > 0)
      say(fmt::format("times throttled: {}", samples_.back().throttles), colors.waiting);
    const ui::Rect plot = take_plot(bottom);
    const engine::Instant from{std::max(samples_.front().at.ns, end_.ns - engine::kSecond.ns)};
    bool was_throttled = false;
    bool has_waited = false;
    // Turns that are too short to be seen make a level instead.
    const auto turns = samples_.end() - std::ranges::upper_bound(samples_, from, {}, &Sample::at);
    const bool is_level = static_cast<float>(turns) > plot.GetWidth() / 3;
    const auto bar = [&](float left, float right, float share, ImU32 color) {
      canvas().AddRectFilled({left, plot.Max.y - plot.GetHeight() * ImSaturate(share)},
                             {right, plot.Max.y}, color);
    };
    each_stretch(plot, from, engine::kSecond, [&](const Sample& sample, float left, float right) {
      if (is_level) return bar(left, right, static_cast<float>(percent) / 100, colors.running);
      if (sample.cores > 0) return bar(left, right, 1, colors.running);
      if (!sample.is_throttled && !sample.waits) return;
      (sample.is_throttled ? was_throttled : has_waited) = true;
      bar(left, right, 0.33F, sample.is_throttled ? colors.waiting : colors.ready);
    });
    if (plot.GetWidth() > 12 * line_) say("its last second:", colors.muted);
    say("computes", colors.running);
    if (was_throttled) say("throttled", colors.waiting);
    if (has_waited) say("queues", colors.ready);
    next_line();
  }

  void own_layer(const std::vector<std::string>& written) {
    constexpr size_t kShown = 12;
    say(written.empty() ? "Its own layer is empty"
                        : fmt::format("Files in its own layer: {}", written.size()),
        colors.muted);
    for (size_t i = 0; i < std::min(written.size(), kShown); ++i) {
      const char kind = written[i].front();
      next_line();
      say(written[i],
          kind == 'A'   ? colors.running
          : kind == 'D' ? colors.failed
                        : colors.waiting,
          ui::Face::kMono);
      say(kind == 'A'   ? "a new file"
          : kind == 'D' ? "hidden by a whiteout"
                        : "copied up and changed",
          colors.muted);
    }
  }

  const Logbook::Entry& entry_;
  std::span<const Sample> samples_;
  ui::Rect area_;  // what is left
  float line_;
  float x_ = 0;
  engine::Instant end_;
  std::string told_;
};

}  // namespace
}  // namespace container_card

Change docker_command(const std::string& machine, const std::string& arguments, bool shows_answer) {
  return [=](App& app) {
    app.console.ask(machine, "docker " + arguments);
    if (shows_answer) app.desk.show("console");
  };
}

void draw_container(const Scene& scene, const sim::container::docker::Logbook::Entry& entry,
                    const ui::Rect& box, float scale) {
  using container_card::kPadding;
  const auto& now = entry.until(scene.session.position()).back();
  const bool runs = now.state == container_card::State::kRunning;
  const ImU32 color = runs ? colors.running : now.exit_code != 0 ? colors.failed : colors.muted;
  canvas().AddRectFilled(box.Min, box.Max, colors.ground, kPadding);
  if (runs) canvas().AddRect(box.Min, box.Max, color, kPadding, 2.0F);
  if (!runs) ui::draw_dashed(box, color, kPadding, 2);
  ui::Rect inner = box;
  inner.Expand(-kPadding);
  const std::string words =
      container_card::Card(scene.session, entry, inner, scale)
          .draw(now.is_throttled ? colors.waiting : color,
                sim::container::docker::written_by(scene.session.world(), entry.id));
  const std::string id =
      fmt::format("container.{}", &entry - scene.session.logbook().entries().data());
  const Touch touched = scene.touch(id, words, box, scene.selection.thing == id);
  if (touched.is_clicked) scene.select({.thing = id});
  if (touched.is_clicked || touched.wants_menu)
    scene.app.desk.open_menu(container_card::menu_of(entry, now), box);
}

}  // namespace web::stages
