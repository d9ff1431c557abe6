#include "sim/container/docker/view.h"

#include <algorithm>

#include "sim/container/docker/daemon.h"
#include "sim/container/runtime_view.h"

namespace sim::container::docker {
namespace view_parts {
namespace {

constexpr int64_t kPercent = 100;

ImageView view_of(Runtime& runtime, const Image& image, std::string name) {
  ImageView out{runtime.machine().name(), image.id().hex(), std::move(name), {}};
  for (const engine::Ref<Layer>& layer : image.layers()) {
    out.layers.push_back({layer->diff_id().short_id(),
                          {},
                          layer->size_bytes(),
                          runtime.images().layers().contains(layer->diff_id())});
  }
  size_t next = 0;
  for (const History& step : image.config().history) {
    if (!step.empty_layer && next < out.layers.size()) out.layers[next++].made_by = step.created_by;
  }
  return out;
}

Logbook::Entry entry_of(Container& container) {
  const Limits& limits = container.config().limits;
  return {std::string(container.id()),
          container.config().name.string(),
          container.machine().name(),
          container.config().image->id().hex(),
          limits.memory_bytes == node::Cgroup::kNoMemoryLimit ? 0 : limits.memory_bytes,
          limits.cpu_max.quota.ns * kPercent / limits.cpu_max.period.ns,
          limits.cpu_weight};
}

Logbook::Course course_of(Container& container, const Record& record, engine::Instant now) {
  Logbook::Course out;
  out.restarts = record.restarts.count();
  if (container.is_running()) {
    const node::CpuStat cpu = container.cgroup().cpu_stat(now);
    out.state = Logbook::State::kRunning;
    out.is_throttled = cpu.is_throttled;
    out.waits = cpu.waiting > 0;
    out.cores = cpu.running;
    out.memory_bytes = container.cgroup().memory_usage();
  } else if (container.state() == ContainerState::kExited) {
    out.state = record.is_restarting ? Logbook::State::kRestarting : Logbook::State::kExited;
    out.oom_killed = container.oom_killed();
    out.exit_code = container.exit_code();
  }
  return out;
}

}  // namespace
}  // namespace view_parts

std::vector<ImageView> look_at_images(const engine::World& world) {
  std::vector<ImageView> out;
  for (const Daemon* daemon : find_daemons(world)) {
    Runtime& runtime = daemon->runtime();
    std::map<std::string, ImageView> by_layers;
    const auto add = [&](const Image& image, std::string name) {
      ImageView view = view_parts::view_of(runtime, image, std::move(name));
      std::string order;
      for (const ImageView::Layer& layer : view.layers) order += layer.id;
      order += " " + view.id;
      by_layers.emplace(std::move(order), std::move(view));
    };
    for (const auto& [id, record] : runtime.images().images()) {
      const std::vector<Reference> names = runtime.images().names_of(id);
      add(*record.image, names.empty() ? id.short_id() : names.front().familiar());
    }
    if (const Download* const download = find_download(world, runtime.machine().id())) {
      add(*download->image, download->name);
    }
    for (auto& [order, view] : by_layers) out.push_back(std::move(view));
  }
  return out;
}

std::vector<std::string> written_by(const engine::World& world, std::string_view id) {
  std::vector<std::string> out;
  for (const Daemon* daemon : find_daemons(world)) {
    Container* const container = daemon->runtime().find(id);
    if (container == nullptr) continue;
    const std::vector<Change> changes = container->files().changes();
    for (size_t i = 0; i < changes.size(); ++i) {
      if (i + 1 < changes.size() && changes[i + 1].path.starts_with(changes[i].path + "/"))
        continue;
      out.push_back(changes[i].text());
    }
  }
  return out;
}

std::span<const Logbook::Sample> Logbook::Entry::until(uint64_t position) const {
  return {samples.begin(), std::ranges::upper_bound(samples, position, {}, &Sample::step)};
}

int64_t Logbook::Entry::cpu_percent(engine::Instant now) const {
  const engine::Instant from{std::max(samples.front().at.ns, now.ns - engine::kSecond.ns)};
  const int64_t length = (now - from).ns;
  if (length <= 0) return 0;
  const auto computed = [&](engine::Instant at) {
    const Sample& last = *std::prev(std::ranges::upper_bound(samples, at, {}, &Sample::at));
    return last.computed.ns + (at - last.at).ns * last.cores;
  };
  return ((computed(now) - computed(from)) * view_parts::kPercent + length / 2) / length;
}

void Logbook::note(Entry& entry, const Course& course, engine::Instant now) const {
  const Sample last = entry.samples.empty() ? Sample() : entry.samples.back();
  if (!entry.samples.empty() && course == static_cast<const Course&>(last)) return;
  if (entry.samples.size() >= kSamplesMax && course.state == last.state) return;
  if (course.oom_killed && !last.oom_killed) entry.kills.push_back(entry.samples.size());
  entry.samples.push_back({course, step_, now, last.computed + (now - last.at) * last.cores,
                           last.throttles + (course.is_throttled && !last.is_throttled ? 1 : 0),
                           std::max(last.peak_bytes, course.memory_bytes)});
}

void Logbook::catch_up(const engine::World& world) {
  if (world.state().step <= step_) return;
  step_ = world.state().step;
  const engine::Instant now = world.state().now;
  std::vector<uint8_t> is_there(entries_.size());
  for (const Daemon* daemon : find_daemons(world)) {
    size_t place = 0;  // both lists are oldest first
    for (const engine::Ref<Container>& container : daemon->runtime().containers()) {
      const Record* const record = daemon->record_of(*container);
      if (record == nullptr) continue;
      while (place < entries_.size() && entries_[place].id != container->id()) ++place;
      if (place == entries_.size()) entries_.push_back(view_parts::entry_of(*container));
      if (place < is_there.size()) is_there[place] = 1;
      note(entries_[place], view_parts::course_of(*container, *record, now), now);
    }
  }
  for (size_t i = 0; i < is_there.size(); ++i) {
    if (is_there[i] == 0) note(entries_[i], {.state = State::kRemoved}, now);
  }
}

Logbook Logbook::until(uint64_t step) const {
  Logbook past;
  past.step_ = step;
  for (const Entry& entry : entries_) {
    const size_t known = entry.until(step).size();
    if (known == 0) break;
    Entry& copy = past.entries_.emplace_back(entry);
    copy.samples.resize(known);
    std::erase_if(copy.kills, [&](size_t place) { return place >= known; });
  }
  return past;
}

}  // namespace sim::container::docker
