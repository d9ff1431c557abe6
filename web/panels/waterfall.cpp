// web/panels/waterfall.cpp: one bar for each request, over virtual time, under its connection.
//
// A bar has up to three parts: the request travels, the server works, the response travels. Only
// what has happened by now is shown: an open end is a request without its answer. Click a bar to
// see its packets.

#include <algorithm>
#include <cmath>

#include "web/looks/packet_look.h"
#include "web/panels/panels.h"
#include "web/run/cargo.h"

namespace web::panels::waterfall_panel {
namespace {

constexpr float kRow = 24.0F;
constexpr float kAxis = 24.0F;
constexpr size_t kRowsMax = 500;
constexpr size_t kMirrored = 60;

/// An exchange as far as it has come by now. Instants that are not reached are -1.
struct Bar {
  size_t flow = 0;
  size_t exchange = 0;
  int64_t begin = -1;     // the request's first byte was sent
  int64_t reached = -1;   // all of the request had arrived
  int64_t answered = -1;  // the response's first byte was sent
  int64_t end = -1;       // all of the response had arrived

  [[nodiscard]] bool is_done() const { return end >= 0; }
};

int64_t known(const Mark* mark, uint64_t position) {
  return mark == nullptr || mark->step > position ? -1 : mark->at.ns;
}

/// The rows: a connection (SIZE_MAX for its exchange), then its exchanges.
std::vector<Bar> bars_of(const Session& session) {
  const uint64_t now = session.position();
  std::vector<Bar> bars;
  const auto& flows = session.conversations().flows();
  for (size_t f = 0; f < flows.size(); ++f) {
    const Flow& flow = flows[f];
    if (flow.first_step > now || flow.decoding.exchanges.empty()) continue;
    bool is_headed = false;
    for (size_t e = 0; e < flow.decoding.exchanges.size(); ++e) {
      const Exchange& exchange = flow.decoding.exchanges[e];
      const Mark* const begin = flow.sent_mark(Side::kClient, exchange.request_begin);
      Bar bar{f, e, known(begin, now)};
      if (bar.begin < 0) continue;
      if (!is_headed) bars.push_back({f, SIZE_MAX});
      is_headed = true;
      if (exchange.request_end > 0) {
        bar.reached = known(flow.arrived_mark(Side::kClient, exchange.request_end), now);
      }
      if (exchange.has_response) {
        bar.answered = known(flow.sent_mark(Side::kServer, exchange.response_begin), now);
      }
      if (exchange.response_end > 0) {
        bar.end = known(flow.arrived_mark(Side::kServer, exchange.response_end), now);
      }
      if (exchange.reset_end > 0) {
        bar.end = known(exchange.reset_by == Side::kClient
                            ? flow.sent_mark(Side::kClient, exchange.reset_end - 1)
                            : flow.arrived_mark(Side::kServer, exchange.reset_end),
                        now);
      }
      bars.push_back(bar);
      if (bars.size() >= kRowsMax) return bars;
    }
  }
  return bars;
}

std::string flow_words(const Session& session, const Flow& flow) {
  std::string words = place_name(session.network(), flow.client) + kArrow +
                      place_name(session.network(), flow.server);
  if (!flow.decoding.protocol.empty()) words += kDot + flow.decoding.protocol;
  return words;
}

std::string bar_words(const Session& session, const Bar& bar) {
  const Exchange& exchange =
      session.conversations().flows()[bar.flow].decoding.exchanges[bar.exchange];
  std::string words = exchange.request + ": sent at " + clock_text({bar.begin});
  if (bar.reached >= 0) words += ", there at " + clock_text({bar.reached});
  if (bar.answered >= 0) {
    words += ", answered at " + clock_text({bar.answered});
  }
  if (bar.is_done() && !exchange.response.empty()) words += " with " + exchange.response;
  if (bar.is_done()) {
    words += ", done at " + clock_text({bar.end}) + " after " + clock_text({bar.end - bar.begin});
  } else {
    words += ", not done";
  }
  return ui::tr_report(words);
}

void show(App& app, const Bar& bar) {
  const Flow& flow = app.session().conversations().flows()[bar.flow];
  const size_t packet =
      flow.packet_with(Side::kClient, flow.decoding.exchanges[bar.exchange].request_begin);
  app.later(
      [bar, packet](App& a) { a.select({.flow = bar.flow, .packet = packet}, "connections"); });
}

void mirror_bars(App& app, const std::vector<Bar>& bars) {
  const Session& session = app.session();
  const ui::Region list("waterfall.list", "Requests, by connection", ui::Role::kList);
  for (size_t i = bars.size() > kMirrored ? bars.size() - kMirrored : 0; i < bars.size(); ++i) {
    const Bar& bar = bars[i];
    const std::string flow = "waterfall." + std::to_string(bar.flow);
    if (bar.exchange == SIZE_MAX) {
      ui::tell(flow, flow_words(session, session.conversations().flows()[bar.flow]),
               ui::Role::kItem);
    } else if (ui::mirrored_item(flow + "." + std::to_string(bar.exchange),
                                 bar_words(session, bar))) {
      show(app, bar);
    }
  }
}

/// Virtual time across the panel.
struct Axis {
  float left = 0;
  float right = 0;
  int64_t from = 0;
  int64_t to = 1;

