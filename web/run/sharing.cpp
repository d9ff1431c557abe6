#include "web/run/sharing.h"

#include <algorithm>

namespace web {

void Sharing::catch_up(const engine::TraceLog& log) {
  if (accesses_.size() == kAccessesMax) return;
  log.read_on(read_to_, [&](const engine::TraceLog::Placed& placed) {
    if (accesses_.size() == kAccessesMax) return;
    const std::optional<Deed> deed = deed_of(placed, log);
    if (!deed || deed->kind < Deed::Kind::kMakes) return;
    Access access{*deed};
    for (const auto& [task, lock] : held_) {
      if (task == access.task) access.under = lock;
    }
    if (access.kind >= Deed::Kind::kLocks) {
      follow_lock(access);
    } else if (access.value.empty()) {
      return;
    } else if (access.sets_value()) {
      follow_write(access, !log.values().of(placed.number).taken.empty());
    } else {
      follow_read(access);
    }
    accesses_.push_back(std::move(access));
  });
}

void Sharing::follow_lock(const Access& access) {
  const std::pair hold(access.task, access.object);
  if (access.kind == Deed::Kind::kLocks || access.kind == Deed::Kind::kLocksToRead) {
    held_.push_back(hold);
  } else if (const auto found = std::ranges::find(held_, hold); found != held_.end()) {
    held_.erase(found);
  }
}

void Sharing::follow_read(Access& access) {
  Variable& variable = variables_[access.object];
  access.base = variable.write;
  variable.reads[access.task] = accesses_.size();
  if (access.under != 0) return;
  const size_t before = std::exchange(variable.bare_read, accesses_.size());
  if (before != kNoDeed && accesses_[before].task != access.task) access.twin = before;
}

void Sharing::follow_write(Access& access, bool is_atomic) {
  Variable& variable = variables_[access.object];
  const size_t newest = std::exchange(variable.write, accesses_.size());
  variable.bare_read = kNoDeed;
  const auto own = variable.reads.extract(access.task);
  if (own && !is_atomic) access.read = own.mapped();
  access.base = access.read == kNoDeed ? newest : accesses_[access.read].base;
  if (access.base == kNoDeed) return;
  access.writes = accesses_[newest].writes + 1;
  access.kept = accesses_[access.base].kept + 1;
  if (access.base == newest) return;
  access.overwritten = newest;
  losses_.push_back(accesses_.size());
}

std::span<const Access> Sharing::until(uint64_t step) const {
  return {accesses_.begin(), std::ranges::upper_bound(accesses_, step, {}, &Access::step)};
}

std::vector<uint32_t> Sharing::readers(const engine::LockView& lock, uint64_t step) const {
  std::vector<uint32_t> inside;
  if (!knows(step)) return inside;
  std::vector<uint32_t> gone;
  const std::span<const Access> past = until(step);
  for (auto each = past.rbegin(); each != past.rend() && inside.size() < lock.readers; ++each) {
    if (each->object != lock.id) continue;
    if (each->kind == Deed::Kind::kUnlocksFromReading) gone.push_back(each->task);
    if (each->kind != Deed::Kind::kLocksToRead) continue;
    if (const auto left = std::ranges::find(gone, each->task); left != gone.end()) {
      gone.erase(left);
    } else {
      inside.push_back(each->task);
    }
  }
  std::ranges::reverse(inside);
  return inside;
}

const engine::LockView* awaited_lock(const engine::WorldView& view, uint32_t task) {
  const engine::GoroutineView* const goroutine = with_id(view.goroutines, task);
  if (goroutine == nullptr || goroutine->state != engine::TaskState::kWaiting) return nullptr;
  // Who was woken from a condition wants its lock back.
  const engine::CondView* const condition = with_id(view.conditions, goroutine->waits_on);
  const bool was_woken = condition != nullptr && std::ranges::count(condition->waiters, task) == 0;
  return with_id(view.locks, was_woken ? condition->lock : goroutine->waits_on);
}

std::vector<uint32_t> circle_of_waiting(const engine::WorldView& view) {
  for (const engine::LockView& first : view.locks) {
    std::vector<uint32_t> way;
    for (const engine::LockView* lock = &first;
         lock != nullptr && way.size() < view.locks.size();) {
      way.push_back(lock->owner);
      lock = awaited_lock(view, lock->owner);
      if (lock == &first) return way;
    }
  }
  return {};
}

}  // namespace web
