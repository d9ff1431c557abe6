// The machines of a sheet: their names, their lines, the links between them, and what befell them.

#include <algorithm>

#include "web/looks/menus.h"
#include "web/looks/packet_look.h"
#include "web/stages/parts/sheet.h"

namespace web::stages {
namespace sheet_machines {
namespace {

using sim::net::MachineView;

bool is_cut(const sim::net::NetView& view, const MachineView& a, const MachineView& b) {
  return view.cut(a, b) != nullptr || view.cut(b, a) != nullptr;
}

/// The places of the incidents from the sheet's upper edge to the present.
std::pair<size_t, size_t> incidents_in(const Sheet& sheet) {
  const auto& all = sheet.sequence.incidents();
  const auto last = std::ranges::upper_bound(all, sheet.position, {}, &Sequence::Point::step);
  const auto first =
      std::ranges::lower_bound(all.begin(), last, sheet.top, {}, &Sequence::Point::depth);
  return {static_cast<size_t>(first - all.begin()), static_cast<size_t>(last - all.begin())};
}

void draw_machine(const Sheet& sheet, const MachineView& machine, const ui::Rect& box) {
  const Scene& scene = sheet.scene;
  const char* const state = !machine.is_up ? " · no power" : machine.is_paused ? " · paused" : "";
  const Touch touch = scene.touch("machine." + machine.name, tr_parts(machine.name + state), box,
                                  scene.selection.machine == machine.id);
  const float rounding = box.GetHeight() / 2;
  if (machine.is_up) {
    canvas().AddRectFilled(box.Min, box.Max, touch.is_hovered ? colors.hover : colors.raised,
                           rounding);
  } else {
    ui::draw_dashed(box, colors.failed, rounding, 1.5F);
  }
  const bool is_meant = scene.session.looks_at<sim::scenario::LookAtNode>(machine.name);
  const ImU32 color = !machine.is_up      ? colors.failed
                      : machine.is_paused ? colors.waiting
                      : is_meant          ? colors.accent
                                          : colors.text;
  ui::draw_centered(box.GetCenter(), machine.name, {ui::Face::kStrong, sheet.letters.size + 2},
                    color, box.GetWidth() - 6);
  if (!touch.is_clicked && !touch.wants_menu) return;
  scene.select({.machine = machine.id});
  scene.app.desk.open_menu(machine_menu(scene.session, machine.id), box);
}

void draw_link(const Sheet& sheet, const MachineView& a, const MachineView& b,
               const ui::Rect& box) {
  const Scene& scene = sheet.scene;
  const sim::net::NetView& view = scene.session.network();
  const bool cut = is_cut(view, a, b);
  std::string words = tr_parts(cut ? "the link is cut" : link_words(view.direction(a, b)));
  const Touch touch =
      scene.touch("link." + a.name + "." + b.name, a.name + " – " + b.name + ": " + words, box);
  if (touch.is_clicked || touch.wants_menu) {
    scene.app.desk.open_menu(link_menu(scene.session, a.id, b.id), box);
  }
  // Its last properties are left out until the rest fits.
  while (!words.empty() && ui::text_size(words, sheet.letters).x > box.GetWidth() - 20) {
    const size_t last = words.rfind(kDot);
    words.resize(last == std::string::npos ? 0 : last);
  }
  const ImU32 color = cut ? colors.failed : touch.is_hovered ? colors.text : colors.muted;
  const ImVec2 middle = box.GetCenter();
  const ImVec2 half(words.empty() ? 0 : ui::text_size(words, sheet.letters).x / 2 + 8, 0);
  canvas().AddLine({box.Min.x, middle.y}, middle - half, ui::faded(color, 0.45F), 1.5F);
  canvas().AddLine(middle + half, {box.Max.x, middle.y}, ui::faded(color, 0.45F), 1.5F);
  ui::draw_centered(middle, words, sheet.letters, color);
}

void draw_clock(Sheet& sheet) {
  const float left = sheet.body.Min.x + 3;
  const float room = sheet.field.Min.x - left + 8;
  const engine::Duration now{static_cast<int64_t>(sheet.scene.shown_ns)};
  canvas().AddLine({left, sheet.now_y}, {sheet.body.Max.x, sheet.now_y}, colors.accent, 1.5F);
  sheet.write({left, sheet.now_y}, 1, rough_time(now), colors.accent, room);
  const auto& ticks = sheet.sequence.ticks();
  auto tick = std::ranges::partition_point(
      ticks, [&](const Sequence::Tick& one) { return one.point.depth < sheet.top; });
  float free_from = 0;
  for (; tick != ticks.end() && tick->point.step <= sheet.position; ++tick) {
    const float y = sheet.y(tick->point);
    if (y > sheet.body.Max.y) break;
    if (tick->ends_silence) {
      const float above = sheet.y(tick->point.depth - Sequence::kFlight / 2);
      ui::draw_dashed({left, above}, {sheet.field.Max.x, above}, colors.line, 1);
    }
    if (y < free_from || tick->at.ns == now.ns) continue;
    sheet.write({left, y}, 1, rough_time({tick->at.ns}), colors.muted, room);
    free_from = y + 1.7F * sheet.letters.size;
  }
}

/// From the present upwards, as that is where its state is known.
void draw_lifeline(const Sheet& sheet, const Sheet::Column& column) {
  bool is_up = column.machine->is_up;
  bool is_paused = column.machine->is_paused;
  float lower = sheet.body.Max.y;
  const auto draw_up_to = [&](float upper) {
    if (upper >= lower) return;
    const ImVec2 from(column.x, upper);
    const ImVec2 to(column.x, std::exchange(lower, upper));
    if (!is_up) return ui::draw_dashed(from, to, colors.failed, 2);
    canvas().AddLine(from, to, is_paused ? colors.waiting : colors.pressed, 3);
  };
  const auto [first, last] = incidents_in(sheet);
  for (size_t i = last; i-- > first;) {
    const NetIncident& incident = sheet.scene.session.capture().incidents()[i];
    if (incident.machine != column.machine->id || incident.kind == NetIncident::kPrinted) continue;
    draw_up_to(sheet.y(sheet.sequence.incidents()[i]));
    is_up = incident.kind != NetIncident::kBooted;
    is_paused = incident.kind == NetIncident::kResumed;
  }
  draw_up_to(sheet.body.Min.y);
}

}  // namespace
}  // namespace sheet_machines

void draw_heads(const Sheet& sheet) {
  const float top = sheet.scene.room.Min.y + 2;
  const float bottom = sheet.body.Min.y - 6;
  float link_from = 0;
  for (size_t i = 0; i < sheet.columns.size(); ++i) {
    const auto [machine, x] = sheet.columns[i];
    const float name = ui::text_size(machine->name, {ui::Face::kStrong, sheet.letters.size + 2}).x;
    const float half =
        std::min({name / 2 + sheet.letters.size, sheet.gap / 2 - 6, sheet.field.Max.x - x});
    if (i > 0) {
      sheet_machines::draw_link(sheet, *sheet.columns[i - 1].machine, *machine,
                                {link_from, top, x - half, bottom});
    }
    sheet_machines::draw_machine(sheet, *machine, {x - half, top, x + half, bottom});
    link_from = x + half;
  }
}

void draw_lifelines(Sheet& sheet) {
  using namespace sheet_machines;
  // The cuts of the present have all been there since the last one was made.
  float cut_y = sheet.body.Min.y;
  const auto [first, last] = incidents_in(sheet);
  for (size_t i = first; i < last; ++i) {
    if (sheet.scene.session.capture().incidents()[i].kind != NetIncident::kCut) continue;
    cut_y = std::min(sheet.y(sheet.sequence.incidents()[i]), sheet.body.Max.y);
  }
  const Sheet::Column* before = nullptr;
  for (const Sheet::Column& column : sheet.columns) {
    draw_lifeline(sheet, column);
    if (before != nullptr &&
        is_cut(sheet.scene.session.network(), *before->machine, *column.machine)) {
      const float x = (before->x + column.x) / 2;
      ui::draw_dashed({x, cut_y}, {x, sheet.body.Max.y}, colors.failed, 2);
    }
    before = &column;
  }
  draw_clock(sheet);
}

void write_incidents(Sheet& sheet, bool printed) {
  constexpr const char* kWhat[] = {"",
                                   "loses power",
                                   "boots",
                                   "paused",
                                   "goes on",
                                   "a link is cut",
                                   "a link is mended",
                                   "a link changes"};
  const auto [first, last] = sheet_machines::incidents_in(sheet);
  for (size_t i = last; i-- > first;) {
    const NetIncident& incident = sheet.scene.session.capture().incidents()[i];
    const float y = sheet.y(sheet.sequence.incidents()[i]);
    if (printed != (incident.kind == NetIncident::kPrinted) || y > sheet.body.Max.y) continue;
    const std::string words = printed ? "› " + incident.text : tr_parts(kWhat[incident.kind]);
    const bool is_bad =
        incident.kind == NetIncident::kCrashed || incident.kind == NetIncident::kCut;
    const ImU32 color = printed ? colors.sleeping : is_bad ? colors.failed : colors.waiting;
    const float middle = sheet.field.GetCenter().x;
    std::optional<ui::Rect> box;
    if (const Sheet::Column* const column = sheet.column(incident.machine)) {
      box = sheet.write(*column, y, column->x < middle ? -1 : 1, words, color);
    } else if (incident.machine == 0 && !printed) {
      box = sheet.write({middle, y}, 0, words, color, sheet.field.GetWidth());
    }
    if (!box) continue;
    if (sheet.scene.touch("incident." + std::to_string(i), words, *box, false, false).is_clicked) {
      sheet.scene.select({.machine = incident.machine}, printed ? "output" : "topology");
    }
  }
}

void draw_programs(const Sheet& sheet) {
  constexpr size_t kLinesMax = 4;
  const float line = sheet.letters.size + 7;
  const float top = std::max(sheet.now_y + 2 * line, sheet.body.GetCenter().y - 2.5F * line);
  if (top + (kLinesMax + 1) * line > sheet.body.Max.y) return;
  for (const auto& [machine, x] : sheet.columns) {
    std::vector<std::string> words{sim::net::ip_text(machine->ip)};
    words.insert(words.end(), machine->processes.begin(), machine->processes.end());
    if (words.size() == 1) words.push_back(tr_parts(machine->is_up ? "runs nothing" : "no power"));
    const size_t programs = words.size();
    for (const sim::net::ListenerView& listener : sheet.scene.session.network().listeners) {
      if (listener.machine != machine->id) continue;
      words.push_back(tr_parts("listens on " + std::to_string(listener.local.port)));
    }
    sheet.scene.tell("programs." + machine->name, joined(words));
    words.resize(std::min(words.size(), kLinesMax));
    const float half = std::min({95 * sheet.zoom, sheet.gap / 2 - 12, sheet.body.GetWidth() / 5});
    const float middle = std::min(x, sheet.body.Max.x - half);
    const float bottom = top + static_cast<float>(words.size() + 1) * line;
    canvas().AddRectFilled({middle - half, top}, {middle + half, bottom}, colors.raised, 12);
    for (size_t i = 0; i < words.size(); ++i) {
      const bool is_program = i > 0 && i < programs;
      ui::draw_centered({middle, top + static_cast<float>(i + 1) * line}, words[i],
                        {is_program ? ui::Face::kStrong : ui::Face::kBody, sheet.letters.size + 1},
                        is_program ? colors.text
                        : i == 0   ? colors.muted
                                   : colors.good,
                        2 * half - 8);
    }
  }
}

}  // namespace web::stages
