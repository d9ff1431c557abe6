#include "web/shell/commands.h"

#include <algorithm>
#include <cassert>

#include "web/app/app.h"
#include "web/shell/story.h"

namespace web {
namespace {

using ui::Icon;

bool can_go_forward(const App& app) {
  return !app.session().at_end();
}
bool can_go_back(const App& app) {
  return app.session().position() > 0;
}

void go_by(App& app, int64_t steps) {
  const auto at = static_cast<int64_t>(app.session().position());
  app.player.seek(static_cast<uint64_t>(std::max<int64_t>(0, at + steps)));
}

void change_speed(App& app, int by) {
  Tempo tempo = app.player.tempo();
  tempo.speed = static_cast<size_t>(std::max(static_cast<int>(tempo.speed) + by, 0));
  app.player.set_tempo(tempo);
}

void write_scenario(App& app) {
  Link link;
  link.scenario = "mine";
  link.door = "editor";
  link.text = R"(# Keys and images are offered as you type.
title: My scenario
workloads:
  - image: "orrery/go-worker-pool:1"
invariants: [no-deadlock, no-panic]
)";
  app.open(link);
}

void start_tour(App& app) {
  if (app.open_scenario("go/mutex")) app.desk.tour_step = 0;
}

void other_policy(Link& link) {
  const auto all = engine::policies();
  const auto at = std::find(all.begin(), all.end(), link.policy.value_or(engine::Policy::kFifo));
  link.policy = at + 1 == all.end() ? all.front() : *(at + 1);
}

/// Plays to the next step that has such an event.
template <class Test>
void play_to_event(App& app, const Test& is_like_that, const char* missed) {
  app.player.find([is_like_that](const Session& s) { return s.has_just(is_like_that); }, missed);
}

void next_message(App& app) {
  const auto is_message = [](const engine::TraceLog::Placed& placed) {
    return placed.event.kind == engine::EventKind::kPacketSend ||
           placed.event.kind == engine::EventKind::kPacketArrive;
  };
  play_to_event(app, is_message, "No message follows in this run.");
}

void next_output(App& app) {
  const auto is_output = [](const engine::TraceLog::Placed& placed) {
    return placed.event.kind == engine::EventKind::kOutput;
  };
  play_to_event(app, is_output, "Nothing more is printed in this run.");
}

/// Of the goroutine that is pointed out, or of the one that ran last.
void next_of_goroutine(App& app) {
  const Session& session = app.session();
  const uint32_t selected = app.selection.task;
  const uint32_t task = selected != 0 ? selected : session.history().ran_in(session.position());
  const auto runs = [task](const engine::TraceLog::Placed& placed) {
    return placed.event.kind == engine::EventKind::kDispatch && placed.event.subject == task;
  };
  play_to_event(app, runs, "It does not run any more.");
}

constexpr Command kCommands[] = {
    {"play", "Play or pause", "Space", ImGuiKey_Space,
     [](App& app) { app.player.set_playing(!app.player.is_moving()); }, Icon::kPlay},
    {"step", "Step forward", ".", ImGuiKey_Period, [](App& app) { app.player.step(); },
     Icon::kStepForward, can_go_forward, ImGuiKey_RightArrow, true},
    {"step-back", "Step back", ",", ImGuiKey_Comma, [](App& app) { app.player.step_back(); },
     Icon::kStepBack, can_go_back, ImGuiKey_LeftArrow, true},
    {"step-10", "Ten steps forward", "Shift+\xE2\x86\x92", ImGuiMod_Shift | ImGuiKey_RightArrow,
     [](App& app) { go_by(app, 10); }, Icon::kNone, can_go_forward, 0, true},
    {"step-back-10", "Ten steps back", "Shift+\xE2\x86\x90", ImGuiMod_Shift | ImGuiKey_LeftArrow,
     [](App& app) { go_by(app, -10); }, Icon::kNone, can_go_back, 0, true},
    {"to-start", "To the start", "Home", ImGuiKey_Home, [](App& app) { app.player.begin_again(); },
     Icon::kToStart, can_go_back},
    {"to-end", "To the end", "End", ImGuiKey_End, [](App& app) { app.player.run_to_end(); },
     Icon::kToEnd, can_go_forward},
    {"next-story", "On to the story's next step", "Enter", ImGuiKey_Enter, shell::go_on,
     Icon::kPlay},
    {"next-message", "To the next message", "M", ImGuiKey_M, next_message, Icon::kNone,
     can_go_forward},
    {"next-of-goroutine", "To this goroutine's next step", "G", ImGuiKey_G, next_of_goroutine,
     Icon::kNone, can_go_forward},
    {"next-output", "To the next output", "O", ImGuiKey_O, next_output, Icon::kNone,
     can_go_forward},
    {"home", "All scenarios", "H", ImGuiKey_H,
     [](App& app) { app.desk.gallery_open = !app.desk.gallery_open; }, Icon::kGrid, always_can, 0,
     false, true},
    {"tour", "Take the tour", "", 0, start_tour, Icon::kNone, always_can, 0, false, true},
    {"slower", "Slower", "-", ImGuiKey_Minus, [](App& app) { change_speed(app, -1); }},
    {"faster", "Faster", "+", ImGuiKey_Equal, [](App& app) { change_speed(app, 1); }, Icon::kNone,
     always_can, ImGuiMod_Shift | ImGuiKey_Equal},
    {"pace", "Pace by steps or by virtual time", "V", ImGuiKey_V,
     [](App& app) {
       app.player.set_tempo({app.player.tempo().speed, !app.player.tempo().by_time});
     }},
    {"bookmark", "Mark this step", "B", ImGuiKey_B, [](App& app) { app.player.switch_bookmark(); }},
    {"next-seed", "Try the next seed", "N", ImGuiKey_N,
     [](App& app) { app.rerun([](Link& link) { ++link.seed; }); }, Icon::kDice},
    {"policy", "Switch the scheduling policy", "P", ImGuiKey_P,
     [](App& app) { app.rerun(other_policy); }},
    {"restart", "Start this run afresh", "R", ImGuiKey_R,
     [](App& app) { app.rerun([](Link&) {}); }},
    {"share", "Copy a link to this step", "C", ImGuiKey_C,
     [](App& app) { app.wish = HostWish::kCopyLink; }, Icon::kLink},
    {"embed", "Copy HTML that embeds this step in a page", "", 0,
     [](App& app) { app.wish = HostWish::kCopyEmbedding; }, Icon::kCode},
    {"prolong", "Let it run ten minutes longer", "", 0, [](App& app) { app.prolong(); },
     Icon::kClock, [](const App& app) { return app.can_prolong(); }},
    {"more", "All panels, or the stage", "A", ImGuiKey_A,
     [](App& app) { app.desk.more_open = !app.desk.more_open; }, Icon::kDots},
    {"close", "Close the door", "Esc", ImGuiKey_Escape, [](App& app) { app.desk.door.clear(); },
     Icon::kClose, [](const App& app) { return !app.desk.door.empty(); }},
    {"new", "Write a scenario", "", 0, write_scenario, Icon::kNone, always_can, 0, false, true},
    {"large", "Large type, for a projector", "Z", ImGuiKey_Z,
     [](App& app) { app.settings.has_large_type = !app.settings.has_large_type; }, Icon::kNone,
     always_can, 0, false, true},
    {"save-run", "Save this run as a file", "", 0,
     [](App& app) { app.file_to_save = run_as_file(app.session(), app.draft.running()); }},
    {"save-scenario", "Save the scenario as a file", "", 0,
     [](App& app) { app.file_to_save = scenario_as_file(app.session(), app.draft.text()); }},
    {"save-perfetto", "Save a trace for Perfetto", "", 0,
     [](App& app) { app.file_to_save = perfetto_file(app.session()); }},
    {"save-shiviz", "Save a log for ShiViz", "", 0,
     [](App& app) { app.file_to_save = shiviz_file(app.session()); }},
    {"open-file", "Open a run or a scenario from a file", "", 0,
     [](App& app) { app.wish = HostWish::kOpenFile; }, Icon::kNone, always_can, 0, false, true},
    {"picture", "Save a picture of the page", "", 0,
     [](App& app) { app.wish = HostWish::kPicture; }, Icon::kNone, always_can, 0, false, true},
    {"film", "Record the page as a film, or end it", "", 0,
     [](App& app) { app.wish = HostWish::kFilm; }, Icon::kNone, always_can, 0, false, true},
    {"theme", "Light or dark", "T", ImGuiKey_T,
     [](App& app) { app.settings.dark = !app.settings.is_dark(); }, Icon::kSun, always_can, 0,
     false, true},
    {"language", "English / \xE4\xB8\xAD\xE6\x96\x87", "L", ImGuiKey_L,
     [](App& app) {
       ui::set_language(app.settings.language = ui::language() == "zh" ? "en" : "zh");
     },
     Icon::kNone, always_can, 0, false, true},
    {"layout", "Put the panels back in place", "", 0,
     [](App& app) { app.settings.layout.clear(); }},
    {"palette", "Find or do anything", "Ctrl+K", ImGuiMod_Ctrl | ImGuiKey_K,
     [](App& app) { app.desk.palette_open = true; }, Icon::kSearch, always_can,
     ImGuiMod_Shift | ImGuiKey_Slash, false, true},
};

}  // namespace

