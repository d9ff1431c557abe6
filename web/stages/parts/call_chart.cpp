#include "web/stages/parts/call_chart.h"

#include <algorithm>

#include "web/looks/menus.h"
#include "web/looks/packet_look.h"

namespace web::stages {
namespace call_chart {
namespace {

constexpr size_t kCallsMax = 400;

struct Row {
  size_t above = SIZE_MAX;  // the row of the calls that these serve
  std::vector<const Call*> calls;
};

std::vector<Row> rows_of(const Calls& all, const CallTree& tree, uint64_t position) {
  std::vector<Row> rows;
  std::vector<size_t> path;  // the row of the latest call of each level
  size_t count = 0;
  for (const size_t place : tree.calls) {
    const Call& call = all.calls()[place];
    if (!call.begun.by(position)) continue;
    if (++count > kCallsMax) break;
    path.resize(call.level);
    const size_t above = path.empty() ? SIZE_MAX : path.back();
    const auto found = std::ranges::find_if(rows, [&](const Row& row) {
      const Call& last = *row.calls.back();
      return row.above == above && last.name == call.name && last.caller == call.caller &&
             last.callee == call.callee && last.ended.by(call.begun.step);
    });
    path.push_back(static_cast<size_t>(found - rows.begin()));
    if (found == rows.end()) rows.push_back({above, {}});
    rows[path.back()].calls.push_back(&call);
  }
  return rows;
}

/// The first packet of the call's request, or of its answer; the call alone if there is none yet.
Selection selection_of(const Session& session, const Call& call, Side side) {
  Selection it{.thing = "call." + std::to_string(&call - session.calls().calls().data())};
  const auto& flows = session.conversations().flows();
  for (size_t i = 0; i < flows.size() && call.stream != 0; ++i) {
    if (flows[i].client != call.client) continue;
    for (const Exchange& exchange : flows[i].decoding.exchanges) {
      if (exchange.stream != call.stream || (side == Side::kServer && !exchange.has_response))
        continue;
      const size_t packet = flows[i].packet_with(
          side, side == Side::kClient ? exchange.request_begin : exchange.response_begin);
      const uint64_t sent = session.capture().packets()[packet].sent_step;
      if (sent < call.begun.step || sent > session.position()) continue;
      it.flow = i;
      it.packet = packet;
      return it;
    }
  }
  it.task = call.task;
  return it;
}

Menu menu_of(const Session& session, const Call& call) {
  Menu menu{call.name};
  const auto go = [&](const char* id, const char* label, Call::When when) {
    if (when.by(session.position()))
      menu.add(id, label, [when](App& app) { app.player.seek(when.step); });
  };
  const auto show = [&](const char* id, const char* label, Side side) {
    const Selection it = selection_of(session, call, side);
    if (it.packet != SIZE_MAX)
      menu.add(id, label, [it](App& app) { app.select(it, "connections"); });
  };
  show("request", "The bytes of its request", Side::kClient);
  show("answer", "The bytes of its answer", Side::kServer);
  go("begin", "Go to where it began", call.begun);
  go("end", "Go to where it ended", call.ended);
  return menu;
}

class Chart {
 public:
  Chart(const Scene& scene, const CallTree& tree)
      : scene_(scene),
        position_(scene.session.position()),
        now_{static_cast<int64_t>(scene.shown_ns)},
        rows_(rows_of(scene.session.calls(), tree, position_)),
        is_narrow_(scene.room.GetWidth() < ui::kPhone),
        plot_(scene.room) {
    zoom_ = ImClamp(std::min(plot_.GetWidth() / 1230, plot_.GetHeight() / 320), 1.0F, 1.45F);
    small_ = {ui::Face::kBody, ImFloor(kAside.size * zoom_)};
    if (!is_narrow_) plot_.Min.x += std::min(plot_.GetWidth() * 0.3F, 270 * zoom_);
    plot_.Min.y += small_.size + 8;
    const auto count = static_cast<float>(rows_.size());
    height_ = ImClamp(ImFloor(plot_.GetHeight() / std::max(count, 3.0F)),
                      is_narrow_ ? 70.0F : 46.0F, 160 * zoom_);
    plot_.Max.y = std::max(plot_.Max.y, plot_.Min.y + count * height_);
    bar_ = ImFloor(ImClamp(height_ * (is_narrow_ ? 0.28F : 0.42F), 21.0F, 46 * zoom_));
    measure();
  }

