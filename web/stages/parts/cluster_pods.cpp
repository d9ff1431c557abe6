// web/stages/parts/cluster_pods.cpp: pods. Their colour is what the API server believes; they are
// filled if of the newest version, hollow if old or ending, and dashed if no container really runs.

#include <fmt/format.h>

#include <algorithm>

#include "web/stages/parts/cluster_picture.h"

namespace web::stages::cluster_parts {
namespace {

/// The sides from which on a pod has one, two and three lines of words.
constexpr float kLinesFrom[] = {30, 44, 62};
constexpr float kPodLarge = 74;
constexpr float kPodMost = 108;

std::string pod_id(const PodView& pod) {
  return "pod." + pod.space + "." + pod.name;
}

/// Short enough for a pod's last line.
std::string state_word(const PodView& pod, bool runs) {
  if (pod.look == PodLook::kEnding) return "ending";
  if (pod.look == PodLook::kReady) return runs ? "" : "gone";
  if (pod.status == "Not ready") return runs ? "not ready" : "gone";
  if (pod.look == PodLook::kStarting) return "starting";
  if (pod.status == "CrashLoopBackOff") return "back-off";
  return pod.status.find("Image") != std::string::npos ? "no image" : pod.status;
}

void draw_lines(std::vector<std::string> lines, const ui::Rect& box, ImU32 color) {
  const float side = box.GetWidth();
  std::erase(lines, "");
  while (!lines.empty() && side < kLinesFrom[lines.size() - 1]) lines.pop_back();
  const float small = std::max(14.0F, ImFloor(side * 0.075F) * 2);
  ui::Style style{ui::Face::kStrong, std::max(small, ImFloor(side * 0.12F) * 2)};
  const float room = side - 6;
  if (lines.empty()) return;
  if (ui::text_size(lines[0], style).x > room - 6) style.size = small;
  if (lines.size() == 1) {  // of so few letters the first say most
    const ui::Letters letters(style, color);
    lines[0] = ui::fitted(lines[0], room);
  }
  float y = box.GetCenter().y - (style.size + small * static_cast<float>(lines.size() - 1)) / 2;
  for (const std::string& line : lines) {
    ui::draw_centered({box.GetCenter().x, y + style.size / 2}, line, style, color, room);
    y += style.size;
    style = {ui::Face::kBody, small};
  }
}

void draw_failures(const Picture& picture, size_t count, const ui::Rect& box) {
  const ui::Style style = picture.sized({ui::Face::kStrong, 15});
  const std::string words = grouped(count) + " \xC3\x97";
  const ImVec2 size = ui::text_size(words, style) + ImVec2(12, 4);
  const ImVec2 at(box.Max.x + 6 - size.x, box.Min.y - 8);
  canvas().AddRectFilled(at, at + size, colors.failed, size.y);
  ui::draw_centered(at + size / 2, words, style, colors.panel);
}

/// From 0 to 1: how far a pod has come from the tray to its seat.
float flown(const Scene& scene, const Seats::Seat& seat) {
  constexpr double kFlightSeconds = 0.35;
  if (scene.app.settings.reduces_motion || (!scene.app.player.is_moving() && scene.arrival >= 1))
    return 1;
  const float left =
      1 - ImSaturate(static_cast<float>((ImGui::GetTime() - seat.taken_at) / kFlightSeconds));
  return 1 - left * left;
}

}  // namespace

void draw_pod(Picture& picture, const PodView& pod, const ui::Rect& box, bool is_removed) {
  const Session& session = picture.scene.session;
  const auto& versions = picture.facts.workloads.versions;
  const auto found = versions.find(pod.version);
  const bool is_old = found != versions.end() && found->second.is_old;
  const bool has_version = is_old || (found != versions.end() && found->second.number > 1);
  const bool runs = !is_removed && view::really_runs(session.world(), pod);
  const std::string state = is_removed ? "gone" : state_word(pod, runs);
  const ImU32 color = state == "gone" ? colors.done : pod_color(pod.look);
  const float rounding = box.GetWidth() * 0.13F;
  const float line = box.GetWidth() < kLinesFrom[0] ? 1.5F : 3.0F;
  const bool is_filled = runs && !is_old && pod.look != PodLook::kEnding;
  canvas().AddRectFilled(box.Min, box.Max, is_filled ? color : colors.ground, rounding);
  ui::Rect edge = box;
  edge.Expand(-line / 2);
  if (!runs) ui::draw_dashed(edge, color, rounding, line);
  if (runs && !is_filled) canvas().AddRect(edge.Min, edge.Max, color, rounding, line);

  std::string title = pod.family;
  std::string words = pod_words(pod);
  if (has_version) {
    const int64_t number = found->second.number;
    title =
        fmt::format("{}v{}", picture.facts.workloads.owners.size() > 1 ? title + " " : "", number);
    words += fmt::format("\nVersion {}, {}", number, is_old ? "an old one" : "the newest");
  }
  std::string tag = pod.tag;
  // A name of several words takes the line that it has free.
  if (const size_t dash = title.find('-');
      tag.empty() && dash != std::string::npos && ui::text_size(title, kName).x > box.GetWidth()) {
    tag = title.substr(dash + 1);
    title.resize(dash + 1);
  }
  draw_lines({title, tag, ui::tr(state)}, box,
             is_filled ? colors.panel
             : runs    ? colors.text
                       : colors.muted);
  if (!runs) words += "\nNo container of it runs";
  const size_t failed = session.chronicle().traffic().tally(pod.key, session.position()).failed;
  if (failed > 0) words += "\nRequests that failed here: " + grouped(failed);
  if (is_removed) picture.places[pod.key] = box;
  if (!is_removed) picture.touch(pod_id(pod), pod.key, words, box);
  if (failed > 0) draw_failures(picture, failed, box);
}

ui::Rect draw_seats(Picture& picture, const Seats& seats, ui::Rect area, size_t count) {
  const float most = kPodMost * picture.scale * picture.scale;
  Grid grid = squares(count, area.GetSize(), most);
  // In one row while they stay large, so that no wire crosses a pod.
  const float in_row = ImFloor(area.GetWidth() / static_cast<float>(count) * 0.88F);
  if (in_row >= kPodLarge * picture.scale)
    grid = squares(count, area.GetSize(), std::min(most, in_row));
  // Among small ones, the one that is selected or fails stays large.
  const Seats::Seat* large = nullptr;
  for (const Seats::Seat& seat : seats.all()) {
    if (grid.cell.x >= kLinesFrom[1] || seat.pod.key.empty() || seat.gone_at) continue;
    const bool fails = large == nullptr && seat.pod.look == PodLook::kFailing;
    if (fails || seat.pod.key == picture.scene.selection.object) large = &seat;
  }
  if (large != nullptr) {
    const float side = std::min({area.GetHeight(), area.GetWidth() / 2, most});
    draw_pod(picture, large->pod, {area.Min, area.Min + ImVec2(side, side)});
    area.Min.x += side + kGap;
    grid = squares(count, area.GetSize(), grid.cell.x);
  }
  ui::Rect rest = area;
  for (size_t i = 0; i < seats.all().size(); ++i) {
    const Seats::Seat& seat = seats.all()[i];
    if (seat.pod.key.empty() || &seat == large) continue;
    ui::Rect box = grid.at(area.Min, i);
    rest.Min.x = std::max(rest.Min.x, box.Max.x + 2 * kGap);
    box.Translate((picture.tray - box.Min) * (1 - flown(picture.scene, seat)));
    draw_pod(picture, seat.pod, box, seat.gone_at.has_value());
  }
  return rest;
}

void draw_tray(Picture& picture, const ui::Rect& area) {
  const auto& pods = picture.scene.session.cluster().without_node();
  const float line = 18 * picture.scale;
  const std::string words =
      pods.empty() ? "No pod waits for a node" : "Waiting for a node: " + grouped(pods.size());
  picture.scene.tell("waiting", words);
  picture.write(area.Min + ImVec2(2, 0), words, pods.empty() ? colors.muted : colors.waiting,
                area.Max.x);
  // One below the other with the filters that said no, or where it is flat in a row without.
  const bool is_flat = area.GetHeight() < 4 * line;
  ImVec2 at = area.Min + ImVec2(0, line + 4);
  for (const PodView* pod : pods) {
    const auto refusal = picture.facts.refusals.find(pod->key);
    if (refusal == picture.facts.refusals.end()) break;
    const auto filters = static_cast<float>(std::ranges::count(refusal->second, '\n'));
    const float share = area.GetWidth() / static_cast<float>(picture.facts.refusals.size());
    const ImVec2 size =
        is_flat ? ImVec2(std::clamp(share - 6, 70.0F, 170.0F), line + 8)
                : ImVec2(area.GetWidth(), std::min(line * (1 + filters) + 8, area.Max.y - at.y));
    const ui::Rect box(at, at + size);
    if (box.Max.x > area.Max.x + 1 || size.y < line + 8) break;
    ui::draw_dashed(box, colors.waiting, 8, 2);
    picture.write(at + ImVec2(9, 5), pod->short_name(), colors.text, box.Max.x - 4,
                  ui::Face::kStrong);
    std::string_view rest = refusal->second;
    ui::cut_off(rest, '\n');
    for (ImVec2 next = at + ImVec2(9, 5 + line); next.y + line <= box.Max.y; next.y += line) {
      picture.write(next, ui::cut_off(rest, '\n'), colors.muted, box.Max.x - 4);
    }
    picture.touch(pod_id(*pod), pod->key, pod_words(*pod) + refusal->second, box);
    at += is_flat ? ImVec2(size.x + 6, 0) : ImVec2(0, size.y + 8);
  }
}

}  // namespace web::stages::cluster_parts
