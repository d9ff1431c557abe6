// web/panels/scheduling.cpp: why a pod is where it is: what the scheduler's plugins said of each
// node.
//
// Shows the selected pod, or the latest decision if no pod is selected. The nodes that passed all
// filters come first, the best one on top, with their scores; then the others, with who refused
// them.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/k8s/view/decisions.h"
#include "web/panels/panels.h"
#include "web/run/causes.h"

namespace web::panels::scheduling_panel {
namespace {

using sim::k8s::scheduler::Code;
using sim::k8s::scheduler::Explanation;
using sim::k8s::scheduler::kMaxNodeScore;
using sim::k8s::scheduler::kScorePlugins;
using sim::k8s::scheduler::kScores;
using sim::k8s::scheduler::NodeExplanation;
using sim::k8s::scheduler::PluginScore;

constexpr float kRow = 38;  // a refusal has two lines
constexpr size_t kMirrored = 30;

/// By kScores.
constexpr const char* kShortNames[kScorePlugins] = {
    "Taints", "Node affinity", "Free room", "Spreading", "Pod affinity", "Balance", "Images"};
constexpr const char* kAbout[kScorePlugins] = {
    "More for nodes without taints of the effect PreferNoSchedule that the pod does not tolerate.",
    "More for nodes that the pod prefers by their labels.",
    "More for nodes with more room left for requests.",
    "More for nodes and zones that have fewer pods of the same kind.",
    "More for nodes near pods that the pod wants to be near to.",
    "More for nodes whose CPU and memory would be used evenly.",
    "More for nodes that have the pod's images already.",
};

/// What is shown; read anew when the world or the question is another one.
struct Reading {
  uint64_t hash = 0;
  std::string pod;
  std::vector<Explanation> decisions;
  std::vector<size_t> order;  // of the last one's nodes
};

std::string selected_pod(App& app) {
  constexpr std::string_view kPods = "/registry/pods/";
  const std::string& key = app.selection.object;
  return key.starts_with(kPods) ? key.substr(kPods.size()) : std::string();
}

const Reading& read(App& app) {
  static Reading reading;
  const uint64_t hash = app.session().hash();
  std::string pod = selected_pod(app);
  if (reading.hash == hash && reading.pod == pod) return reading;
  reading = {hash, pod, sim::k8s::view::decisions_about(app.session().world(), pod), {}};
  if (reading.decisions.empty())
    reading.decisions = sim::k8s::view::decisions_about(app.session().world(), {});
  if (reading.decisions.empty()) return reading;
  const Explanation& last = reading.decisions.back();
  for (size_t i = 0; i < last.nodes.size(); ++i) reading.order.push_back(i);
  const auto rank = [&](size_t place) {
    const NodeExplanation& node = last.nodes[place];
    const int group = node.node == last.chosen      ? 0
                      : node.code == Code::kSuccess ? 1
                      : node.examined               ? 2
                                                    : 3;
    return std::pair(group, -node.total);
  };
  std::stable_sort(reading.order.begin(), reading.order.end(),
                   [&](size_t a, size_t b) { return rank(a) < rank(b); });
  return reading;
}

std::string refusal_words(const NodeExplanation& node) {
  if (!node.examined) return "not looked at: enough other nodes had been found";
  std::string words(plugin_name(node.refused_by));
  // "node(s) had untolerated taint": here it is one.
  constexpr std::string_view kNodes = "node(s) ";
  std::string reasons = joined(node.reasons);
  if (reasons.starts_with(kNodes)) reasons.replace(0, kNodes.size(), "it ");
  return words + ": " + reasons;
}

std::string summary(const Explanation& decision, size_t tries) {
  const engine::Instant at = sim::k8s::view::instant_of(decision);
  const auto passed =
      std::count_if(decision.nodes.begin(), decision.nodes.end(),
                    [](const NodeExplanation& n) { return n.code == Code::kSuccess; });
  std::string words;
  const auto say = [&](const std::string& sentence) {
    words += (words.empty() ? "" : " ") + ui::tr(sentence);
  };
  if (!decision.chosen.empty()) {
    say(fmt::format("Went to {} at {}.", decision.chosen, length_text(at - engine::Instant{})));
    say(fmt::format("{} of {} nodes passed the filters.", passed, decision.nodes.size()));
    if (passed == 1) say("There was nothing to score.");
    if (decision.ties > 1) {
      say(fmt::format("{} had the highest score: a draw decided.", decision.ties));
    }
  } else {
    say(fmt::format("Fits nowhere at {}.", length_text(at - engine::Instant{})));
    if (!decision.nominated.empty()) {
      say(fmt::format("It makes room on {} and pushes away {}.", decision.nominated,
                      decision.victims.empty() ? "nobody" : joined(decision.victims)));
    }
  }
  if (tries > 1) say(fmt::format("This was try {}.", tries));
  return words;
}

std::string score_words(int plugin, const PluginScore& score) {
  const auto& which = kScores[static_cast<size_t>(plugin)];
  if (score.skipped)
    return fmt::format("{} had nothing to say of this pod.", plugin_name(which.plugin));
  return fmt::format("{}\nraw {}, normalized {} of {}, weight {}: {}", plugin_name(which.plugin),
                     score.raw, score.normalized, kMaxNodeScore, which.weight, score.weighted);
}

void draw_score(int plugin, const PluginScore& score) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const float width = std::max(ImGui::GetContentRegionAvail().x, 1.0F);
  ImGui::Dummy({width, kRow - 8});
  if (ImGui::IsItemHovered()) ui::tooltip(score_words(plugin, score));
  if (score.skipped) {
    canvas().AddText({at.x + 2, at.y + 1}, colors.faint, "\xE2\x80\x93");
    return;
  }
  const auto most = static_cast<float>(kMaxNodeScore * kScores[static_cast<size_t>(plugin)].weight);
  const float share = std::clamp(static_cast<float>(score.weighted) / most, 0.0F, 1.0F);
  const ImVec2 low(at.x, at.y + 20);
  canvas().AddRectFilled({low.x, low.y - 3}, {low.x + width, low.y}, ui::faded(colors.ready, 0.14F),
                         1.5F);
  canvas().AddRectFilled({low.x, low.y - 3}, {low.x + width * share, low.y}, colors.ready, 1.5F);
  canvas().AddText({at.x + 1, at.y - 1}, colors.text, std::to_string(score.weighted).c_str());
}

void node_cell(App& app, const NodeExplanation& node, bool is_chosen) {
  const float width = ImGui::GetContentRegionAvail().x;
  const ui::Spot cell = ui::spot(node.node, {width, kRow - 8});
  app.later_if(cell.is_clicked,
               [key = "/registry/nodes/" + node.node](App& a) { a.select({.object = key}); });
  const bool passed = node.code == Code::kSuccess;
  const ImVec2 sign = cell.at + ImVec2(6, 8);
  if (is_chosen) ui::draw_icon(ui::Icon::kCheck, sign, 12, colors.accent);
  if (!passed)
    ui::draw_icon(ui::Icon::kClose, sign, 9, node.examined ? colors.failed : colors.faint);
  ui::draw_text(cell.at + ImVec2(18, 0), node.node,
                {is_chosen ? ui::Face::kStrong : ui::Face::kBody, ui::kTextSize - 1},
                is_chosen ? colors.accent
                : passed  ? colors.text
                          : colors.muted,
                width - 20);
}

void draw_head(const std::vector<int>& plugins) {
  ImGui::TableNextRow(ImGuiTableRowFlags_Headers, 22);
  const ui::Letters letters({ui::Face::kBody, ui::kSmallSize - 0.5F}, colors.faint);
  ImGui::TableNextColumn();
  ImGui::TextUnformatted(ui::tr("Node").c_str());
  ImGui::TableNextColumn();
  ImGui::TextUnformatted(ui::tr("Score").c_str());
  for (const int plugin : plugins) {
    ImGui::TableNextColumn();
    ImGui::TextUnformatted(
        ui::fitted(ui::tr(kShortNames[plugin]), ImGui::GetContentRegionAvail().x + 4).c_str());
    if (!ImGui::IsItemHovered()) continue;
    const auto& which = kScores[static_cast<size_t>(plugin)];
    ui::tooltip(fmt::format("{}, weight {}\n{}", plugin_name(which.plugin), which.weight,
                            ui::tr(kAbout[plugin])));
  }
}

void draw_row(App& app, const Explanation& decision, const NodeExplanation& node,
              const std::vector<int>& plugins) {
  const bool is_chosen = !decision.chosen.empty() && node.node == decision.chosen;
  ImGui::TableNextRow(ImGuiTableRowFlags_None, kRow);
  if (is_chosen) {
    ImGui::TableSetBgColor(ImGuiTableBgTarget_RowBg0, ui::faded(colors.accent, 0.10F));
  }
  ImGui::TableNextColumn();
  node_cell(app, node, is_chosen);
  ImGui::TableNextColumn();
  if (node.code != Code::kSuccess) {
    // Across all scores: there are none.
    const std::string words = refusal_words(node);
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const float right = ImGui::GetCurrentTable()->OuterRect.Max.x - 8;
    const ImVec2 top = canvas().GetClipRectMin();
    const ImVec2 bottom = canvas().GetClipRectMax();
    canvas().PushClipRect({at.x, std::max(at.y, top.y)}, {right, std::min(at.y + kRow, bottom.y)},
                          false);
    std::string_view reasons = words;
    ui::draw_text(at, ui::cut_off(reasons, ':'), ui::kStrong, colors.text, right - at.x);
    ui::draw_text(at + ImVec2(0, 15), reasons.substr(1), ui::kPlain, colors.muted, right - at.x);
    canvas().PopClipRect();
    if (ImGui::IsMouseHoveringRect(at, {right, at.y + kRow - 6}, false) &&
        ImGui::IsWindowHovered()) {
      ui::tooltip(words);
    }
    return;
  }
  const bool was_scored = node.total > 0 || !node.best;
  ui::write(was_scored ? std::to_string(node.total) : ui::tr("only one"),
            {ui::Face::kStrong, ui::kTextSize - 1}, node.best ? colors.accent : colors.text);
  const ui::Letters letters(ui::kSmall, colors.text);
  for (const int plugin : plugins) {
    ImGui::TableNextColumn();
    draw_score(plugin, node.scores[static_cast<size_t>(plugin)]);
  }
}

/// Those that tell the nodes apart, where there is no room for all.
std::vector<int> plugins_shown(const Explanation& decision, float width) {
  constexpr float kForAll = 640;
  std::vector<int> out;
  for (int plugin = 0; plugin < kScorePlugins; ++plugin) {
    std::optional<int64_t> last;
    bool differs = false;
    for (const NodeExplanation& node : decision.nodes) {
      if (node.code != Code::kSuccess) continue;
      const int64_t score = node.scores[static_cast<size_t>(plugin)].weighted;
      differs = differs || last.value_or(score) != score;
      last = score;
    }
    if (differs || width >= kForAll) out.push_back(plugin);
  }
  return out;
}

void draw_matrix(App& app, const Reading& reading) {
  const Explanation& decision = reading.decisions.back();
  const std::vector<int> plugins = plugins_shown(decision, ImGui::GetContentRegionAvail().x);
  constexpr ImGuiTableFlags kFlags = ImGuiTableFlags_ScrollY | ImGuiTableFlags_NoSavedSettings |
                                     ImGuiTableFlags_BordersInnerH |
                                     ImGuiTableFlags_SizingStretchProp;
  ImGui::PushStyleVar(ImGuiStyleVar_CellPadding, ImVec2(5, 4));
  const std::string id = "matrix" + std::to_string(plugins.size());
  if (ImGui::BeginTable(id.c_str(), static_cast<int>(plugins.size()) + 2, kFlags)) {
    ImGui::TableSetupScrollFreeze(0, 1);
    ImGui::TableSetupColumn("Node", ImGuiTableColumnFlags_WidthFixed, 92);
    ImGui::TableSetupColumn("Score", ImGuiTableColumnFlags_WidthStretch, 1);
    for (const int plugin : plugins) {
      ImGui::TableSetupColumn(kShortNames[plugin], ImGuiTableColumnFlags_WidthStretch, 1);
    }
    draw_head(plugins);
    ImGuiListClipper clipper;
    clipper.Begin(static_cast<int>(reading.order.size()), kRow);
    while (clipper.Step()) {
      for (int i = clipper.DisplayStart; i < clipper.DisplayEnd; ++i) {
        draw_row(app, decision, decision.nodes[reading.order[static_cast<size_t>(i)]], plugins);
      }
    }
    ImGui::EndTable();
  }
  ImGui::PopStyleVar();
}

void mirror_matrix(const Reading& reading) {
  const Explanation& decision = reading.decisions.back();
  const ui::Region table("scheduling.matrix", "Nodes", ui::Role::kTable);
  for (size_t i = 0; i < std::min(kMirrored, reading.order.size()); ++i) {
    const NodeExplanation& node = decision.nodes[reading.order[i]];
    const std::string id = "scheduling." + node.node;
    const ui::Region row(id, "", ui::Role::kRow);
    const bool is_chosen = !decision.chosen.empty() && node.node == decision.chosen;
    ui::tell(id + ".name", node.node, ui::Role::kCell);
    const std::string words =
        node.code != Code::kSuccess
            ? refusal_words(node)
            : (is_chosen ? "chosen, score " : "score ") + std::to_string(node.total);
    ui::tell(id + ".words", words, ui::Role::kCell);
  }
}

}  // namespace
}  // namespace web::panels::scheduling_panel

void web::panels::scheduling(App& app) {
  using namespace scheduling_panel;
  const Reading& reading = read(app);
  if (reading.decisions.empty()) {
    ui::note("scheduling.none",
             "No decision of the scheduler is known. It filters the nodes, scores those that are "
             "left, and takes the best.");
    if (app.session().cluster().nodes().empty())
      return offer_running_cluster(app, "scheduling.run");
    return app.later_if(
        ui::button("scheduling.make", {.label = "Make a pod for it", .primary = true}), [](App& a) {
          a.console.ask_kubectl("run trial --image=orrery/pause:1");
          const engine::Instant until = a.session().now() + engine::kSecond;
          a.player.hurry([until](const Session& session) { return session.now() > until; });
        });
  }
  const Explanation& decision = reading.decisions.back();
  if (!reading.pod.empty() && reading.pod != decision.pod) {
    ui::note("scheduling.other", "Nothing is known of how " + reading.pod +
                                     " was scheduled. This is the latest decision.");
  }
  ui::title("scheduling.pod", decision.pod, 17);
  ui::note("scheduling.summary", summary(decision, reading.decisions.size()));
  mirror_matrix(reading);
  if (ui::visible()) draw_matrix(app, reading);
}
