#include "web/panels/panels.h"

namespace web::panels {
namespace {

constexpr Panel kPanels[] = {
    {"story", "Story", nullptr, Region::kStory},
    {"setup", "Change", setup, Region::kRun},
    {"branches", "Branches", branches, Region::kRun},
    {"stops", "Stops", stops, Region::kRun},
    {"topology", "Network", topology, Region::kPictures, Needs::kNetwork, true},
    {"lanes", "Timeline", lanes, Region::kPictures},
    {"cluster", "Stage", nullptr, Region::kPictures},  // links know it by that name
    {"charts", "Charts", charts, Region::kPictures},
    {"compare", "Compare", compare, Region::kPictures},
    {"seeds", "Many seeds", seeds, Region::kPictures},
    {"editor", "Scenario", scenario, Region::kPictures},
    {"why", "Why", why, Region::kReasons, Needs::kCluster},
    {"scheduling", "Scheduling", scheduling, Region::kDetails, Needs::kCluster},
    {"objects", "Objects", objects, Region::kObjects, Needs::kCluster},
    {"connections", "Connections", connections, Region::kDetails, Needs::kNetwork, true},
    {"waterfall", "Requests", waterfall, Region::kDetails, Needs::kNetwork, true},
    {"goroutines", "Goroutines", goroutines, Region::kDetails, Needs::kNothing, true},
    {"source", "Source", source, Region::kDetails, Needs::kNothing, true},
    {"channels", "Channels", channels, Region::kChannels, Needs::kNothing, true},
    {"locks", "Locks & variables", locks, Region::kLocks, Needs::kNothing, true},
    {"output", "Output", output, Region::kTerminal},
    {"events", "Events", events, Region::kEvents},
    {"console", "Console", console, Region::kTerminal},
};

}  // namespace

std::span<const Panel> all() {
  return kPanels;
}

const Panel* named(std::string_view id) {
  for (const Panel& panel : kPanels) {
    if (id == panel.id) return &panel;
  }
  return nullptr;
}

bool is_shown(const Panel& panel, const Session& session) {
  switch (panel.needs) {
    case Needs::kNothing:
      break;
    case Needs::kNetwork:
      return session.has_network();
    case Needs::kCluster:
      return session.has_cluster();
  }
  return true;
}

}  // namespace web::panels
