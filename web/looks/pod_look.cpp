#include "web/looks/pod_look.h"

#include <fmt/format.h>

#include "web/run/words.h"

namespace web {

using sim::k8s::view::NodeView;
using sim::k8s::view::PodLook;
using sim::k8s::view::PodView;

ImU32 pod_color(PodLook look) {
  const ImU32 by_look[] = {colors.running,  colors.ready,  colors.waiting,
                           colors.sleeping, colors.failed, colors.done};
  return by_look[static_cast<size_t>(look)];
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