  void draw() const {
    draw_axis();
    for (size_t i = 0; i < rows_.size(); ++i) {
      const Row& row = rows_[i];
      write_name(row, i);
      float free_from = 0;
      for (size_t k = 0; k < row.calls.size(); ++k) {
        const Call& call = *row.calls[k];
        const bool is_last = k + 1 == row.calls.size();
        draw_call(call, bar_top(i), is_last ? plot_.Max.x : x(row.calls[k + 1]->begun.at));
        draw_time_left(call, bar_top(i) + bar_ + 3, is_last, free_from);
      }
    }
    ImGui::SetCursorScreenPos({plot_.Min.x, plot_.Max.y - 1});
    ImGui::Dummy({1, 0});
  }

 private:
  [[nodiscard]] engine::Instant until(Call::When when) const {
    return when.by(position_) ? when.at : now_;
  }
  [[nodiscard]] float x(engine::Instant at) const {
    const double share = static_cast<double>((at - from_).ns) / static_cast<double>(span_ns_);
    return ImFloor(plot_.Min.x +
                   plot_.GetWidth() * static_cast<float>(std::clamp(share, 0.0, 1.0)));
  }
  [[nodiscard]] float bar_top(size_t row) const {
    return plot_.Min.y + static_cast<float>(row) * height_ + (is_narrow_ ? 24 : 4);
  }

  /// The axis reaches to the topmost deadline, unless all was over long before.
  void measure() {
    constexpr int64_t kLongBefore = 6;
    engine::Instant last = from_ = rows_.front().calls.front()->begun.at;
    for (const Row& row : rows_) {
      for (const Call* const call : row.calls) {
        if (deadline_ == engine::kEndOfTime) deadline_ = call->deadline;
        last = std::max(last, until(call->ended) + call->in_vain(position_, now_));
        if (call->given_up.by(position_)) last = std::max(last, call->given_up.at);
      }
    }
    span_ns_ = std::max((last - from_).ns, engine::kMillisecond.ns);
    const int64_t allowed_ns = (deadline_ - from_).ns;
    if (deadline_ != engine::kEndOfTime && (last >= now_ || allowed_ns / kLongBefore < span_ns_)) {
      span_ns_ = std::max(span_ns_, allowed_ns);
    }
    span_ns_ += span_ns_ / 10;
  }

  void draw_axis() const {
    const float top = scene_.room.Min.y;
    const auto rule = [&](float at, ImU32 color, float width) {
      if (at < plot_.Max.x - 1)
        canvas().AddLine({at, plot_.Min.y - 3}, {at, plot_.Max.y}, color, width);
    };
    ui::Rect taken;
    if (x(deadline_) < plot_.Max.x - 1) {
      const std::string words = tr_parts("deadline · " + rough_time(deadline_ - from_));
      const float width = ui::text_size(words, small_).x;
      const float left = ImClamp(x(deadline_) - width / 2, plot_.Min.x, plot_.Max.x - width);
      ui::draw_text({left, top}, words, small_, colors.failed);
      scene_.tell("deadline", words);
      taken = {left - 55 * zoom_, top, left + width + 8, plot_.Min.y};
    }
    const int64_t step =
        round_step(static_cast<double>(span_ns_) * 70 * zoom_ / std::max(plot_.GetWidth(), 1.0F));
    for (int64_t ns = 0; ns < span_ns_; ns += step) {
      const float at = x(from_ + engine::Duration{ns});
      rule(at, colors.line, 1);
      if (taken.Contains(ImVec2(at, top)) || at > plot_.Max.x - 50 * zoom_) continue;
      ui::draw_text({at, top}, rough_time({ns}), small_, colors.muted);
    }
    rule(x(now_), colors.accent, 1.5F);
    rule(x(deadline_), ui::faded(colors.failed, now_ < deadline_ ? 0.5F : 1), 2.5F);
  }

  /// `8 × ResourceExhausted · 1 × OK`
  [[nodiscard]] std::string tally(const Row& row) const {
    std::vector<std::string> all;
    for (const Call* const call : row.calls) {
      if (call->ended.by(position_)) all.push_back(call->status);
    }
    std::vector<std::string> parts;
    while (!all.empty()) {
      const std::string status = all.front();
      parts.push_back(grouped(std::erase(all, status)) + " × " + tr_parts(status));
    }
    return joined(parts, "\n");
  }

