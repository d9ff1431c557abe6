// web/stages/parts/cluster_services.cpp: Services with their requests, and disruption budgets.
//
// A wire leads to each endpoint that the API server knows, and wherever requests really go. A
// request is a dot in slow motion: it leaves when it was sent and takes kTravelNs, however quick it
// was; one that has no answer by then waits at its pod.

#include <fmt/format.h>

#include <algorithm>

#include "web/run/causes.h"
#include "web/stages/parts/cluster_picture.h"

namespace web::stages::cluster_parts {
namespace {

using view::Traffic;

constexpr double kTravelNs = 600e6;
/// So long a wire stays after its last request.
constexpr double kWireNs = 3e9;
constexpr size_t kRequestsShown = 120;

/// From a Service to a pod or a machine.
struct Wire {
  Wire(const ui::Rect& service, const ui::Rect& end) {
    if (end.Min.y < service.Max.y) {  // beside it
      from = {service.Min.x, service.GetCenter().y};
      to = {end.Max.x, from.y};
      return;
    }
    to = {end.GetCenter().x, end.Min.y};
    from = {ImLerp(service.GetCenter().x, to.x, 0.12F), service.Max.y};
    bend = {0, (to.y - from.y) * 0.7F};
  }
  [[nodiscard]] ImVec2 at(float share) const {
    return ImBezierCubicCalc(from, from + bend, to - bend, to, share);
  }
  void draw(ImU32 color) const {
    canvas().AddBezierCubic(from, from + bend, to - bend, to, color, 2, 24);
  }
  ImVec2 from;
  ImVec2 to;
  ImVec2 bend;
};

std::optional<Wire> wire_between(const Picture& picture, const std::string& service,
                                 const std::string& end) {
  const auto from = picture.places.find(service);
  const auto to = picture.places.find(end);
  if (from == picture.places.end() || to == picture.places.end()) return {};
  return Wire(from->second, to->second);
}

/// A capsule with words beside it, the second of them bad news.
struct Pill {
  std::string id;
  std::string key;
  std::string title;
  std::string good = {};
  std::string bad = {};
  std::string more = {};  // where there is room
  std::string note = {};  // for who asks
};

std::vector<Pill> pills_of(const Picture& picture) {
  const Session& session = picture.scene.session;
  const Traffic& traffic = session.chronicle().traffic();
  std::vector<Pill> pills;
  for (const auto& service : picture.facts.workloads.services) {
    const bool is_asked = std::ranges::any_of(traffic.routes(), [&](const Traffic::Route& route) {
      return route.service == service.key && route.first_step <= session.position();
    });
    if (!is_asked && !service.selects_pods) continue;
    const Traffic::Tally tally = traffic.tally(service.key, session.position());
    Pill pill{"service." + service.key.substr(view::kServiceKeys.size()), service.key,
              "Service " + service.name};
    pill.good = tally.answered == 0 ? "no answer yet" : "answered: " + grouped(tally.answered);
    pill.more = tally.failed > 0 ? failure_words(traffic, *tally.last_failed) : service.ip;
    if (tally.failed > 0) pill.bad = "failed here: " + grouped(tally.failed);
    if (tally.failed == 0 && tally.answered > 0) pill.good += ", none failed";
    pill.note = "\nOnly requests that reach it count, not those that fail before, in DNS.";
    pills.push_back(std::move(pill));
  }
  for (const auto& budget : picture.facts.workloads.budgets) {
    Pill pill{"budget" + budget.key, budget.key, "Budget " + budget.name};
    (budget.allowed > 0 ? pill.good : pill.bad) =
        fmt::format("{} must stay, {} may go now", budget.needed, budget.allowed);
    pills.push_back(std::move(pill));
  }
  return pills;
}

void draw_pill(Picture& picture, const Pill& pill, const ui::Rect& cell) {
  const ui::Style style = picture.sized({ui::Face::kStrong, 17});
  const std::string title = ui::tr(pill.title);
  const float width = std::min(ui::text_size(title, style).x + 32, cell.GetWidth() / 2);
  const float words = 260 * picture.scale;
  const float left =
      std::max(cell.Min.x, std::min(cell.GetCenter().x - width / 2, cell.Max.x - words - width));
  const ui::Rect box(left, cell.Min.y, left + width, cell.Max.y);
  canvas().AddRectFilled(box.Min, box.Max, colors.hover, box.GetHeight());
  ui::draw_centered(box.GetCenter(), title, style, colors.text, width - 12);
  std::vector<std::string> all{pill.title, pill.good, pill.bad, pill.more};
  std::erase(all, "");
  picture.touch(pill.id, pill.key, joined(all, "\n") + pill.note, box);
  ImVec2 at(box.Max.x + kGap, box.GetCenter().y - style.size / 2);
  const auto write = [&](const std::string& said, ui::Style letters, ImU32 color) {
    if (said.empty() || at.x >= cell.Max.x) return;
    at.x = ui::draw_text(at, ui::tr(said), letters, color, cell.Max.x - at.x) + kGap;
  };
  write(pill.good, picture.sized(kWords), colors.text);
  write(pill.bad, style, colors.failed);
  if (at.x + ui::text_size(ui::tr(pill.more), picture.sized(kWords)).x < cell.Max.x) {
    write(pill.more, picture.sized(kWords), colors.muted);
  }
}

void draw_dot(const Picture& picture, const Traffic::Route& route, float way, bool has_wires,
              ImU32 color) {
  constexpr float kToService = 0.4F;  // of the way
  const bool is_before = has_wires && way < kToService;
  const auto wire = wire_between(picture, route.service, is_before ? route.client : route.server);
  if (!wire) return;
  constexpr float kNearest = 0.85F;  // clear of what is written on the pod
  const float share =
      kNearest * (is_before ? 1 - way / kToService : (way - kToService) / (1 - kToService));
  canvas().AddCircleFilled(has_wires ? wire->at(share) : wire->to, 5.5F * picture.scale, color);
}

}  // namespace

void draw_services(Picture& picture, ui::Rect& area) {
  constexpr float kPillLeast = 340;
  constexpr size_t kRowsMost = 2;
  const std::vector<Pill> pills = pills_of(picture);
  if (pills.empty()) return;
  const size_t columns =
      std::min(static_cast<size_t>(std::max(area.GetWidth() / picture.scale / kPillLeast, 1.0F)),
               pills.size());
  const Grid grid{
      columns, {area.GetWidth() / static_cast<float>(columns) - 4, 30 * picture.scale}, 4};
  const size_t shown = std::min(pills.size(), columns * kRowsMost);
  for (size_t i = 0; i < shown; ++i) draw_pill(picture, pills[i], grid.at(area.Min, i));
  const bool has_wires =
      pills.front().key.starts_with(view::kServiceKeys) && picture.scene.room.GetWidth() > kNarrow;
  area.Min.y =
      grid.at(area.Min, shown - 1).Max.y + (has_wires ? ImFloor(area.GetHeight() * 0.11F) : kGap);
}

void draw_requests(const Picture& picture, bool has_wires) {
  const Session& session = picture.scene.session;
  const Traffic& traffic = session.chronicle().traffic();
  const auto& all = traffic.requests();
  std::span<const Traffic::Request> recent(
      all.begin(), std::ranges::upper_bound(all, session.position(), {}, &Traffic::Request::step));
  recent = recent.last(std::min(recent.size(), kRequestsShown));
  const auto age_ns = [&](const Traffic::Request& request) {
    return picture.scene.shown_ns - static_cast<double>(request.at.ns);
  };
  const auto color_of = [&](const Traffic::Request& request) {
    const bool has_failed =
        request.end_step <= session.position() && request.outcome != Traffic::Outcome::kAnswered;
    return has_failed ? colors.failed : colors.ready;
  };
  for (const auto& service : picture.facts.workloads.services) {
    if (!has_wires || !picture.places.contains(service.key)) continue;
    std::map<std::string, ImU32> ends;
    for (const std::string& pod : service.ready) ends[pod] = colors.ready;
    for (const Traffic::Request& request : recent) {
      const Traffic::Route& route = traffic.routes()[request.route];
      if (route.service != service.key || (service.selects_pods && age_ns(request) > kWireNs))
        continue;
      ends[route.client] = route.server.empty() ? color_of(request) : colors.done;
      const bool is_known =
          !service.selects_pods || std::ranges::count(service.ready, route.server) > 0;
      if (is_known || age_ns(request) < kTravelNs || color_of(request) == colors.failed)
        ends[route.server] = color_of(request);
    }
    for (const auto& [end, color] : ends) {
      if (const auto wire = wire_between(picture, service.key, end)) wire->draw(color);
    }
  }
  for (const Traffic::Request& request : recent) {
    const auto way = static_cast<float>(age_ns(request) / kTravelNs);
    if (way < 0 || (way > 1 && request.end_step <= session.position())) continue;
    draw_dot(picture, traffic.routes()[request.route], std::min(way, 1.0F), has_wires,
             color_of(request));
  }
}

}  // namespace web::stages::cluster_parts
