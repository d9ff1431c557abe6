// web/stages/cluster.cpp: a Kubernetes cluster: pods on their nodes, Services before them, and what
// the API server believes beside what is so.
//
// This file reads the run and shares out the room; parts/cluster_*.cpp draw. Cards are those of the
// scenario's machines, so that they are there before their nodes register and after they are
// deleted. Not shown: Node objects without a machine.

#include <fmt/format.h>

#include <algorithm>

#include "sim/k8s/view/decisions.h"
#include "web/looks/object_menu.h"
#include "web/stages/parts/cluster_picture.h"

namespace web::stages::cluster_parts {

float Picture::write(ImVec2 at, std::string_view words, ImU32 color, float right,
                     ui::Face face) const {
  if (right <= at.x) return at.x;
  return ui::draw_text(ImFloor(at), ui::tr(words), sized({face, kAside.size}), color, right - at.x);
}

void Picture::touch(const std::string& id, const std::string& key, const std::string& words,
                    const ui::Rect& where) {
  places[key] = where;
  const Touch touched = scene.touch(id, words, where, scene.selection.object == key);
  if (touched.is_clicked) {
    // A door that tells of objects stays.
    const std::string& door = scene.app.desk.door;
    scene.select({.object = key}, door == "objects" || door == "scheduling" ? door : "why");
  }
  if (touched.wants_menu) scene.app.desk.open_menu(object_menu(scene.session, key), where);
}

namespace {

/// The filters that said no to machines that pods are meant for, each behind a line break.
std::string filters_of(const sim::k8s::scheduler::Explanation& decision, const Facts& facts) {
  std::string out;
  for (const auto& node : decision.nodes) {
    if (!node.examined || node.code == sim::k8s::scheduler::Code::kSuccess) continue;
    const std::string_view filter = plugin_name(node.refused_by);
    if (out.find(filter) != std::string::npos) continue;
    const auto machine = std::ranges::find(facts.machines, node.node, &Machine::name);
    if (machine != facts.machines.end() && !machine->is_control_plane)
      out.append("\n").append(filter);
  }
  return out;
}

/// Worth showing is the selected pod's, else a recent one in which a filter said no, else that of a
/// pod that still waits.
void read_decisions(const Scene& scene, Facts& facts) {
  constexpr size_t kWaitingShown = 6;
  constexpr int64_t kRecentNs = 6 * engine::kSecond.ns;
  const engine::World& world = scene.session.world();
  const view::ClusterView& cluster = scene.session.cluster();
  const sim::k8s::scheduler::Explanation* shown = nullptr;
  for (const PodView* pod : cluster.without_node()) {
    if (facts.refusals.size() == kWaitingShown) break;
    const auto* const decision = view::last_decision(world, pod->space + "/" + pod->name);
    const bool was_refused = decision != nullptr && decision->chosen.empty();
    facts.refusals[pod->key] = was_refused ? filters_of(*decision, facts) : "";
    if (was_refused && (shown == nullptr || shown->nominated.empty())) shown = decision;
  }
  const auto* const last = view::last_decision(world, {});
  if (last != nullptr && !last->chosen.empty() &&
      (shown == nullptr || last->at_ns - shown->at_ns > engine::kSecond.ns) &&
      (scene.session.now() - view::instant_of(*last)).ns < kRecentNs &&
      !filters_of(*last, facts).empty()) {
    shown = last;
  }
  if (cluster.pods().contains(scene.selection.object)) {
    shown = view::last_decision(world, scene.selection.object.substr(view::kPodKeys.size()));
  }
  if (shown == nullptr) return;
  const auto pod = cluster.pods().find(std::string(view::kPodKeys) + shown->pod);
  if (pod == cluster.pods().end() || pod->second.space == view::kSystemSpace) return;
  facts.decision = *shown;
  facts.decided_pod = pod->second.short_name();
}

Facts read_facts(const Scene& scene) {
  const Session& session = scene.session;
  const auto& kubernetes = session.scenario().kubernetes;
  if (!kubernetes) return {};
  const auto& members = kubernetes->members;
  const auto& nodes = session.cluster().nodes();
  const view::Healths unwell = view::unwell_machines(session.world(), members.front().name);
  Facts facts;
  for (const auto& member : members) {
    const auto health = unwell.find(member.name);
    const auto node = nodes.find(member.name);
    facts.machines.push_back({member.name, member.is_control_plane,
                              health == unwell.end() ? Health::kWell : health->second,
                              node == nodes.end() ? nullptr : &node->second});
  }
  facts.workloads = view::look_at_workloads(session.world());
  facts.elections = view::elections(session.world());
  read_decisions(scene, facts);
  return facts;
}

/// Of the only workload, or else of the whole cluster.
std::string summary_of(const Session& session, const Facts& facts) {
  const view::ClusterView& cluster = session.cluster();
  const view::Workloads& all = facts.workloads;
  if (all.owners.size() != 1) {
    return fmt::format("nodes: {} · pods: {} · ready: {}", grouped(cluster.nodes().size()),
                       grouped(cluster.pods().size()), grouped(cluster.count(PodLook::kReady)));
  }
  std::string words =
      fmt::format("{} wanted · {} available", grouped(static_cast<uint64_t>(all.owners[0].wanted)),
                  grouped(static_cast<uint64_t>(all.owners[0].available)));
  if (all.versions.size() < 2) return words;
  size_t old = 0;
  size_t fresh = 0;
  for (const auto& [key, pod] : cluster.pods()) {
    const auto version = all.versions.find(pod.version);
    if (version != all.versions.end()) ++(version->second.is_old ? old : fresh);
  }
  return words + fmt::format(" · {} old, {} new", grouped(old), grouped(fresh));
}

/// Failed requests that follow each other closely have one mark.
void mark_failures(const Session& session, std::vector<Mark>& marks) {
  constexpr engine::Duration kApart = 5 * engine::kSecond;
  const view::Traffic& traffic = session.chronicle().traffic();
  size_t count = 0;
  engine::Instant last;
  for (const size_t place : traffic.failures()) {
    const view::Traffic::Request& request = traffic.requests()[place];
    if (request.end_step > session.position()) break;
    if (count > 0 && request.end_at - last > kApart) {
      marks.back().words += grouped(std::exchange(count, 0));
    }
    if (count++ == 0) marks.push_back({request.end_step, "failed: ", true});
    last = request.end_at;
  }
  if (count > 0) marks.back().words += grouped(count);
}

std::vector<Mark> marks_of(const Session& session) {
  constexpr size_t kOfEachMost = 20;
  std::vector<Mark> marks;
  const auto mark = [&](Topic topic, const char* words, bool is_failure) {
    const auto notes = session.chronicle().notes(topic, session.position());
    for (const auto& note : notes.last(std::min(notes.size(), kOfEachMost))) {
      marks.push_back({note.step, words, is_failure});
    }
  };
  mark_failures(session, marks);
  mark(Topic::kNotReady, "NotReady", true);
  mark(Topic::kLeader, "new leader", false);
  mark(Topic::kRestart, "restarted", false);
  return marks;
}

/// Takes a strip off `area`, with a gap between the two.
ui::Rect take(ui::Rect& area, ImGuiDir side, float size) {
  const size_t axis = side == ImGuiDir_Left || side == ImGuiDir_Right ? 0 : 1;
  ui::Rect strip = area;
  if (side == ImGuiDir_Left || side == ImGuiDir_Up) {
    strip.Max[axis] = strip.Min[axis] + ImFloor(size);
    area.Min[axis] = strip.Max[axis] + kGap;
  } else {
    strip.Min[axis] = strip.Max[axis] - ImFloor(size);
    area.Max[axis] = strip.Min[axis] - kGap;
  }
  return strip;
}

void draw_all(Picture& picture) {
  constexpr float kWide = 980;
  constexpr float kHeightLeast = 190;
  constexpr float kHeightMost = 460;  // of a few cards, which would only be emptier
  const Session& session = picture.scene.session;
  const float scale = picture.scale;
  std::span<const Machine> machines = picture.facts.machines;
  ui::Rect area = picture.scene.room;
  area.Max.y = area.Min.y + std::max(area.GetHeight(), kHeightLeast);
  const bool is_wide = area.GetWidth() >= kWide;
  const bool is_upright = area.GetWidth() < 1.3F * area.GetHeight() && !is_wide;
  if (is_wide && machines.size() <= 6)
    area.Expand({0, -std::max(0.0F, area.GetHeight() - kHeightMost * scale) / 2});
  // The API server and the pods that wait have their place whether any wait or not.
  ui::Rect side = is_wide ? take(area, ImGuiDir_Left, 196 * scale) : take(area, ImGuiDir_Down, 50);
  std::optional<ui::Rect> curves;
  if (!session.chronicle().notes(Topic::kScale, session.position()).empty()) {
    curves = is_upright ? take(area, ImGuiDir_Down, 130)
                        : take(area, ImGuiDir_Right, std::max(240.0F, area.GetWidth() * 0.3F));
  }
  draw_services(picture, area);
  const bool has_server_aside = machines.size() > 1 && !competes(picture.facts, machines.front());
  if (has_server_aside) machines = machines.subspan(1);
  const std::optional<Cards> cards = cards_for(machines.size(), area.GetSize(), scale);
  if (cards && !is_wide) {
    const float beyond = cards->at(area.Min, machines.size() - 1).Max.y - area.Max.y;
    if (beyond > 2 * kGap && !curves) {  // what waits must not be out of sight
      side.TranslateY(area.Min.y - side.Min.y);
      area.TranslateY(side.GetHeight() + kGap);
    } else {
      side.TranslateY(is_upright ? beyond : std::max(beyond, 0.0F));
    }
    if (curves && is_upright) curves->TranslateY(beyond);
  }
  if (has_server_aside) {
    draw_server(picture, is_wide ? take(side, ImGuiDir_Up, kWordsHeight * scale + 2 * kGap)
                                 : take(side, ImGuiDir_Left, 166));
  }
  picture.tray = side.Min;
  draw_tray(picture, side);
  if (cards) draw_cards(picture, machines, *cards, area.Min);
  if (!cards) draw_crowd(picture, machines, area);
  if (curves) draw_autoscaler(picture, *curves);
  // A wire to the foot would cross the cards.
  if (!is_wide && has_server_aside) picture.places.erase(picture.facts.machines.front().key());
  draw_requests(picture, cards && !cards->has_words_beside && cards->columns == machines.size());
}

class ClusterStage final : public Stage {
 public:
  void draw(Scene& scene) override {
    const Session& session = scene.session;
    if (!session.has_cluster())
      return scene.headline("Cluster", "This run has no Kubernetes cluster.");
    if (moves_ != session.moves() || selected_ != scene.selection.object) {
      moves_ = session.moves();
      selected_ = scene.selection.object;
      facts_ = read_facts(scene);
      summary_ = summary_of(session, facts_);
      marks_ = marks_of(session);
    }
    constexpr ImVec2 kUsualRoom(1230, 340);
    const ImVec2 growth = scene.room.GetSize() / kUsualRoom;
    Picture picture{scene, facts_, seats_,
                    std::clamp(ImFloor(std::min(growth.x, growth.y) * 5) / 5, 1.0F, 1.6F)};
    const auto& owners = facts_.workloads.owners;
    const std::string title =
        owners.size() == 1 ? owners[0].kind + " " + owners[0].name : "Cluster";
    const ImVec2 corner = scene.room.Min;
    // A summary that grows must not push the cards down.
    const bool is_narrow = scene.room.GetWidth() < kNarrow;
    scene.headline(title, is_narrow ? "" : summary_);
    if (is_narrow) {
      scene.tell("aside", summary_);
      picture.write(corner + ImVec2(0, kHeadline.size + 3), summary_, colors.muted,
                    scene.room.Max.x);
      scene.room.Min.y += kGap;
    }
    if (owners.size() == 1)
      picture.touch("owner", owners[0].key, title,
                    {corner, corner + ui::text_size(title, kHeadline)});
    draw_all(picture);
  }
  [[nodiscard]] std::vector<Mark> marks() const override { return marks_; }

 private:
  uint64_t moves_ = UINT64_MAX;
  std::string selected_;
  Facts facts_;
  std::string summary_;
  std::vector<Mark> marks_;
  std::map<std::string, Seats> seats_;
};

}  // namespace
}  // namespace web::stages::cluster_parts

namespace web::stages {

std::unique_ptr<Stage> cluster() {
  return std::make_unique<cluster_parts::ClusterStage>();
}

}  // namespace web::stages
