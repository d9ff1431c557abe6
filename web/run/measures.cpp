#include "web/run/measures.h"

#include <algorithm>

namespace web {

using engine::EventKind;

void Measures::catch_up(const engine::TraceLog& log) {
  log.read_on(read_to_, [&](const engine::TraceLog::Placed& placed) { read(placed); });
}

Measures::Bin Measures::next_bin() const {
  Bin bin;
  bin.step = bins_.back().step;
  bin.goroutines = alive_;
  bin.ready = ready_;
  bin.queues = lengths_;
  return bin;
}

// Widths are 1, 2, 10, 20, 100: round numbers to read.
void Measures::widen() {
  int64_t power = width_;
  while (power % 10 == 0) power /= 10;
  const size_t merged = power == 1 ? 2 : 5;
  while (bins_.size() % merged != 0) bins_.push_back(next_bin());
  for (size_t i = 0; i < bins_.size(); i += merged) {
    Bin all = bins_[i];
    for (size_t k = i + 1; k < i + merged; ++k) {
      const Bin& other = bins_[k];
      all.step = std::max(all.step, other.step);
      all.goroutines = std::max(all.goroutines, other.goroutines);
      all.ready = std::max(all.ready, other.ready);
      for (size_t q = 0; q < kQueuesMax; ++q)
        all.queues[q] = std::max(all.queues[q], other.queues[q]);
      all.ran += other.ran;
      all.sent += other.sent;
      all.dropped += other.dropped;
      all.computed += other.computed;
    }
    bins_[i / merged] = all;
  }
  bins_.resize(bins_.size() / merged);
  width_ *= static_cast<int64_t>(merged);
}

void Measures::advance(int64_t to) {
  // A long sleep would else pass through every bin that it is going to merge.
  while (to / width_ >= static_cast<int64_t>(5 * kBinsMax)) widen();
  while (now_ < to) {
    const int64_t bin_end = static_cast<int64_t>(bins_.size()) * width_;
    int64_t next = std::min(to, bin_end);
    for (const int64_t end : computing_until_) next = std::min(next, std::max(end, now_));
    bins_.back().computed +=
        static_cast<double>(computing_until_.size()) * static_cast<double>(next - now_);
    now_ = next;
    std::erase_if(computing_until_, [&](int64_t end) { return end <= now_; });
    if (now_ < static_cast<int64_t>(bins_.size()) * width_) continue;
    if (bins_.size() == kBinsMax) widen();
    bins_.push_back(next_bin());
  }
}

void Measures::change(uint32_t task, State state) {
  if (task >= tasks_.size()) return;
  State& present = tasks_[task].state;
  if (present == State::kGone) return;
  if (present == State::kReady) --ready_;
  if (state == State::kReady) ++ready_;
  if (state == State::kGone) --alive_;
  present = state;
}

void Measures::note_queue(uint32_t channel, uint64_t length) {
  auto at = std::find(queues_.begin(), queues_.end(), channel);
  if (at == queues_.end()) {
    if (length == 0 || queues_.size() == kQueuesMax) return;
    at = queues_.insert(queues_.end(), channel);
  }
  const auto index = static_cast<size_t>(at - queues_.begin());
  lengths_[index] = length > UINT32_MAX ? 0 : static_cast<uint32_t>(length);
  bins_.back().queues[index] = std::max(bins_.back().queues[index], lengths_[index]);
}

void Measures::read(const engine::TraceLog::Placed& placed) {
  const engine::Event& event = placed.event;
  advance(axis_ == Axis::kTime ? placed.at.ns : static_cast<int64_t>(placed.step));
  bins_.back().step = placed.step;
  switch (event.kind) {
    case EventKind::kSpawn:
      if (event.subject >= tasks_.size()) tasks_.resize(event.subject + 1);
      tasks_[event.subject] = {event.aux, State::kBusy};
      ++alive_;
      change(event.subject, State::kReady);
      break;
    case EventKind::kDispatch:
      ++bins_.back().ran;
      change(event.subject, State::kBusy);
      break;
    case EventKind::kWake:
    case EventKind::kHandOver:
    case EventKind::kTakeOver:
      change(engine::woken_by(event), State::kReady);
      break;
    case EventKind::kYield:
    case EventKind::kPreempt:
      change(event.subject, State::kReady);
      break;
    case EventKind::kTaskEnd:
      change(event.subject, State::kGone);
      break;
    case EventKind::kProcessExit:
      for (uint32_t task = 0; task < tasks_.size(); ++task) {
        if (tasks_[task].process == event.subject) change(task, State::kGone);
      }
      break;
    case EventKind::kCompute:
      if (axis_ == Axis::kTime) {
        computing_until_.push_back(placed.at.ns + static_cast<int64_t>(event.arg));
      }
      break;
    case EventKind::kPacketSend:
      ++bins_.back().sent;
      break;
    case EventKind::kPacketDrop:
      ++bins_.back().dropped;
      break;
    case EventKind::kSend:
    case EventKind::kReceive:
      note_queue(event.subject, event.arg);
      break;
    default:
      break;
  }
  bins_.back().goroutines = std::max(bins_.back().goroutines, alive_);
  bins_.back().ready = std::max(bins_.back().ready, ready_);
}

}  // namespace web
