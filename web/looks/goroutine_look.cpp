#include "web/looks/goroutine_look.h"

#include <algorithm>

#include "web/run/sharing.h"
#include "web/run/words.h"

namespace web {
namespace goroutine_looks {
namespace {

/// By Deed::Kind. {0}: who, {1}: the object, {2}: the value, {3}: the giver.
struct DeedTexts {
  const char* label;
  const char* whole;
};
constexpr DeedTexts kDeedTexts[] = {
    {"{2}", "{0} puts {2} into {1}"},
    {"{2}", "{0} takes {2} out of {1}"},
    {"{2}", "{0} gets {2} from {3} over {1}"},
    {"closes {1}", "{0} closes {1}"},
    {"cancels", "{0} cancels {1}"},
    {"{1} = {2}", "{0} sets {1} to {2}"},
    {"signals {1}", "{0} wakes one who waits for {1}"},
    {"broadcasts {1}", "{0} wakes all who wait for {1}"},
    {"{2}", "{1} begins as {2}"},
    {"reads {2}", "{0} reads {1}: {2}"},
    {"writes {2}", "{0} writes {1}: {2}"},
    {"locks {1}", "{0} locks {1}"},
    {"unlocks {1}", "{0} unlocks {1}"},
    {"locks {1} to read", "{0} locks {1} to read"},
    {"unlocks {1}", "{0} unlocks {1}"},
};
static_assert(std::size(kDeedTexts) == static_cast<size_t>(Deed::Kind::kUnlocksFromReading) + 1);

/// Empty if it waits at no channel.
std::string waiting_at_channels(const engine::WorldView& view, uint32_t task) {
  std::vector<std::string> names;
  std::string words;
  for (const engine::ChanView& chan : view.chans) {
    for (size_t i = 0; i < chan.senders.size(); ++i) {
      if (chan.senders[i] != task) continue;
      names.push_back(chan.name + " \xE2\x86\x90 " + value_label(chan.offers[i]));
      words = filled_in("waits to send {0} on {1}", {value_label(chan.offers[i]), chan.name});
    }
    if (std::ranges::count(chan.receivers, task) == 0) continue;
    names.push_back(chan.is_timer && chan.name.starts_with("chan ") ? ui::tr("a timer")
                                                                    : chan.name);
    words = filled_in("waits to receive from {0}", {names.back()});
  }
  return names.size() > 1 ? filled_in("selects: {0}", {joined(names)}) : words;
}

/// The last time before now that it was in that state; or null.
const Span* last_span(const Session& session, uint32_t task, ui::Look look) {
  const Lane* const lane = session.history().lane_of(task);
  if (lane == nullptr) return nullptr;
  const auto found = std::find_if(lane->spans.rbegin(), lane->spans.rend(), [&](const Span& span) {
    return span.look == look && span.to < session.position();
  });
  return found == lane->spans.rend() ? nullptr : &*found;
}

Change run_at(uint64_t position, uint32_t task) {
  return [position, task](App& a) {
    a.player.seek(position);
    a.player.intervene("run-next " + std::to_string(task));
    a.player.step();
  };
}

}  // namespace
}  // namespace goroutine_looks

std::string filled_in(std::string_view english, std::initializer_list<std::string_view> fillings) {
  const std::string form = ui::tr(english);
  std::string out;
  for (std::string_view rest = form; !rest.empty();) {
    out += ui::cut_off(rest, '{');
    const std::string_view hole = ui::cut_off(rest, '}');
    const size_t index = hole.empty() ? fillings.size() : static_cast<size_t>(hole[0] - '0');
    if (index < fillings.size()) out += fillings.begin()[index];
  }
  return out;
}

std::string goroutine_name(const Session& session, uint32_t task) {
  std::string name = session.names().task(task);
  const std::string owner = session.names().owner_of_task(task);
  const Lane* const lane = session.history().lane_of(task);
  if (owner.empty() || lane == nullptr) return name;
  if (name == "main") name = owner;
  const engine::ProcessView* const process = with_id(session.view().processes, lane->process);
  return process != nullptr && session.has_network() ? name + "@" + process->host : name;
}

const engine::GoroutineView* living_goroutine(const Session& session, uint32_t task) {
  const Lane* const lane = session.history().lane_of(task);
  if (lane != nullptr && lane->ended <= session.position() && !lane->failed) return nullptr;
  return with_id(session.living_view().goroutines, task);
}

ui::Look goroutine_look(const Session& session, uint32_t task) {
  const engine::GoroutineView* const goroutine = living_goroutine(session, task);
  if (goroutine == nullptr) return ui::Look::kDone;
  const Session::LastLife* const last = session.last_life();
  const bool has_failed = last != nullptr && session.history().ran_in(last->ended_at) == task;
  return has_failed ? ui::Look::kFailed : ui::look_of(*goroutine);
}

std::string goroutine_words(const Session& session, uint32_t task) {
  const engine::GoroutineView* const goroutine = living_goroutine(session, task);
  if (goroutine == nullptr) return ui::tr("has ended");
  const ui::Look look = goroutine_look(session, task);
  if (look == ui::Look::kFailed) return ui::tr("has ended the program");
  if (look == ui::Look::kReady) return ui::tr("ready to run");
  if (look == ui::Look::kSleeping && goroutine->wakes_at_ns >= 0 &&
      goroutine->wakes_at_ns < engine::kEndOfTime.ns / 2) {
    return filled_in("sleeps until {0}", {clock_text({goroutine->wakes_at_ns})});
  }
  const engine::WorldView& view = session.living_view();
  if (const engine::LockView* const lock = awaited_lock(view, task)) {
    if (lock->owner == 0) return filled_in("waits for {0}", {lock->name});
    return filled_in("waits for {0}, which {1} has",
                     {lock->name, goroutine_name(session, lock->owner)});
  }
  std::string words = goroutine_looks::waiting_at_channels(view, task);
  if (!words.empty()) return words;
  if (goroutine->waits_on != 0) return filled_in("waits for {0}", {goroutine->waits_on_name});
  return state_text(*goroutine, session.spec().policy);
}

Menu goroutine_menu(const Session& session, uint32_t task) {
  using goroutine_looks::last_span;
  using goroutine_looks::run_at;
  Menu menu{goroutine_name(session, task), {goroutine_words(session, task)}};
  const engine::GoroutineView* const goroutine = with_id(session.view().goroutines, task);
  if (goroutine != nullptr && goroutine->queue_place != 0) {
    menu.add("run-next", "Let it run next", run_at(session.position(), task));
  } else if (const Span* const ready = last_span(session, task, ui::Look::kReady)) {
    menu.add("go-first", "Go back and let it go first", run_at(ready->from, task));
  }
  if (const Span* const ran = last_span(session, task, ui::Look::kRunning)) {
    menu.add("last-ran", "Go back to where it ran last",
             [step = ran->to](App& a) { a.player.seek(step); });
  }
  menu.add("source", "Show its source", [task](App& a) { a.select({.task = task}, "source"); });
  if (goroutine != nullptr) {
    menu.add("kill", "Kill its process", "kill " + std::to_string(goroutine->process));
  }
  return menu;
}

std::string value_label(const std::string& value) {
  return value.empty() || value == "{}" ? "\xE2\x80\xA2" : value;
}

std::string deed_label(const Session& session, const Deed& deed) {
  if (deed.kind == Deed::Kind::kGets && deed.giver == 0 && deed.value.empty())
    return ui::tr("tick");
  return filled_in(goroutine_looks::kDeedTexts[static_cast<size_t>(deed.kind)].label,
                   {"", session.names().object(deed.object), value_label(deed.value)});
}

std::string deed_words(const Session& session, const Deed& deed) {
  return filled_in(goroutine_looks::kDeedTexts[static_cast<size_t>(deed.kind)].whole,
                   {goroutine_name(session, deed.task), session.names().object(deed.object),
                    deed.value.empty() ? ui::tr("a value") : deed.value,
                    deed.giver == 0 ? ui::tr("the clock") : goroutine_name(session, deed.giver)});
}

void note_last_life(const Session& session, std::string_view id) {
  if (session.last_life() != nullptr) ui::note(id, "As it was just before the program ended.");
}

}  // namespace web
