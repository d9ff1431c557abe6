// web/stages/parts/cluster_picture.h: one frame of the stage `cluster`, as its parts share it.

#pragma once

#include <map>
#include <optional>
#include <span>

#include "sim/k8s/scheduler/explanation.h"
#include "sim/k8s/view/workloads.h"
#include "web/looks/pod_look.h"
#include "web/stages/parts/cluster_layout.h"
#include "web/stages/stage.h"

namespace web::stages::cluster_parts {

namespace view = sim::k8s::view;
using view::Health;
using view::PodLook;
using view::PodView;
using Topic = view::Chronicle::Topic;

/// A machine of the cluster: what is so, and what is believed.
struct Machine {
  std::string name;
  bool is_control_plane = false;
  Health health = Health::kWell;
  const view::NodeView* node = nullptr;  // null: the API server knows of none

  [[nodiscard]] std::string key() const { return std::string(view::kNodeKeys) + name; }
  [[nodiscard]] std::span<const PodView* const> pods() const {
    return node == nullptr ? std::span<const PodView* const>() : node->pods;
  }
};

/// What is read of the world after each move.
struct Facts {
  std::vector<Machine> machines;  // the one with the API server first
  view::Workloads workloads;
  std::vector<view::Election> elections;
  /// The scheduler's decision that is worth showing, and the short name of its pod.
  std::optional<sim::k8s::scheduler::Explanation> decision;
  std::string decided_pod;
  /// The filters that said no, of the first pods without a node.
  std::map<std::string, std::string> refusals;
};

struct Picture {
  Scene& scene;
  const Facts& facts;
  std::map<std::string, Seats>& seats;  // by node
  float scale = 1;                      // of letters, where there is room
  ImVec2 tray = {};                     // where pods come from
  /// Where objects were drawn, by their keys.
  std::map<std::string, ui::Rect> places = {};

  [[nodiscard]] ui::Style sized(ui::Style style) const {
    return {style.face, ImFloor(style.size * scale)};
  }
  /// Translated, in the small letters, and cut at `right`. Returns where they end.
  float write(ImVec2 at, std::string_view words, ImU32 color, float right,
              ui::Face face = ui::Face::kBody) const;
  /// A click on the object asks why; it has a menu.
  void touch(const std::string& id, const std::string& key, const std::string& words,
             const ui::Rect& where);
};

// cluster_pods.cpp
void draw_pod(Picture& picture, const PodView& pod, const ui::Rect& box, bool is_removed = false);
/// On their seats, as large as if there were `count`. Returns what is left of `area` beside them.
ui::Rect draw_seats(Picture& picture, const Seats& seats, ui::Rect area, size_t count);
/// Those without a node.
void draw_tray(Picture& picture, const ui::Rect& area);

// cluster_cards.cpp
/// What is so and what is believed, for the mirror and the pointer.
std::string machine_words(const Session& session, const Machine& machine);
void draw_cards(Picture& picture, std::span<const Machine> machines, const Cards& cards,
                ImVec2 corner);
/// A small card for the machine with the API server.
void draw_server(Picture& picture, const ui::Rect& box);

// cluster_crowd.cpp
/// Machines that are too many for cards.
void draw_crowd(Picture& picture, std::span<const Machine> machines, ui::Rect area);

// cluster_services.cpp
/// Services and budgets, whose height it takes off the top of `area`.
void draw_services(Picture& picture, ui::Rect& area);
/// Between what has been drawn.
void draw_requests(const Picture& picture, bool has_wires);

// cluster_clocks.cpp
/// Whether the machine is among several that want to lead.
bool competes(const Facts& facts, const Machine& machine);
void draw_leases(Picture& picture, const Machine& machine, const ui::Rect& area);
void draw_restarts(const Picture& picture, const PodView& pod, const ui::Rect& area);
/// REQUIRES: the chronicle has a note of an autoscaler.
void draw_autoscaler(Picture& picture, const ui::Rect& area);

}  // namespace web::stages::cluster_parts
