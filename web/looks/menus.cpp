#include "web/looks/menus.h"

#include "web/looks/packet_look.h"
#include "web/run/words.h"

namespace web {
namespace {

/// Whether a machine sent or got a packet, used its disk, or had its power or pace changed.
bool concerns(const engine::Event& event, uint32_t machine) {
  using engine::EventKind;
  switch (event.kind) {
    case EventKind::kPacketArrive:
      return event.aux == machine;
    case EventKind::kPacketSend:
    case EventKind::kNodeCrash:
    case EventKind::kNodeStart:
    case EventKind::kNodePause:
    case EventKind::kDisk:
    case EventKind::kThrottle:
      return event.subject == machine;
    default:
      return false;
  }
}

void next_event_button(Menu& menu, uint32_t machine) {
  const auto is_there = [machine](const Session& s) {
    return s.has_just([&](const auto& placed) { return concerns(placed.event, machine); });
  };
  menu.add("next", "Play to its next event", [is_there](App& a) {
    a.player.find(is_there, "Nothing more happens to it in this run.");
  });
}

void traffic_line(Menu& menu, const sim::net::NetView& view, const sim::net::MachineView& from,
                  const sim::net::MachineView& to) {
  const sim::net::DirectionView* const direction = view.direction(from, to);
  std::string words = from.name + kArrow + to.name + ": " + link_words(direction);
  if (direction != nullptr) {
    words += kDot + counted(direction->packets, "packet") + ", " + grouped(direction->dropped) +
             " dropped";
  }
  menu.lines.push_back(words);
}

void mend_buttons(Menu& menu, const sim::net::Network::Cut* there,
                  const sim::net::Network::Cut* back) {
  // A cut is mended by the names that made it.
  const bool is_one =
      there != nullptr && back != nullptr && there->from == back->to && there->to == back->from;
  if (is_one) menu.add("mend", "Mend", "heal " + there->from + " " + there->to);
  if (there != nullptr) {
    menu.add("mend-there", "Mend " + there->from + kArrow + there->to,
             "heal-from " + there->from + " " + there->to);
  }
  if (back != nullptr) {
    menu.add("mend-back", "Mend " + back->from + kArrow + back->to,
             "heal-from " + back->from + " " + back->to);
  }
}

/// What makes a link worse without cutting it, and what it was before.
void spoil_buttons(Menu& menu, const Session& session, const sim::net::MachineView& a,
                   const sim::net::MachineView& b) {
  constexpr engine::Duration kSlow = 200 * engine::kMillisecond;
  const std::string ends = a.name + " " + b.name + " ";
  const sim::net::DirectionView* const now = session.network().direction(a, b);
  const bool is_slow = now != nullptr && now->options.latency >= kSlow;
  const bool is_lossy = now != nullptr && now->options.loss_ppm > 0;
  if (!is_slow) menu.add("slow", "Slow: 200ms each way", "slow-link " + ends + "200ms");
  if (is_slow) menu.add("quick", "Quick: 1ms each way", "slow-link " + ends + "1ms");
  if (!is_lossy) menu.add("lossy", "Lose one packet in five", "lossy-link " + ends + "20");
  if (is_lossy) menu.add("sound", "Lose none", "lossy-link " + ends + "0");
}

}  // namespace

Menu link_menu(const Session& session, uint32_t from, uint32_t to) {
  const sim::net::NetView& view = session.network();
  const sim::net::MachineView& a = *view.machine(from);
  const sim::net::MachineView& b = *view.machine(to);
  Menu menu{a.name + " \xE2\x80\x93 " + b.name};
  traffic_line(menu, view, a, b);
  traffic_line(menu, view, b, a);
  const sim::net::Network::Cut* const there = view.cut(a, b);
  const sim::net::Network::Cut* const back = view.cut(b, a);
  mend_buttons(menu, there, back);
  const std::string both = a.name + " " + b.name;
  if (there == nullptr && back == nullptr) {
    menu.add("cut", "Cut both ways", "partition " + both);
  }
  if (there == nullptr) {
    menu.add("cut-there", "Cut " + a.name + kArrow + b.name, "partition-from " + both);
  }
  if (back == nullptr) {
    menu.add("cut-back", "Cut " + b.name + kArrow + a.name,
             "partition-from " + b.name + " " + a.name);
  }
  spoil_buttons(menu, session, a, b);
  return menu;
}

Menu machine_menu(const Session& session, uint32_t id) {
  const sim::net::NetView& view = session.network();
  const sim::net::MachineView& machine = *view.machine(id);
  Menu menu{machine.name};
  std::string words = sim::net::ip_text(machine.ip);
  if (!machine.zone.empty()) words += std::string(kDot) + "zone " + machine.zone;
  menu.lines.push_back(words);
  if (machine.is_up) {
    menu.lines.push_back("runs " +
                         (machine.processes.empty() ? "nothing" : joined(machine.processes)));
    words = std::to_string(machine.busy_cores) + " of " +
            counted(static_cast<uint64_t>(machine.cores), "core") + " busy";
    if (machine.cpu_queue > 0) words += ", " + std::to_string(machine.cpu_queue) + " waiting";
    words += kDot + ("disk " + grouped(machine.disk_used_bytes)) + " bytes";
    if (machine.disk_unsynced_writes > 0) {
      words += ", " + grouped(machine.disk_unsynced_writes) + " writes not synced";
    }
    menu.lines.push_back(words);
  }
  if (machine.is_up) {
    menu.add("crash", "Crash", "crash " + machine.name);
    const bool is_cut = std::all_of(
        view.machines.begin(), view.machines.end(),
        [&](const auto& other) { return other.id == id || view.cut(machine, other) != nullptr; });
    if (!is_cut) {
      menu.add("isolate", "Cut off from the rest", "isolate " + machine.name);
    } else if (view.machines.size() > 1) {
      menu.add("join", "Join with the rest", "join " + machine.name);
    }
    if (machine.is_paused) {
      menu.add("resume", "Resume", "resume " + machine.name);
    } else {
      menu.add("pause", "Pause", "pause " + machine.name);
    }
    menu.add("slow-disk", "Disk ten times slower", "slow-disk " + machine.name + " 10");
    menu.add("fill-disk", "Disk full", "fill-disk " + machine.name);
    menu.add("clock", "Clock 5s ahead", "step-clock " + machine.name + " 5s");
  } else {
    menu.add("restart", "Restart", "restart " + machine.name);
  }
  next_event_button(menu, machine.id);
  return menu;
}

Menu group_menu(const Session& session, const std::vector<uint32_t>& group) {
  constexpr size_t kNamed = 6;
  std::vector<std::string> names;
  for (const uint32_t machine : group) {
    names.push_back(session.network().machine(machine)->name);
  }
  const std::string list = joined(names, ",");
  names.resize(std::min(names.size(), kNamed));
  const size_t more = group.size() - names.size();
  Menu menu{joined(names) + (more > 0 ? " and " + grouped(more) + " more" : "")};
  menu.add("isolate", "Cut off from the rest", "isolate " + list);
  menu.add("join", "Join with the rest", "join " + list);
  return menu;
}

}  // namespace web