  void write_name(const Row& row, size_t place) const {
    const Call& call = *row.calls.front();
    const std::string name = call.is_context ? call.name : call.caller + kArrow + call.callee;
    const std::string tries = row.calls.size() == 1 ? ""
                                                    : kDot + grouped(row.calls.size()) +
                                                          (call.is_context ? " times" : " tries");
    const std::string below =
        tr_parts((call.is_context ? "made by " + call.caller : call.name) + tries);
    const std::string statuses = call.is_context ? "" : tally(row);
    const ui::Style strong{ui::Face::kStrong, ImFloor((is_narrow_ ? 16 : kName.size) * zoom_)};
    ImVec2 at(scene_.room.Min.x + 16 * zoom_ * static_cast<float>(std::min(call.level, 5U)),
              bar_top(place) - (is_narrow_ ? 21 : 0));
    const float right = is_narrow_ ? plot_.Max.x : plot_.Min.x - 12;
    if (call.level > 0) {
      const ImVec2 knee = at + ImVec2(-12, strong.size / 2);
      canvas().AddLine(knee - ImVec2(0, strong.size / 2), knee, colors.muted, 1.5F);
      canvas().AddLine(knee, knee + ImVec2(7, 0), colors.muted, 1.5F);
    }
    const float end = ui::draw_text(at, name, strong, colors.text, right - at.x);
    touch_name(call, place, name + kDot + below + "\n" + statuses, {at, {end, at.y + strong.size}});
    at = is_narrow_ ? ImVec2(end + 10, at.y + 1) : at + ImVec2(0, strong.size + 2);
    ui::draw_text(at, below, small_, tries.empty() ? colors.muted : colors.waiting,
                  std::max(right - at.x, 1.0F));
    if (is_narrow_) at = {plot_.Min.x, bar_top(place) + bar_ + 9};
    for (std::string_view rest = statuses; !rest.empty();) {
      at.y += small_.size + 1;
      if (at.y + small_.size > plot_.Min.y + static_cast<float>(place + 1) * height_ + 2) break;
      ui::draw_text(at, ui::cut_off(rest, '\n'), small_, colors.muted, right - at.x);
    }
  }

  /// It leads to the machine that is called, or to the goroutine.
  void touch_name(const Call& call, size_t place, const std::string& words,
                  const ui::Rect& box) const {
    const auto& machines = scene_.session.network().machines;
    const auto callee = std::ranges::find(machines, call.callee, &sim::net::MachineView::name);
    const bool is_machine = !call.is_context && callee != machines.end();
    const Touch touch = scene_.touch("row." + std::to_string(place), words, box, false, is_machine);
    if (!touch.is_clicked && !touch.wants_menu) return;
    if (!is_machine) return scene_.select({.task = call.task}, "goroutines");
    scene_.app.desk.open_menu(machine_menu(scene_.session, callee->id), box);
  }

  [[nodiscard]] static std::string time_left(const Call& call) {
    if (call.deadline == engine::kEndOfTime) return "knows no deadline";
    return rough_time(std::max(call.deadline - call.begun.at, engine::Duration{})) + " left";
  }

  /// A filled bar with its words in it, or else behind it, up to `limit`. Their last parts go
  /// first.
  void draw_bar(const ui::Rect& box, ImU32 color, std::string words, float limit) const {
    const ui::Style strong{ui::Face::kStrong, small_.size + (is_narrow_ ? -1 : 1)};
    canvas().AddRectFilled(box.Min, box.Max, color, 6);
    const float y = ImFloor(box.GetCenter().y - strong.size / 2);
    while (true) {
      const float width = ui::text_size(words, strong).x + 14;
      if (width <= std::max(box.GetWidth(), limit - box.Max.x)) {
        const bool is_inside = width <= box.GetWidth();
        ui::draw_text({(is_inside ? box.Min.x : box.Max.x) + 8, y}, words, strong,
                      is_inside ? colors.panel : color);
        return;
      }
      if (words.find(kDot) == std::string::npos) return;
      words.resize(words.rfind(kDot));
    }
  }

