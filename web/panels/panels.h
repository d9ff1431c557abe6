// web/panels/panels.h: the panels of the playground. One panel, one file.
//
// A panel draws what the session shows of this frame and asks App::later() for changes. It keeps no
// pointer into a view from one frame to the next.

#pragma once

#include <span>

#include "web/app/app.h"
#include "web/run/words.h"

namespace web::panels {

/// Where a panel lies among the others under More. Narrow windows have several in one place.
enum class Region : char {
  kStory = 's',
  kRun = 'r',
  kPictures = 'p',
  kReasons = 'w',
  kDetails = 'd',
  kObjects = 'b',
  kChannels = 'c',
  kLocks = 'l',
  kTerminal = 't',
  kEvents = 'e',
};

/// What a run must have for a panel to be offered.
enum class Needs : uint8_t { kNothing, kNetwork, kCluster };

struct Panel {
  const char* id;
  const char* title;
  void (*draw)(App& app);  // null: the shell draws the story or the stage there
  Region region;
  Needs needs = Needs::kNothing;
  bool tells_all = false;  // reads each goroutine or packet there is
};

/// Those that can be docked, in reading order.
std::span<const Panel> all();
/// Null if there is none.
const Panel* named(std::string_view id);
/// Whether the run has what the panel tells of.
bool is_shown(const Panel& panel, const Session& session);

void setup(App& app);
void scenario(App& app);
void lanes(App& app);
void goroutines(App& app);
void channels(App& app);
void locks(App& app);
void console(App& app);
void output(App& app);
void events(App& app);
void branches(App& app);
void compare(App& app);
void seeds(App& app);
void stops(App& app);
void charts(App& app);
void source(App& app);
void topology(App& app);
void connections(App& app);
void waterfall(App& app);
void objects(App& app);
void scheduling(App& app);
void why(App& app);

/// What made a branch: "Killed go-mutex".
std::string branch_title(const Session& session, const engine::Timeline::BranchInfo& branch);

/// Parts of panels. The selected object's YAML, with what can be done to it, in the rest of the
/// present window. REQUIRES: an object is selected.
void object_detail(App& app);
/// The button of a panel that has nothing to tell before the cluster has come up.
void offer_running_cluster(App& app, const char* id);
/// Headers and payload of a packet of `flow`, as far as they are known at the session's position,
/// each range of bytes beside what it means.
void packet_bytes(App& app, const Flow& flow, const FlowPacket& packet);

}  // namespace web::panels
