#include "web/panels/lane_drawing.h"

#include <algorithm>

#include "engine/task/wait.h"
#include "web/run/words.h"

namespace web::panels {
namespace {

constexpr size_t kArrowsMax = 600;

void draw_span(const LaneFrame& frame, const Span& span, float y) {
  const float from = std::max(frame.x(static_cast<double>(span.from)), frame.area.Min.x - 4);
  const float to = std::min(frame.x(static_cast<double>(span.to)), frame.area.Max.x + 4);
  if (to <= from) return;
  const ImU32 color = ui::look_color(span.look);
  const float middle = frame.middle(y);
  const float gap = frame.zoom >= 6 ? 1.0F : 0.0F;
  const float half = std::min(7.5F, frame.row_height * 0.5F - 2.5F);
  switch (span.look) {
    case ui::Look::kRunning:
      canvas().AddRectFilled({from + gap, middle - half},
                             {std::max(to - gap, from + gap + 1), middle + half}, color,
                             frame.zoom >= 6 ? 3.0F : 0.0F);
      break;
    case ui::Look::kReady:
      canvas().AddRectFilled({from, middle - 3}, {to, middle + 3}, ui::faded(color, 0.55F), 0);
      break;
    case ui::Look::kFailed:
      canvas().AddRectFilled({from, middle - half}, {to, middle + half}, color, 2);
      break;
    default:
      canvas().AddRectFilled({from, middle - 1}, {to, middle + 1}, ui::faded(color, 0.8F));
      break;
  }
}

/// Says on the line what is waited for, if there is room.
void label_span(const LaneFrame& frame, const Span& span, float y,
                const engine::EventNames& names) {
  if (span.look != ui::Look::kWaiting && span.look != ui::Look::kSleeping) return;
  const float from = std::max(frame.x(static_cast<double>(span.from)), frame.area.Min.x);
  const float to = std::min(frame.x(static_cast<double>(span.to)), frame.area.Max.x);
  if (to - from < 60) return;
  const std::string words = ui::tr_report(span_words(span, names));
  const ImVec2 size = ui::text_size(words, {ui::Face::kBody, 11.5F});
  if (size.x + 24 >= to - from) return;
  const float x = from + 12;
  const float top = frame.middle(y) - std::floor(size.y * 0.5F);
  canvas().AddRectFilled({x - 4, top}, {x + size.x + 4, top + size.y}, colors.panel);
  ui::draw_text({x, top}, words, {ui::Face::kBody, 11.5F}, ui::look_color(span.look));
}

/// As much of it as has happened.
void draw_past(const LaneFrame& frame, Span span, float y, const engine::EventNames& names) {
  span.to = std::min(span.to, frame.cursor);
  draw_span(frame, span, y);
  label_span(frame, span, y, names);
}

}  // namespace

std::string span_words(const Span& span, const engine::EventNames& names) {
  std::string words(engine::wait_reason_text(static_cast<engine::WaitReason>(span.reason)));
  if (span.object != 0) words += " on " + names.object(span.object);
  return words;
}

void draw_lane(const LaneFrame& frame, const Lane& lane, const Session& session, float y) {
  const double from = frame.first;
  const double to = std::min(frame.position(frame.area.Max.x), static_cast<double>(frame.cursor));
  const auto first = std::lower_bound(
      lane.spans.begin(), lane.spans.end(), from,
      [](const Span& span, double at) { return static_cast<double>(span.to) < at; });
  float last_x = -1e9F;
  for (auto span = first; span != lane.spans.end() && static_cast<double>(span->from) <= to;
       ++span) {
    // Zoomed far out, several spans share a pixel: one is enough.
    const float x = frame.x(static_cast<double>(span->to));
    if (x - last_x < 0.5F && span->look != ui::Look::kRunning) continue;
    draw_past(frame, *span, y, session.names());
    last_x = x;
  }
  const float middle = frame.middle(y);
  if (lane.ended == UINT64_MAX) {
    Span open = lane.open;
    open.to = std::max(session.history().steps(), open.from);
    draw_past(frame, open, y, session.names());
  } else if (lane.ended <= frame.cursor) {
    const float x = frame.x(static_cast<double>(lane.ended));
    if (x >= frame.area.Min.x && x <= frame.area.Max.x) {
      const ui::Look look = lane.failed ? ui::Look::kFailed : ui::Look::kDone;
      canvas().AddLine({x, middle - 6}, {x, middle + 6}, ui::look_color(look), 2);
    }
  }
}

size_t row_of(const std::vector<Lane>& lanes, uint32_t task) {
  const auto found = std::lower_bound(lanes.begin(), lanes.end(), task,
                                      [](const Lane& lane, uint32_t id) { return lane.task < id; });
  return static_cast<size_t>(found - lanes.begin());
}

void draw_arrows(const LaneFrame& frame, const History& history, uint32_t selected) {
  if (frame.zoom < 7) return;
  const auto from = static_cast<uint64_t>(std::max(0.0, frame.first));
  const auto to =
      std::min(static_cast<uint64_t>(frame.position(frame.area.Max.x)) + 1, frame.cursor);
  auto wake = std::lower_bound(history.wakes().begin(), history.wakes().end(), from,
                               [](const Wake& w, uint64_t step) { return w.step < step; });
  size_t drawn = 0;
  for (; wake != history.wakes().end() && wake->step <= to && drawn < kArrowsMax; ++wake, ++drawn) {
    if (selected != 0 && wake->from != selected && wake->to != selected) continue;
    const float x = frame.x(static_cast<double>(wake->step)) - 2;
    const float y1 = frame.middle(frame.row(row_of(history.lanes(), wake->from)));
    const float y2 = frame.middle(frame.row(row_of(history.lanes(), wake->to)));
    const float way = y2 > y1 ? 1.0F : -1.0F;
    const ImU32 color = ui::faded(colors.muted, selected != 0 ? 1.0F : 0.75F);
    canvas().AddLine({x, y1 + way * 7}, {x, y2 - way * 7}, color, 1.2F);
    canvas().AddTriangleFilled({x, y2 - way * 3}, {x - 3, y2 - way * 8}, {x + 3, y2 - way * 8},
                               color);
  }
}

void draw_axis(const LaneFrame& frame, uint64_t end) {
  const auto every = static_cast<uint64_t>(round_step(52.0 / static_cast<double>(frame.zoom)));
  const auto from = static_cast<uint64_t>(std::max(0.0, frame.first)) / every * every;
  for (uint64_t step = from; step <= end; step += every) {
    const float x = frame.x(static_cast<double>(step));
    if (x > frame.area.Max.x) break;
    if (x < frame.area.Min.x) continue;
    canvas().AddLine({x, frame.area.Min.y - 4}, {x, frame.area.Max.y},
                     ui::faded(colors.line, 0.7F));
    ui::draw_text({x + 3, frame.area.Min.y - 18}, grouped(step), {ui::Face::kMono, 11},
                  colors.faint);
  }
}

void draw_cursor(const LaneFrame& frame) {
  const float x = frame.x(static_cast<double>(frame.cursor));
  if (x < frame.area.Min.x - 1 || x > frame.area.Max.x + 1) return;
  const ImU32 color = colors.accent;
  canvas().AddLine({x, frame.area.Min.y - 8}, {x, frame.area.Max.y}, color, 2);
  canvas().AddTriangleFilled({x - 5, frame.area.Min.y - 14}, {x + 5, frame.area.Min.y - 14},
                             {x, frame.area.Min.y - 6}, color);
}

}  // namespace web::panels
