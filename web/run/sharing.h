// web/run/sharing.h: how goroutines shared variables and locks, and where that went wrong.
//
// A write builds on the value that its goroutine read last. If another one has written since, it
// overwrites an update that it has never seen: that one is lost. An atomic change, and a write that
// no read came before, build on what is there. Reads each event of one branch once.
// Not modelled: whether the value written really depends on the one read; variables whose type has
// no text; locks without a name, which leave no events; accesses beyond kAccessesMax.

#pragma once

#include <map>
#include <span>
#include <vector>

#include "engine/view/view.h"
#include "web/run/deeds.h"

namespace web {

/// A deed to a variable or a lock. The others that it names by their places all came before it.
struct Access : Deed {
  uint32_t under = 0;            // the lock that its goroutine took last and still holds
  size_t base = kNoDeed;         // the write whose value it reads, or builds on
  size_t twin = kNoDeed;         // of a read: another's read of that value, both without a lock
  size_t read = kNoDeed;         // of a write: the read that it follows from
  size_t overwritten = kNoDeed;  // of a write: the newest one that it has not seen
  uint32_t writes = 0;           // of a write: how many the variable has had with it
  uint32_t kept = 0;             // and how many of them have gone into this value

  [[nodiscard]] bool sets_value() const { return kind == Kind::kMakes || kind == Kind::kWrites; }
};

class Sharing {
 public:
  static constexpr size_t kAccessesMax = 100'000;

  void catch_up(const engine::TraceLog& log);
  /// Those up to and with `step`.
  [[nodiscard]] std::span<const Access> until(uint64_t step) const;
  /// Whether all up to `step` are kept.
  [[nodiscard]] bool knows(uint64_t step) const {
    return accesses_.size() < kAccessesMax || step < accesses_.back().step;
  }
  /// Places of the writes that overwrote an update.
  [[nodiscard]] const std::vector<size_t>& losses() const { return losses_; }
  /// Who holds `lock` for reading after `step`, which the view is of; in the order they came.
  [[nodiscard]] std::vector<uint32_t> readers(const engine::LockView& lock, uint64_t step) const;

 private:
  struct Variable {
    size_t write = kNoDeed;            // the newest
    size_t bare_read = kNoDeed;        // the newest of that value without a lock
    std::map<uint32_t, size_t> reads;  // by goroutine: its last, until it writes
  };
  void follow_lock(const Access& access);
  void follow_read(Access& access);
  void follow_write(Access& access, bool is_atomic);

  std::vector<Access> accesses_;
  std::vector<size_t> losses_;
  std::map<uint32_t, Variable> variables_;
  std::vector<std::pair<uint32_t, uint32_t>> held_;  // goroutine and lock, oldest first
  engine::TraceLog::Place read_to_;
};

/// The one with that id among those of a view, which are in the order of their ids; or null.
template <class Each>
const Each* with_id(const std::vector<Each>& all, uint32_t id) {
  const auto found =
      std::partition_point(all.begin(), all.end(), [id](const Each& each) { return each.id < id; });
  return found != all.end() && found->id == id ? &*found : nullptr;
}

/// The lock that a goroutine is parked at; or null.
const engine::LockView* awaited_lock(const engine::WorldView& view, uint32_t task);
/// Goroutines of which each waits for a lock that the next one owns; empty: there are none.
std::vector<uint32_t> circle_of_waiting(const engine::WorldView& view);

}  // namespace web
