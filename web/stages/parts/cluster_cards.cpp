// web/stages/parts/cluster_cards.cpp: the card of a machine: its pods, and under them what it is
// beside what the API server believes it to be.

#include <fmt/format.h>

#include <algorithm>

#include "web/looks/object_menu.h"
#include "web/run/causes.h"
#include "web/stages/parts/cluster_picture.h"

namespace web::stages::cluster_parts {
namespace {

constexpr float kCardRounding = 12;

struct Said {
  std::string words;
  ImU32 color = 0;
};

Said truth_of(const Session& session, const Machine& machine) {
  if (machine.health == Health::kWell) return {"up and running", colors.text};
  constexpr const char* kSince[] = {"", "cut off for ", "paused for ",
                                    "no power for "};  // by Health
  const auto* const note =
      session.chronicle().last(Topic::kHealth, machine.name, session.position());
  return {kSince[static_cast<size_t>(machine.health)] +
              length_text(note == nullptr ? engine::Duration{} : session.now() - note->at),
          machine.health == Health::kOff ? colors.failed : colors.waiting};
}

Said belief_of(const Machine& machine) {
  const view::NodeView* const node = machine.node;
  if (node == nullptr || node->key.empty()) return {"not registered", colors.muted};
  if (!node->is_ready) return {"NotReady", colors.failed};
  if (node->is_cordoned) return {"Ready, cordoned", colors.waiting};
  if (!node->pressures.empty()) return {node->pressures.front(), colors.waiting};
  return {"Ready", colors.running};
}

std::string lease_words(const Session& session, const Machine& machine) {
  const auto age = view::lease_age(session.world(), machine.name);
  return age ? "lease " + length_text(*age) + " old" : "";
}

/// What the scheduler said of this machine.
Said verdict_of(const Facts& facts, const Machine& machine) {
  if (!facts.decision || machine.is_control_plane) return {};
  const std::string& pod = facts.decided_pod;
  if (facts.decision->nominated == machine.name)
    return {"Others must go to make room for " + pod, colors.waiting};
  for (const auto& node : facts.decision->nodes) {
    if (node.node != machine.name || !node.examined) continue;
    if (node.code != sim::k8s::scheduler::Code::kSuccess) {
      return {fmt::format("{} says no to {}", plugin_name(node.refused_by), pod), colors.waiting};
    }
    if (node.total == 0) return {"Chosen for " + pod, colors.running};
    if (node.node != facts.decision->chosen) {
      return {fmt::format("Would have fit {}: score {}", pod, node.total), colors.muted};
    }
    return {fmt::format("Chosen for {}: score {}", pod, node.total), colors.running};
  }
  return {};
}

/// The one thing that most needs saying about its pods.
Said remark_on(const Picture& picture, const Machine& machine) {
  const Session& session = picture.scene.session;
  Said found;
  for (const PodView* pod : machine.pods()) {
    if (pod->space == view::kSystemSpace) continue;
    const std::string name = pod->short_name();
    if (pod->look == PodLook::kFailing) return {name + ": " + pod->status, colors.failed};
    if (machine.health == Health::kWell) continue;
    if (pod->look == PodLook::kEnding) {
      found = {name + " stays Terminating: its kubelet is silent", colors.muted};
    } else if (const auto left = view::tolerance_left(session.world(), *pod)) {
      found = {name + " is tolerated for " + length_text(*left) + " more", colors.waiting};
    } else if (pod->look == PodLook::kReady && machine.health == Health::kOff) {
      found = {name + " is gone, but believed Running", colors.muted};
    } else if (pod->look == PodLook::kStarting && machine.health == Health::kCutOff &&
               view::really_runs(session.world(), *pod)) {
      found = {name + " runs on, but is believed not ready", colors.muted};
    }
  }
  if (found.words.empty()) found = verdict_of(picture.facts, machine);
  if (found.words.empty() && machine.node != nullptr && !machine.is_control_plane &&
      !machine.node->taints.empty()) {
    found = {"Taint " + machine.node->taints.front(), colors.muted};
  }
  return found;
}

void draw_frame(Picture& picture, const Machine& machine, const ui::Rect& box) {
  const Session& session = picture.scene.session;
  canvas().AddRectFilled(box.Min, box.Max, colors.ground, kCardRounding);
  ImU32 edge =
      session.looks_at<sim::scenario::LookAtNode>(machine.name) ? colors.muted : colors.line;
  if (machine.node != nullptr && machine.node->is_cordoned) edge = colors.waiting;
  if (machine.health == Health::kWell) {
    canvas().AddRect(box.Min, box.Max, edge, kCardRounding, 2.0F);
  } else {
    ui::draw_dashed(box, truth_of(session, machine).color, kCardRounding, 2);
  }
  picture.touch("node." + machine.name, machine.key(), machine_words(session, machine), box);
}

/// Its name, the button that shows that it can be broken, and the pods that have no seat.
void draw_name(Picture& picture, const Machine& machine, ImVec2 at, float right, bool has_seats) {
  const float side = 24 * picture.scale;
  if (picture.scene.is_live) {
    const ui::Rect button({right - side + 4, at.y - 3}, {right + 4, at.y - 3 + side});
    const Touch touched = picture.scene.touch(
        "break." + machine.name, "Break or mend " + machine.name, button, false, false);
    canvas().AddRectFilled(button.Min, button.Max,
                           touched.is_hovered ? colors.pressed : colors.raised, 7);
    ui::draw_icon(ui::Icon::kBolt, button.GetCenter(), side * 0.6F, colors.accent);
    if (touched.is_clicked) {
      picture.scene.app.desk.open_menu(object_menu(picture.scene.session, machine.key()),
                                       picture.places[machine.key()]);
    }
    right -= side + 2;
  }
  at.x = ui::draw_text(at, machine.name, picture.sized(kName), colors.text, right - at.x) + 8;
  const float mark = 14 * picture.scale;
  for (const PodView* pod : machine.pods()) {
    if ((has_seats && pod->space != view::kSystemSpace) || right - mark < at.x) continue;
    draw_pod(picture, *pod, {{right - mark, at.y + 2}, {right, at.y + 2 + mark}});
    right -= mark + 4;
  }
  at.y += 2 * picture.scale;
  const auto aside = [&](const std::string& words) {
    if (words.empty() || at.x + ui::text_size(ui::tr(words), picture.sized(kAside)).x > right)
      return;
    at.x = picture.write(at, words, colors.muted, right + 1) + 10;
  };
  if (machine.is_control_plane) {
    aside(machine.name == picture.facts.machines.front().name ? "API server" : "control plane");
  } else if (machine.node != nullptr) {
    aside(machine.node->zone);
    aside("cpu " + cpu_text(machine.node->requested.cpu_milli) + " of " +
          cpu_text(machine.node->allocatable.cpu_milli));
  }
}

/// False: there was no room for the age of its lease.
bool draw_states(const Picture& picture, const Machine& machine, ImVec2 at, float right) {
  const Session& session = picture.scene.session;
  const ui::Style style = picture.sized(kAside);
  const bool is_table = right - at.x > 165 * picture.scale;
  const float column = at.x + ui::text_size(ui::tr("believed"), style).x + 9;
  const auto row = [&](const char* label, const Said& said) {
    const float end = picture.write(at, label, colors.muted, right);
    return picture.write({is_table ? column : end + 5, at.y}, said.words, said.color, right + 6,
                         ui::Face::kStrong);
  };
  at.y += 25 * picture.scale;
  row("is", truth_of(session, machine));
  at.y += 20 * picture.scale;
  at.x = row("believed", belief_of(machine)) + 8;
  const std::string lease = lease_words(session, machine);
  if (at.x + ui::text_size(ui::tr(lease), style).x > right + 4) return false;
  picture.write(at, lease, machine.health == Health::kWell ? colors.muted : colors.text, right + 6);
  return true;
}

/// At the foot of `area`, in as many lines as that has room for.
void draw_remark(const Picture& picture, const Said& remark, const ui::Rect& area) {
  if (remark.words.empty()) return;
  const ui::Letters letters(picture.sized(kAside), remark.color);
  const float width = area.GetWidth();
  const auto lines =
      static_cast<size_t>(std::max(0.0F, area.GetHeight() + 3) / ui::paragraph_height(width, "x"));
  if (lines == 0) return;
  const std::string words = ui::fitted_lines(ui::tr(remark.words), width, lines);
  ui::draw_paragraph({area.Min.x, area.Max.y - ui::paragraph_height(width, words)}, width, words,
                     remark.color);
}

void draw_card(Picture& picture, const Machine& machine, const ui::Rect& box, bool has_words_beside,
               size_t seats_most) {
  draw_frame(picture, machine, box);
  ui::Rect pods = box;
  pods.Expand(-kGap);
  ui::Rect words = pods;
  ui::Rect below = pods;  // for the remark
  const float line = 21 * picture.scale;
  const float height = kWordsHeight * picture.scale;
  if (has_words_beside) {
    words.Max.x = words.Min.x + kWordsWidth;
    pods.Min.x = words.Max.x + kGap;
    below.Max.y += kGap / 2;
    below.Min.y = pods.Max.y = std::max(words.Min.y + height, below.Max.y - line);
  } else {
    words.Min.y = words.Max.y - height;
    below.Max.y = words.Min.y - 7;
    const float lines = std::clamp(ImFloor(below.GetHeight() / line - 3.5F), 0.0F,
                                   below.GetWidth() < 15 * line ? 2.0F : 1.0F);
    below.Min.y = pods.Max.y = below.Max.y - lines * line;
  }
  const bool has_seats = !competes(picture.facts, machine);
  draw_name(picture, machine, words.Min, words.Max.x, has_seats);
  Said remark = remark_on(picture, machine);
  if (!remark.words.empty()) picture.scene.tell("remark." + machine.name, remark.words);
  // Where there is no room for both, that all is well goes without saying.
  const bool yields = !remark.words.empty() && below.GetHeight() < line - 3 &&
                      machine.health == Health::kWell && belief_of(machine).color == colors.running;
  if (yields) below = {words.Min + ImVec2(0, line), {words.Max.x, words.Min.y + height + 3}};
  const bool has_lease = yields || draw_states(picture, machine, words.Min, words.Max.x);
  if (!has_lease && machine.health != Health::kWell && machine.node != nullptr &&
      machine.node->is_ready) {
    remark = {lease_words(picture.scene.session, machine), colors.text};
  }
  draw_remark(picture, remark, below);
  if (!has_seats) return draw_leases(picture, machine, pods);
  const ui::Rect rest = draw_seats(picture, picture.seats[machine.name], pods, seats_most);
  for (const PodView* pod : machine.pods()) {
    if (pod->restarts > 0 && pod->space != view::kSystemSpace)
      return draw_restarts(picture, *pod, rest);
  }
}

}  // namespace

std::string machine_words(const Session& session, const Machine& machine) {
  std::string words = fmt::format("{} is: {}; believed: {}", machine.name,
                                  truth_of(session, machine).words, belief_of(machine).words);
  if (const std::string lease = lease_words(session, machine); !lease.empty())
    words += "\n" + lease;
  return machine.node == nullptr ? words : words + "\n" + node_words(*machine.node);
}

void draw_cards(Picture& picture, std::span<const Machine> machines, const Cards& cards,
                ImVec2 corner) {
  size_t seats_most = 1;
  for (const Machine& machine : machines) {
    std::vector<const PodView*> pods;
    for (const PodView* pod : machine.pods()) {
      if (pod->space != view::kSystemSpace) pods.push_back(pod);
    }
    Seats& seats = picture.seats[machine.name];
    seats.follow(pods, picture.scene.session.now(), ImGui::GetTime());
    seats_most = std::max(seats_most, seats.all().size());
  }
  for (size_t i = 0; i < machines.size(); ++i) {
    draw_card(picture, machines[i], cards.at(corner, i), cards.has_words_beside, seats_most);
  }
}

void draw_server(Picture& picture, const ui::Rect& box) {
  const Machine& machine = picture.facts.machines.front();
  const bool is_flat = box.GetHeight() < kWordsHeight * picture.scale;
  const ImVec2 at = box.Min + ImVec2(kGap, is_flat ? 8 : kGap);
  const float right = box.Max.x - kGap;
  draw_frame(picture, machine, box);
  draw_name(picture, machine, at, right, false);
  if (is_flat) {
    const Said truth = truth_of(picture.scene.session, machine);
    picture.write(at + ImVec2(0, 20), truth.words, truth.color, right);
  } else {
    draw_states(picture, machine, at, right);
  }
}

}  // namespace web::stages::cluster_parts
