#include "sim/grpc/call_notes.h"

#include "engine/task/go.h"
#include "engine/world/local.h"

namespace sim::grpc {
namespace {

struct LatestNotes final : engine::WorldLocal {
  std::vector<CallNote> notes;  // all of one step; never none
};

}  // namespace

CallNote* note_call(CallNote::Kind kind, const void* attempt) {
  const engine::WorldState& world = engine::here();
  if (world.muted || !engine::t_here.world->keeps_history()) return nullptr;
  std::vector<CallNote>& notes = engine::world_local<LatestNotes>().notes;
  if (!notes.empty() && notes.back().step != world.step) notes.clear();
  CallNote& note = notes.emplace_back();
  note.kind = kind;
  note.step = world.step;
  note.attempt = reinterpret_cast<uintptr_t>(attempt);
  if (const engine::Goroutine* const task = engine::scheduler().current()) {
    note.task = task->id().value;
    note.host = task->process().host_name();
  }
  return &note;
}

void append_notes_of_step(const engine::World& world, std::vector<CallNote>& out) {
  const auto* const latest = engine::find_world_local<LatestNotes>(world);
  if (latest == nullptr || latest->notes.back().step != world.state().step) return;
  for (const CallNote& note : latest->notes) out.push_back(note);
}

}  // namespace sim::grpc
