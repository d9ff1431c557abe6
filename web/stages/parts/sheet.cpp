#include "web/stages/parts/sheet.h"

#include <algorithm>

#include "web/looks/packet_look.h"

namespace web::stages {
namespace sheet {
namespace {

constexpr float kHeads = 38;
constexpr float kClock = 58;
constexpr float kColumnLeast = 76;
constexpr float kWordsLeast = 125;
constexpr float kWordsMost = 290;
constexpr double kAbove = 16;  // the first thing
constexpr double kLead = 12;   // of the present before the last thing
constexpr double kBelow = 12;  // the present
/// Lines that began above the sheet may reach into it.
constexpr ptrdiff_t kLinesAbove = 200;
constexpr ptrdiff_t kLinesMax = 1500;

}  // namespace
}  // namespace sheet

Sheet::Sheet(const Scene& of, const Sequence& shown, double& back)
    : scene(of), sequence(shown), position(of.session.position()), body(of.room) {
  using namespace sheet;
  const float width = body.GetWidth();
  zoom = ImClamp(std::min(width / 1230, body.GetHeight() / 400), 1.0F, 1.45F);
  letters = {ui::Face::kBody, ImFloor((width < ui::kPhone ? 14 : 16) * zoom)};
  body.Min.y += kHeads * zoom;
  field = gauge = body;
  field.Min.x += kClock * zoom;
  const float share = sequence.is_crowded(position) ? 0.2F
                      : sequence.is_bulky(position) ? 0.16F
                                                    : 0;
  gauge.Min.x = field.Max.x -= ImFloor(width * share);

  const engine::Instant now{static_cast<int64_t>(scene.shown_ns)};
  const double present = sequence.depth_at(position, now) + kLead;
  const double before = position == 0 ? present : sequence.depth_at(position - 1, now) + kLead;
  const double lowest = before + (present - before) * scene.arrival + kBelow;
  const double latest_top = std::max(-kAbove, lowest - body.GetHeight() / zoom);
  back = std::clamp(back, 0.0, latest_top + kAbove);
  top = latest_top - back;
  now_y = y(present);

  const auto& all = sequence.lines();
  const auto last = std::ranges::partition_point(all, [&](const Sequence::Line& line) {
    return line.sent.step <= position && y(line.sent.depth) < body.Max.y;
  });
  const auto first = std::partition_point(
      all.begin(), last, [&](const Sequence::Line& line) { return line.sent.depth < top; });
  lines = {last - std::min({last - first + kLinesAbove, last - all.begin(), kLinesMax}), last};
  place_columns();
}

// Of more machines than fit, the selected one and those that have talked last.
void Sheet::place_columns() {
  using namespace sheet;
  const sim::net::NetView& view = scene.session.network();
  const auto most = static_cast<size_t>(std::max(3.0F, field.GetWidth() / (kColumnLeast * zoom)));
  const auto show = [&](uint32_t id) {
    if (columns.size() < most && view.machine(id) != nullptr && column(id) == nullptr) {
      columns.push_back({view.machine(id)});
    }
  };
  if (view.machines.size() <= most) std::ranges::for_each(view.row(), show);
  if (columns.empty()) {
    show(scene.selection.machine);
    for (size_t i = lines.size(); i-- > 0;) {
      const auto& packet = *scene.session.capture().packets()[lines[i].place].packet;
      show(packet.from);
      show(packet.to);
    }
    for (const sim::net::MachineView& machine : view.machines) show(machine.id);
    std::vector<Column> in_order;
    for (const sim::net::MachineView& machine : view.machines) {
      if (column(machine.id) != nullptr) in_order.push_back({&machine});
    }
    columns = std::move(in_order);
  }
  const float gaps = std::max(static_cast<float>(columns.size()) - 1, 1.0F);
  float margin = std::min(field.GetWidth() / (gaps * 1.2F + 2), kWordsMost * zoom);
  if (margin < kWordsLeast) margin = kColumnLeast / 2;
  gap = (field.GetWidth() - 2 * margin) / gaps;
  for (size_t i = 0; i < columns.size(); ++i) {
    columns[i].x = ImFloor(field.Min.x + margin + gap * static_cast<float>(i));
  }
}

const Sheet::Column* Sheet::column(uint32_t machine) const {
  for (const Column& one : columns) {
    if (one.machine->id == machine) return &one;
  }
  return nullptr;
}

std::optional<ui::Rect> Sheet::write(ImVec2 at, float way, const std::string& words, ImU32 color,
                                     float room) {
  const float half = letters.size / 2;
  if (at.y - half < body.Min.y || at.y + half > body.Max.y) return {};
  const ui::Letters written_in(letters, color);
  std::string fitting = words;
  while (ui::text_size(fitting).x > room && fitting.find(kDot) != std::string::npos) {
    fitting.resize(fitting.rfind(kDot));
  }
  fitting = ui::fitted_middle(fitting, room);
  const float width = ui::text_size(fitting).x;
  const ImVec2 corner = ImFloor(ImVec2(at.x + (way - 1) * width / 2, at.y - half));
  const ui::Rect box(corner - ImVec2(3, 0), corner + ImVec2(width + 3, letters.size));
  for (const ui::Rect& other : written_) {
    if (other.Overlaps(box)) return {};
  }
  written_.push_back(box);
  canvas().AddRectFilled(box.Min, box.Max, ui::faded(colors.panel, 0.88F), 4);
  ui::draw_text(corner, fitting, letters, color);
  return box;
}

std::optional<ui::Rect> Sheet::write(const Column& beside, float at_y, float way,
                                     const std::string& words, ImU32 color) {
  constexpr float kApart = 12;
  const bool is_outer = &beside == (way < 0 ? &columns.front() : &columns.back());
  const float to_edge = way < 0 ? beside.x - field.Min.x : field.Max.x - beside.x;
  float room = is_outer ? to_edge : std::min(std::max(gap, sheet::kWordsLeast), to_edge);
  if (is_outer && room < sheet::kWordsLeast) {
    way = -way;
    room = std::max(gap, std::min(sheet::kWordsMost, field.GetWidth() - to_edge));
  }
  return write({beside.x + way * kApart, at_y}, way, words, color, room - kApart - 4);
}

}  // namespace web::stages
