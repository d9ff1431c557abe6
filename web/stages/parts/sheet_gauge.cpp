// At a sheet's right edge, on its time: a lane for each open request, or else the sender's window.

#include <fmt/format.h>

#include <algorithm>

#include "web/looks/packet_look.h"
#include "web/stages/parts/sheet.h"

namespace web::stages {
namespace sheet_gauge {
namespace {

constexpr float kWithWords = 130;

void caption(const Sheet& sheet, const std::string& title, const std::string& below, ImU32 color) {
  const ui::Style small{ui::Face::kBody, ImFloor(14 * sheet.zoom)};
  const ImVec2 at(sheet.gauge.Min.x + 4, sheet.scene.room.Min.y);
  const float room = sheet.gauge.GetWidth() - 4;
  canvas().PushClipRect(sheet.scene.room.Min, sheet.scene.room.Max);
  ui::draw_text(at, tr_parts(title), {ui::Face::kStrong, small.size}, colors.text, room);
  ui::draw_text(at + ImVec2(0, small.size + 2), tr_parts(below), small, color, room);
  canvas().PopClipRect();
  sheet.scene.tell("gauge", tr_parts(title + kDot + below));
}

std::string kilobytes(uint32_t bytes) {
  return fmt::format("{:.1f} kB", bytes / 1000.0);
}

/// Hollow: what may be on its way; filled: what is.
void draw_windows(Sheet& sheet) {
  std::vector<const Sequence::Line*> bars;
  uint32_t widest = 1;
  const auto has_shrunk = [](const auto* line) { return line->window < line->window_before; };
  const auto row_of = [](const auto* line) { return static_cast<int64_t>(line->sent.depth / 8); };
  for (const Sequence::Line& line : sheet.lines) {
    widest = std::max(widest, line.window);
    if (line.window == 0 || line.sent.depth < sheet.top) continue;
    if (bars.empty() || row_of(bars.back()) != row_of(&line)) bars.push_back(&line);
    if (!has_shrunk(bars.back())) bars.back() = &line;
  }
  if (bars.empty()) return;
  const bool has_words = sheet.gauge.GetWidth() >= kWithWords;
  const char* const title =
      bars.back()->is_stream_window ? "Window of the stream" : "Congestion window";
  const std::string window = kilobytes(bars.back()->window);
  caption(sheet, has_words ? title : "Window",
          has_words ? window + " · " + kilobytes(bars.back()->window_used) + " in use" : window,
          colors.accent);
  const float left = sheet.gauge.Min.x + 4;
  const float room = sheet.gauge.GetWidth() * (has_words ? 0.56F : 0.9F);
  const auto x = [&](uint32_t bytes) {
    return left + room * static_cast<float>(bytes) / static_cast<float>(widest);
  };
  for (const Sequence::Line* const line : bars) {
    const float top = ImFloor(sheet.y(static_cast<double>(row_of(line) * 8)));
    const float bottom = top + 6 * sheet.zoom;
    canvas().AddRect({left, top}, {x(line->window), bottom}, ui::faded(colors.accent, 0.6F), 2,
                     1.0F);
    canvas().AddRectFilled({left, top}, {x(std::min(line->window_used, line->window)), bottom},
                           has_shrunk(line) ? colors.waiting : colors.accent, 2);
  }
  // Where it has shrunk or is used up first; then wherever it has another size.
  for (const bool is_notable : {true, false}) {
    uint32_t told = 0;
    for (const Sequence::Line* const line : bars) {
      const bool is_full = line->is_stream_window && line->window_used >= line->window;
      if (!has_words || is_notable != (is_full || has_shrunk(line))) continue;
      if (!is_notable && line->window == told) continue;
      const std::string words =
          is_full ? tr_parts("used up") : (is_notable ? "↓ " : "") + kilobytes(line->window);
      if (sheet.write({x(widest) + 8, sheet.y(line->sent)}, 1, words,
                      is_notable ? colors.waiting : colors.muted,
                      sheet.gauge.GetWidth() - room - 12)) {
        told = line->window;
      }
    }
  }
}

bool is_held(const Sequence::Lane& lane, uint64_t position) {
  return std::ranges::count_if(lane.held, [&](auto turn) { return turn.step <= position; }) % 2 ==
         1;
}

/// Thin while it waits for its answer, green where some of that arrives, orange while it is held
/// up.
void draw_lane(const Sheet& sheet, const Sequence::Lane& lane, float width) {
  const Scene& scene = sheet.scene;
  const float x = sheet.gauge.Min.x + 4 + (static_cast<float>(lane.slot) + 0.5F) * width;
  const float half = std::max(width * 0.36F, 0.75F);
  const auto bar = [&](Sequence::Point from, Sequence::Point to, float reach, ImU32 color) {
    if (from.step > sheet.position) return;
    canvas().AddRectFilled({x - reach, sheet.y(from) - 6}, {x + reach, sheet.y(to)}, color, 2);
  };
  const bool is_over = lane.ended.step <= sheet.position;
  bar(lane.begun, lane.ended, std::min(half / 2, 1.0F), ui::faded(colors.ready, 0.5F));
  for (size_t i = 0; i < lane.held.size(); i += 2) {
    bar(lane.held[i], i + 1 < lane.held.size() ? lane.held[i + 1] : lane.ended, half,
        colors.waiting);
  }
  auto piece = std::ranges::lower_bound(lane.pieces, sheet.top, {}, &Sequence::Point::depth);
  for (; piece != lane.pieces.end() && sheet.y(piece->depth) < sheet.body.Max.y; ++piece) {
    bar(*piece, *piece, half, colors.good);
  }
  if (lane.failed) bar(lane.ended, lane.ended, half, colors.failed);

  const Flow& flow = scene.session.conversations().flows()[lane.flow];
  const Exchange& exchange = flow.decoding.exchanges[lane.exchange];
  std::string words = request_name(flow, exchange);
  if (exchange.stream != 0) words += " · stream " + grouped(exchange.stream);
  words += is_over                         ? (lane.failed ? " · failed" : " · answered")
           : is_held(lane, sheet.position) ? " · held up by a missing packet"
                                           : " · waits for its answer";
  ui::Rect box(x - width / 2, sheet.y(lane.begun) - 3, x + width / 2, sheet.y(lane.ended));
  box.ClipWithFull(sheet.body);
  const std::string id = fmt::format("request.{}.{}", lane.flow, lane.exchange);
  if (scene.touch(id, tr_parts(words), box, scene.selection.thing == id, false).is_clicked) {
    scene.select({.flow = lane.flow, .packet = lane.place, .thing = id}, "connections");
  }
}

void draw_lanes(const Sheet& sheet) {
  constexpr ptrdiff_t kLookedAt = 2000;
  constexpr uint32_t kSlotsMax = 100;
  const auto& all = sheet.sequence.lanes();
  const auto last = std::ranges::partition_point(
      all, [&](const Sequence::Lane& lane) { return lane.begun.step <= sheet.position; });
  const std::span<const Sequence::Lane> lanes(last - std::min(last - all.begin(), kLookedAt), last);
  uint32_t slots = 12;
  size_t open = 0;
  size_t held = 0;
  for (const Sequence::Lane& lane : lanes) {
    slots = std::clamp(lane.slot + 1, slots, kSlotsMax);
    if (lane.ended.step > sheet.position) ++open;
    if (is_held(lane, sheet.position)) ++held;
  }
  const bool has_words = sheet.gauge.GetWidth() >= kWithWords;
  caption(sheet, has_words ? "A lane for each request" : "Requests",
          grouped(open) + " waiting" + (held > 0 ? " · " + grouped(held) + " behind a gap" : ""),
          held > 0 ? colors.waiting : colors.muted);
  for (const Sequence::Lane& lane : lanes) {
    if (sheet.y(lane.ended) < sheet.body.Min.y || sheet.y(lane.begun) > sheet.body.Max.y) continue;
    if (lane.slot >= slots) continue;
    draw_lane(sheet, lane, (sheet.gauge.GetWidth() - 4) / static_cast<float>(slots));
  }
}

}  // namespace
}  // namespace sheet_gauge

void draw_gauge(Sheet& sheet) {
  if (sheet.sequence.is_crowded(sheet.position)) return sheet_gauge::draw_lanes(sheet);
  if (sheet.sequence.is_bulky(sheet.position)) sheet_gauge::draw_windows(sheet);
}

}  // namespace web::stages