std::span<const Command> commands() {
  return kCommands;
}

const Command& command(std::string_view id) {
  const auto* const found = std::find_if(std::begin(kCommands), std::end(kCommands),
                                         [&](const Command& c) { return c.id == id; });
  assert(found != std::end(kCommands));
  return *found;
}

void command_button(App& app, std::string_view id) {
  const Command& what = command(id);
  app.later_if(ui::button(id, {.label = what.label,
                               .icon = what.icon,
                               .shortcut = what.shortcut,
                               .icon_only = true,
                               .enabled = what.enabled(app),
                               .quiet = true,
                               .height = 34}),
               what.run);
}

void handle_keys(App& app) {
  if (ImGui::GetIO().WantTextInput || app.desk.palette_open || app.desk.menu) return;
  for (const Command& command : commands()) {
    // On the first screen only what belongs to the whole page.
    if (app.desk.gallery_open && !command.is_global) continue;
    for (const ImGuiKeyChord chord : {command.key, command.other_key}) {
      const auto repeat = command.repeats ? ImGuiInputFlags_Repeat : ImGuiInputFlags_None;
      app.later_if(chord != 0 && ImGui::IsKeyChordPressed(chord, repeat, ImGuiKeyOwner_Any) &&
                       command.enabled(app),
                   command.run);
    }
  }
}

}  // namespace web