  /// What goes on after its end. Returns the words for it.
  [[nodiscard]] std::string draw_in_vain(const Call& call, const ui::Rect& box, float limit) const {
    const std::string length = kDot + rough_time(call.in_vain(position_, now_));
    const auto& all = scene_.session.calls().calls();
    const auto holds_it_up = [&](const Row& row) {
      const Call& below = *row.calls.back();
      return below.parent != Call::kNone && &all[below.parent] == &call &&
             below.in_vain(position_, now_).ns > 0;
    };
    if (call.is_context) {
      const bool waits = std::ranges::any_of(rows_, holds_it_up);
      std::string words = call.callee + (waits ? " still waits" : " does not listen") + length;
      draw_bar(box, waits ? colors.muted : colors.sleeping, tr_parts(words), limit);
      return words;
    }
    // The moment that it takes until the end is known there is not worth words.
    const bool is_brief = box.GetWidth() < 12 * zoom_;
    std::string words = "works on in vain" + length;
    const float room = std::max(box.GetWidth(), limit - box.Max.x);
    draw_bar(box, colors.sleeping, tr_parts(room > 130 * zoom_ ? words : "in vain"),
             is_brief ? 0 : limit);
    return words;
  }

  /// `limit`: where the next one of its row begins.
  void draw_call(const Call& call, float top, float limit) const {
    const bool is_over = call.ended.by(position_);
    const float left = x(call.begun.at);
    ui::Rect box(left, top, std::max(x(until(call.ended)), left + 4), top + bar_);
    std::string words = is_over           ? call.status
                        : call.is_context ? "in force"
                                          : "waits for its answer";
    if (call.attempt > 1) words += " · try " + grouped(call.attempt);
    const bool says_more = !call.reason.empty() && !call.reason.starts_with("context ");
    if (is_over && says_more) words += kDot + call.reason;
    const engine::Duration in_vain = call.in_vain(position_, now_);
    const bool is_given_up = call.given_up.by(position_);
    draw_bar(box, call_color(call, position_), tr_parts(words),
             in_vain.ns > 0 || is_given_up ? 0 : limit);
    words += kDot + time_left(call);
    if (is_given_up) {
      const ImVec2 end(x(call.given_up.at), box.GetCenter().y);
      ui::draw_dashed({box.Max.x, end.y}, end, colors.muted, 1.5F);
      draw_drop(end, 14 * zoom_, 1);
      words += " · no further try · " + call.last_status;
    }
    if (in_vain.ns > 0) {
      const ui::Rect rest(box.Max.x + 1, top, std::max(x(call.ended.at + in_vain), box.Max.x + 4),
                          box.Max.y);
      words += kDot + draw_in_vain(call, rest, limit);
      box.Max.x = rest.Max.x;
    }
    const Session& session = scene_.session;
    const std::string id = "call." + std::to_string(&call - session.calls().calls().data());
    box.Expand(ImVec2(2, 0));
    const Touch touch =
        scene_.touch(id, call.name + kDot + tr_parts(words), box, scene_.selection.thing == id);
    if (touch.wants_menu) scene_.app.desk.open_menu(menu_of(session, call), box);
    if (!touch.is_clicked) return;
    const Selection it = selection_of(session, call, Side::kClient);
    scene_.select(it, it.packet == SIZE_MAX ? "goroutines" : "connections");
  }

  /// In words where there is room; of the last of a row also as a line to its deadline.
  void draw_time_left(const Call& call, float top, bool is_last, float& free_from) const {
    const float left = x(call.begun.at);
    const bool has_deadline = call.deadline != engine::kEndOfTime;
    if (is_last && has_deadline) {
      canvas().AddRectFilled({left, top}, {std::max(left, x(call.deadline)), top + 3},
                             colors.accent, 2);
    }
    const std::string words = tr_parts(time_left(call));
    const float at = std::min(left, plot_.Max.x - ui::text_size(words, small_).x);
    if (at < free_from) return;
    free_from = 24 + ui::draw_text({at, top + 4}, words, small_,
                                   has_deadline ? colors.accent : colors.muted);
  }

  const Scene& scene_;
  uint64_t position_;
  engine::Instant now_;
  std::vector<Row> rows_;
  bool is_narrow_;  // names stand above the bars
  ui::Rect plot_;
  ui::Style small_;
  float zoom_ = 1;
  float height_ = 0;  // of a row
  float bar_ = 0;
  engine::Instant from_;
  engine::Instant deadline_ = engine::kEndOfTime;
  int64_t span_ns_ = 1;
};

}  // namespace
}  // namespace call_chart

ImU32 call_color(const Call& call, uint64_t position) {
  if (!call.ended.by(position)) return colors.ready;
  if (call.outcome == Call::Outcome::kGood) return colors.good;
  return call.outcome == Call::Outcome::kTooLate ? colors.failed : colors.waiting;
}

void draw_call_chart(const Scene& scene, const CallTree& tree) {
  call_chart::Chart(scene, tree).draw();
}

}  // namespace web::stages
