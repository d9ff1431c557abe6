#include "sim/node/model_view.h"

#include "sim/node/go_runtime.h"
#include "sim/node/os_threads.h"

namespace sim::node {

size_t Kernel::index_of(const Core& core) const {
  size_t index = 0;
  while (cores_[index].get() != &core) ++index;
  return index;
}

ModelView TaskModel::view(engine::Instant now) const {
  ModelView view;
  view.cores.resize(kernel_.cores());
  describe(view);
  view.ready = live_ - view.in_io - view.in_syscall - view.queued_for_thread;
  for (const ModelView::Core& core : view.cores) view.ready -= core.task ? 1U : 0U;
  for (const SchedulingReport::End& end : report_.ends) view.ended += end.task != 0 ? 1U : 0U;
  view.is_done = done();
  view.threads = threads_;
  view.threads_most = report_.threads_most;
  view.memory_bytes = memory_;
  view.memory_bytes_most = report_.memory_most;
  view.elapsed = done() ? report_.elapsed : now - began_;
  view.lost = report_.creating + report_.switching + report_.searching;
  return view;
}

void ThreadPool::describe(ModelView& view) const {
  view.queued_for_thread = static_cast<uint32_t>(waiting_.size());
  uint32_t number = 0;
  for (const auto& worker : workers_) {
    ++number;
    const Job* const job = worker->job;
    if (job == nullptr) continue;
    if (worker->core != nullptr) {
      view.cores[kernel_.index_of(*worker->core)] = {number, job->id};
    } else if (job->pending()) {
      // A job that waits is at the step after its wait already.
      const bool is_io = job->plan->steps[job->step - 1].kind == TaskStep::Kind::kWait;
      ++(is_io ? view.in_io : view.in_syscall);
    }
  }
}

void GoRuntime::describe(ModelView& view) const {
  view.has_goroutines = true;
  view.in_io = network_waits_;
  uint32_t number = 0;
  for (const auto& m : threads_) {
    ++number;
    if (m->phase == Phase::kSyscall) ++view.in_syscall;
    if (m->core == nullptr) continue;
    ModelView::Core& core = view.cores[kernel_.index_of(*m->core)];
    core.thread = number;
    if (m->phase == Phase::kRunning || m->phase == Phase::kReturning) core.task = m->g->id;
  }
}

std::vector<ModelView> look_at_models(const engine::World& world) {
  std::vector<ModelView> views;
  if (const auto* const models = engine::find_world_local<TaskModels>(world)) {
    for (const TaskModel& model : models->all) views.push_back(model.view(world.state().now));
  }
  return views;
}

}  // namespace sim::node