  [[nodiscard]] float x(int64_t at) const {
    return left + (right - left) * static_cast<float>(static_cast<double>(at - from) /
                                                      static_cast<double>(to - from));
  }
};

void draw_axis(const Axis& axis, float top, float bottom) {
  constexpr float kForWords = 74;
  const int64_t step = round_step(static_cast<double>(axis.to - axis.from) * 74.0 /
                                  std::max(axis.right - axis.left, kForWords));
  for (int64_t at = (axis.from + step - 1) / step * step; at <= axis.to; at += step) {
    const float x = std::floor(axis.x(at));
    canvas().AddLine({x, top + kAxis - 4}, {x, bottom}, ui::faded(colors.line, 0.8F));
    const std::string words = clock_text({at});
    if (x + 3 + ui::text_size(words, {ui::Face::kMono, 11}).x >= axis.right + 4) continue;
    ui::draw_text({x + 3, top + 2}, words, {ui::Face::kMono, 11}, colors.faint);
  }
}

void part(const Axis& axis, int64_t from, int64_t to, float top, ImU32 color) {
  const float x1 = axis.x(from);
  const float x2 = std::max(axis.x(to), x1 + 2);
  canvas().AddRectFilled({x1, top}, {x2, top + kRow - 10}, color, 2);
}

void draw_bar(const Session& session, const Axis& axis, const Bar& bar, float y) {
  const Exchange& exchange =
      session.conversations().flows()[bar.flow].decoding.exchanges[bar.exchange];
  const int64_t now = bar.is_done() ? bar.end : session.now().ns;
  const float top = y + 5;
  const int64_t reached = bar.reached >= 0 ? bar.reached : bar.answered >= 0 ? bar.answered : now;
  part(axis, bar.begin, reached, top, colors.ready);
  if (bar.reached >= 0) {
    part(axis, bar.reached, bar.answered >= 0 ? bar.answered : now, top,
         ui::faded(colors.waiting, 0.85F));
  }
  const ImU32 end_color = exchange.failed ? colors.failed : colors.good;
  if (bar.answered >= 0) part(axis, bar.answered, now, top, end_color);
  if (!bar.is_done()) {
    // An open end.
    const float x = axis.x(now);
    canvas().AddTriangleFilled({x + 8, top + (kRow - 10) * 0.5F}, {x + 2, top + 2},
                               {x + 2, top + kRow - 12}, colors.faint);
    return;
  }
  const std::string words =
      exchange.response.empty() ? clock_text({bar.end - bar.begin}) : exchange.response;
  const float width = ui::text_size(words, {ui::Face::kBody, 11.5F}).x;
  // Behind the bar or, where there is no room, before it.
  float x = axis.x(bar.end) + 7;
  if (x + width >= axis.right) x = axis.x(bar.begin) - 7 - width;
  if (x <= axis.left) return;
  ui::draw_text({x, y + 4}, words, {ui::Face::kBody, 11.5F},
                exchange.failed ? colors.failed : colors.muted);
}

void legend() {
  const auto entry = [](const char* words, ImU32 color) {
    ui::legend(ui::tr(words), colors.muted, {18, 16}, [&](ImVec2 at) {
      canvas().AddRectFilled(at - ImVec2(6, 5), at + ImVec2(6, 5), color, 2);
    });
  };
  entry("request travels", colors.ready);
  entry("server works", colors.waiting);
  entry("response travels", colors.good);
  ImGui::NewLine();
}

void draw_row(App& app, const Axis& axis, const Bar& bar, ImVec2 at, float names) {
  const Session& session = app.session();
  const Flow& flow = session.conversations().flows()[bar.flow];
  if (bar.exchange == SIZE_MAX) {
    ui::draw_text(at + ImVec2(0, 5), flow_words(session, flow), {ui::Face::kStrong, 12.5F},
                  colors.muted, axis.right - at.x);
    return;
  }
  const std::string id =
      "waterfall." + std::to_string(bar.flow) + "." + std::to_string(bar.exchange);
  ImGui::SetCursorScreenPos(at);
  const ui::Spot row = ui::spot(id, {axis.right - at.x, kRow}, {.hover = 0.5F, .rounding = 4});
  if (row.is_clicked) show(app, bar);
  if (row.is_hovered) ui::tooltip(bar_words(session, bar));
  ui::draw_text(at + ImVec2(12, 4), request_name(flow, flow.decoding.exchanges[bar.exchange]),
                {ui::Face::kBody, 13}, colors.text, names - 20);
  draw_bar(session, axis, bar, at.y);
}

void draw_bars(App& app, const std::vector<Bar>& bars) {
  legend();
  const ImVec2 room = ImGui::GetContentRegionAvail();
  ImGui::BeginChild("waterfall.rows", room);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float width = ImGui::GetContentRegionAvail().x;
  const float names = ImClamp(width * 0.3F, 90.0F, 240.0F);
  Axis axis;
  axis.left = at.x + names;
  axis.right = at.x + width - 16;
  axis.from = INT64_MAX;
  for (const Bar& bar : bars) {
    if (bar.exchange == SIZE_MAX) continue;
    axis.from = std::min(axis.from, bar.begin);
    axis.to = std::max(axis.to, bar.is_done() ? bar.end : app.session().now().ns);
  }
  axis.to = std::max(axis.to, axis.from + 1);
  const float height = kAxis + static_cast<float>(bars.size()) * kRow;
  const float top = ImGui::GetWindowPos().y;
  draw_axis(axis, top, top + room.y);
  const float bottom = top + room.y;
  canvas().PushClipRect({at.x - 8, top + kAxis - 4}, {at.x + width + 8, bottom}, true);
  for (size_t i = 0; i < bars.size(); ++i) {
    const float y = at.y + kAxis + static_cast<float>(i) * kRow;
    if (y + kRow < top + kAxis || y > bottom) continue;
    draw_row(app, axis, bars[i], {at.x, y}, names);
  }
  canvas().PopClipRect();
  ImGui::SetCursorScreenPos({at.x, at.y + height});
  ImGui::Dummy({1, 1});
  ImGui::EndChild();
}

}  // namespace
}  // namespace web::panels::waterfall_panel

void web::panels::waterfall(App& app) {
  using namespace waterfall_panel;
  const std::vector<Bar> bars = bars_of(app.session());
  if (bars.empty()) return ui::empty_panel("waterfall.none", "Nobody has asked for anything yet.");
  mirror_bars(app, bars);
  if (ui::visible()) draw_bars(app, bars);
}
