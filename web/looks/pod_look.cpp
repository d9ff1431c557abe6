#include "web/looks/pod_look.h"

#include <fmt/format.h>

#include "web/run/words.h"

namespace web {

using sim::k8s::view::NodeView;
using sim::k8s::view::PodLook;
using sim::k8s::view::PodView;

namespace {

struct PodSign {
  const char* word;
  ImU32 ui::Palette::* color;
};
/// By PodLook.
constexpr PodSign kPodSigns[] = {
    {"ready", &ui::Palette::running},   {"not ready", &ui::Palette::ready},
    {"no node", &ui::Palette::waiting}, {"terminating", &ui::Palette::sleeping},
    {"failing", &ui::Palette::failed},  {"completed", &ui::Palette::done}};

}  // namespace

const char* pod_word(PodLook look) {
  return kPodSigns[static_cast<size_t>(look)].word;
}

void draw_pod(PodLook look, ImVec2 center, float size) {
  const ImU32 color = colors.*kPodSigns[static_cast<size_t>(look)].color;
  constexpr float kShapesFrom = 6.0F;
  const float r = size * 0.5F;
  const ImVec2 half(r, r);
  if (size < kShapesFrom) return canvas().AddRectFilled(center - half, center + half, color);
  const float line = size < 9 ? 1.4F : 1.8F;
  const float round = size * 0.22F;
  if (look == PodLook::kStarting) {
    const ImVec2 inner(r - 0.5F, r - 0.5F);
    canvas().AddRect(center - inner, center + inner, color, round, line);
    canvas().AddRectFilled(center - ImVec2(r - 1, 0), center + ImVec2(r - 1, r - 1), color,
                           size * 0.12F);
  }
  if (look == PodLook::kPending) canvas().AddCircle(center, r - 0.5F, color, 0, line);
  const ui::Stroke strokes[] = {
      {PodLook::kReady, ui::Stroke::kBar, {-1, -1, 1, 1}, 0, round},
      {PodLook::kEnding, ui::Stroke::kTriangle, {-1, -0.7F, 1, -0.7F, 0, 1}},
      {PodLook::kFailing, ui::Stroke::kLine, {-0.85F, -0.85F, 0.85F, 0.85F}, line + 0.8F},
      {PodLook::kFailing, ui::Stroke::kLine, {-0.85F, 0.85F, 0.85F, -0.85F}, line + 0.8F},
      {PodLook::kDone, ui::Stroke::kLine, {-0.8F, 0, -0.2F, 0.7F}, line + 0.4F},
      {PodLook::kDone, ui::Stroke::kLine, {-0.2F, 0.7F, 0.9F, -0.7F}, line + 0.4F},
  };
  ui::draw_sign(strokes, static_cast<size_t>(look), center, size, color);
}

std::string cpu_text(int64_t milli) {
  if (milli % 1000 == 0) return grouped(static_cast<uint64_t>(milli / 1000));
  return milli < 1000 ? fmt::format("{}m", milli)
                      : fmt::format("{:.3g}", static_cast<double>(milli) / 1000);
}

std::string memory_text(int64_t bytes) {
  constexpr int64_t kMebi = int64_t{1} << 20;
  constexpr int64_t kGibi = int64_t{1} << 30;
  if (bytes >= kGibi) {
    return fmt::format("{:.3g} GiB", static_cast<double>(bytes) / static_cast<double>(kGibi));
  }
  return fmt::format("{} MiB", (bytes + kMebi - 1) / kMebi);
}

std::string pod_words(const PodView& pod) {
  std::string words = pod.space + "/" + pod.name + ": " + pod.status;
  words += pod.node.empty() ? ", has no node" : " on " + pod.node;
  if (pod.requested.cpu_milli > 0 || pod.requested.memory_bytes > 0) {
    words += "; asks for " + cpu_text(pod.requested.cpu_milli) + " CPU and " +
             memory_text(pod.requested.memory_bytes);
  }
  if (pod.restarts > 0) words += "; " + counted(static_cast<uint64_t>(pod.restarts), "restart");
  return ui::tr_report(words);
}

std::string node_state(const NodeView& node) {
  std::string words = node.key.empty()    ? "deleted"
                      : node.is_ready     ? "Ready"
                      : !node.is_heard_of ? "NotReady, not heard of"
                                          : "NotReady";
  if (node.is_cordoned) words += ", cordoned";
  for (const std::string& pressure : node.pressures) words += ", " + pressure;
  return words;
}

std::string node_words(const NodeView& node) {
  std::string words = node.name;
  if (!node.zone.empty()) words += ", zone " + node.zone;
  words += ": " + node_state(node);
  for (const std::string& taint : node.taints) words += "; taint " + taint;
  words += "; " + counted(node.pods.size(), "pod");
  if (node.key.empty()) return ui::tr_report(words);
  return ui::tr_report(words + "; " + cpu_text(node.requested.cpu_milli) + " of " +
                       cpu_text(node.allocatable.cpu_milli) + " CPU and " +
                       memory_text(node.requested.memory_bytes) + " of " +
                       memory_text(node.allocatable.memory_bytes) + " requested");
}

}  // namespace web
