// web/stages/parts/cluster_clocks.cpp: what in a cluster goes by time: leases that run out, the
// waits between restarts, and an autoscaler's curves.

#include <fmt/format.h>

#include <algorithm>

#include "web/run/causes.h"
#include "web/stages/parts/cluster_picture.h"

namespace web::stages::cluster_parts {
namespace {

using Note = view::Chronicle::Note;

float share_of(int64_t part, int64_t whole) {
  return static_cast<float>(part) / static_cast<float>(std::max<int64_t>(whole, 1));
}

void draw_lease(Picture& picture, const view::Election& election,
                const view::Election::Runner& runner, const ui::Rect& box) {
  const bool holds = election.holder == runner.machine;
  const bool leads = runner.is_alive && runner.leads;
  const std::string left = length_text(runner.left + engine::kSecond - engine::kNanosecond);
  std::string words = runner.left.ns > 0 ? "waits another " + left : "may take over";
  if (leads) words = holds ? "leads, " + left + " left" : "thinks it leads";
  if (!runner.is_alive) words = holds ? "gone, still holds it" : "gone";
  const ImU32 color = leads != holds    ? colors.failed
                      : leads           ? colors.running
                      : runner.is_alive ? colors.ready
                                        : colors.done;
  if (leads) canvas().AddRectFilled(box.Min, box.Max, color, 8);
  if (!leads && runner.is_alive) canvas().AddRect(box.Min, box.Max, color, 8, 2.0F);
  if (!runner.is_alive) ui::draw_dashed(box, color, 8, 2);
  picture.touch("lease." + election.name + "." + runner.machine, election.key,
                election.name + "\n" + words, box);
  const ImU32 ink = leads ? colors.panel : colors.text;
  if (box.GetHeight() < 2 * kAside.size - 1) {
    return ui::draw_centered(box.GetCenter(), ui::tr(words), ui::kPlain, ink, box.GetWidth());
  }
  const bool has_bar = box.GetHeight() > 54;
  const float line = (has_bar ? 19.0F : 14.0F) * picture.scale;
  const ImVec2 at(box.Min.x + (has_bar ? 10.0F : 6.0F),
                  box.GetCenter().y - line - (has_bar ? 4.0F : 1.0F));
  constexpr std::string_view kKube = "kube-";
  picture.write(at, election.name.substr(election.name.starts_with(kKube) ? kKube.size() : 0), ink,
                box.Max.x - 2, ui::Face::kStrong);
  picture.write(at + ImVec2(0, line), words, ink, box.Max.x - 2);
  if (has_bar && runner.is_alive) {
    const ImVec2 bar = at + ImVec2(0, 2 * line + 3);
    const float width = box.GetWidth() - 20;
    canvas().AddRectFilled(bar, bar + ImVec2(width, 5), ui::faded(ink, 0.2F), 3);
    canvas().AddRectFilled(bar, bar + ImVec2(width * share_of(runner.left.ns, runner.length.ns), 5),
                           leads ? ink : color, 3);
  }
}

/// One value of the notes about `name` as stairs up to `now`, with a dashed line at `goal`.
void draw_stairs(std::span<const Note> notes, const std::string& name, int64_t Note::* value,
                 int64_t goal, engine::Instant now, const ui::Rect& plot, ImU32 color) {
  constexpr int64_t kSpanLeastNs = 120 * engine::kSecond.ns;
  int64_t most = std::max<int64_t>(2 * goal, 4);
  for (const Note& note : notes) most = std::max(most, note.name == name ? note.*value : 0);
  const engine::Instant from = notes.front().at;
  const auto x = [&](engine::Instant at) {
    return ImFloor(plot.Min.x + plot.GetWidth() * share_of((at - from).ns, std::max((now - from).ns,
                                                                                    kSpanLeastNs)));
  };
  const auto y = [&](int64_t amount) {
    return ImFloor(plot.Max.y - plot.GetHeight() * share_of(amount, most));
  };
  canvas().AddLine(plot.GetBL(), plot.Max, colors.pressed);
  float right = x(now);
  for (size_t i = notes.size(); i-- > 0;) {
    if (notes[i].name != name) continue;
    const ImVec2 at(x(notes[i].at), y(notes[i].*value));
    if (notes[i].*value >= 0) {
      canvas().AddRectFilled(at, {right, plot.Max.y}, ui::faded(color, 0.25F));
      canvas().AddRectFilled(at - ImVec2(0, 1), {right + 1, at.y + 1}, color);
    }
    right = at.x;
  }
  if (goal > 0) ui::draw_dashed({plot.Min.x, y(goal)}, {plot.Max.x, y(goal)}, colors.muted, 1);
}

}  // namespace

bool competes(const Facts& facts, const Machine& machine) {
  return std::ranges::any_of(facts.elections, [&](const view::Election& election) {
    return std::ranges::count(election.runners, machine.name, &view::Election::Runner::machine) > 0;
  });
}

void draw_leases(Picture& picture, const Machine& machine, const ui::Rect& area) {
  const auto& elections = picture.facts.elections;
  const float gap = ImFloor(area.GetHeight() / 20);
  const float height = (area.GetHeight() + gap) / static_cast<float>(elections.size()) - gap;
  const Grid grid{1, {area.GetWidth(), std::min(height, 84 * picture.scale)}, gap};
  for (size_t i = 0; i < elections.size(); ++i) {
    for (const view::Election::Runner& runner : elections[i].runners) {
      if (runner.machine == machine.name)
        draw_lease(picture, elections[i], runner, grid.at(area.Min, i));
    }
  }
}

void draw_restarts(const Picture& picture, const PodView& pod, const ui::Rect& area) {
  constexpr float kWidthLeast = 170;
  const Session& session = picture.scene.session;
  const float line = 22 * picture.scale;
  if (area.GetWidth() < kWidthLeast || area.GetHeight() < 3 * line) return;
  // The last first: it is the one that still grows.
  std::vector<engine::Duration> waits;
  engine::Instant until = session.now();
  const auto notes = session.chronicle().notes(Topic::kRestart, session.position());
  const auto rows = static_cast<size_t>(area.GetHeight() / line) - 1;
  for (size_t i = notes.size(); i-- > 0 && waits.size() < rows;) {
    if (notes[i].name == pod.key) waits.push_back(std::exchange(until, notes[i].at) - notes[i].at);
  }
  if (waits.empty()) return;
  const int64_t most = std::max(*std::ranges::max_element(waits), 60 * engine::kSecond).ns;
  std::string told = "From one restart to the next";
  picture.write(area.Min, told, colors.muted, area.Max.x);
  ImVec2 at = area.Min;
  for (size_t i = waits.size(); i-- > 0;) {
    at.y += line;
    const ImVec2 to =
        at + ImVec2(4 + (area.GetWidth() - 5 * line) * share_of(waits[i].ns, most), line - 7);
    if (i > 0) canvas().AddRectFilled(at, to, colors.waiting, 3);
    if (i == 0) canvas().AddRect(at, to, colors.waiting, 3, 1.5F);
    const std::string words = (i == 0 ? "until now " : "") + length_text(waits[i]);
    picture.write({to.x + 8, at.y}, words, colors.text, area.Max.x + kGap);
    told += "\n" + words;
  }
  picture.scene.tell("restarts." + pod.node, told);
}

void draw_autoscaler(Picture& picture, const ui::Rect& area) {
  constexpr size_t kNotesShown = 400;
  const Session& session = picture.scene.session;
  auto notes = session.chronicle().notes(Topic::kScale, session.position());
  // The selected one, or else the first.
  const Note* last =
      session.chronicle().last(Topic::kScale, picture.scene.selection.object, session.position());
  if (last == nullptr)
    last = session.chronicle().last(Topic::kScale, notes.front().name, session.position());
  notes = notes.last(std::min(notes.size(), kNotesShown));
  const std::string usage =
      last->usage < 0 ? "Autoscaler: no measurement"
                      : fmt::format("Autoscaler: {} %, target {} %", last->usage, last->target);
  const std::string pods = fmt::format("Pods that it wants: {}", last->value);
  canvas().AddRectFilled(area.Min, area.Max, colors.ground, kGap);
  picture.touch("autoscaler", last->name, usage + "\n" + pods, area);
  const Grid halves{1, {area.GetWidth() - 2 * kGap, area.GetHeight() / 2 - 1.5F * kGap}, kGap};
  for (size_t i = 0; i < 2; ++i) {
    ui::Rect plot = halves.at(area.Min + ImVec2(kGap, kGap), i);
    const ImU32 color = i == 0 ? colors.ready : colors.running;
    picture.write(plot.Min, i == 0 ? usage : pods, colors.text, area.Max.x, ui::Face::kStrong);
    plot.Min.y += 22 * picture.scale;
    draw_stairs(notes, last->name, i == 0 ? &Note::usage : &Note::value, i == 0 ? last->target : 0,
                session.now(), plot, color);
  }
}

}  // namespace web::stages::cluster_parts
