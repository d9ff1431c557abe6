#include "web/run/words.h"

#include <fmt/format.h>

#include "sim/scenario/units.h"
#include "web/ui/language.h"

namespace web {
namespace {

/// Whoever sleeps longer than a century does not mean to wake.
constexpr int64_t kForEver = int64_t{100} * 365 * 24 * 3600 * 1'000'000'000;

std::string english_state(const engine::GoroutineView& goroutine, engine::Policy policy) {
  switch (goroutine.state) {
    case engine::TaskState::kReady:
      if (policy != engine::Policy::kFifo || goroutine.queue_place == 0) return goroutine.status;
      if (goroutine.queue_place == 1) return "runnable, next";
      return "runnable, " + std::to_string(goroutine.queue_place) + " in the queue";
    case engine::TaskState::kWaiting:
      if (goroutine.wakes_at_ns > kForEver) return goroutine.status + " for ever";
      if (goroutine.wakes_at_ns >= 0) {
        return goroutine.status + " until " + clock_text({goroutine.wakes_at_ns});
      }
      return goroutine.status + (goroutine.waits_on == 0 ? "" : " on " + goroutine.waits_on_name);
    case engine::TaskState::kRunning:
      return "running";
    case engine::TaskState::kPanicking:
      return "panicking";
    case engine::TaskState::kDone:
    case engine::TaskState::kExiting:
      return "done";
  }
  return goroutine.status;
}

}  // namespace

std::string grouped(uint64_t number) {
  std::string digits = std::to_string(number);
  for (size_t at = digits.size(); at > 3; at -= 3) digits.insert(at - 3, ",");
  return digits;
}

int64_t round_step(double least) {
  for (int64_t scale = 1;; scale *= 10) {
    for (const int64_t factor : {1, 2, 5}) {
      if (static_cast<double>(scale * factor) >= least) return scale * factor;
    }
  }
}

std::string clock_text(engine::Instant at) {
  return sim::scenario::format_duration(at.ns);
}

std::string short_clock(engine::Instant at) {
  const auto ms = static_cast<double>(at.ns) / 1e6;
  if (ms < 999.5) return fmt::format("{:.3g} ms", ms);
  if (ms < 10'000) return fmt::format("{:.3g} s", ms / 1000);
  const int64_t tenths = at.ns / 100'000'000;
  const std::string whole = fmt::format("{}:{:02}", tenths / 600, tenths / 10 % 60);
  return at.ns % 1'000'000'000 == 0 ? whole : whole + "." + std::to_string(tenths % 10);
}

std::string setting_text(const sim::scenario::Knob& knob) {
  const std::string value = sim::scenario::knob_text(knob.value);
  const sim::scenario::KnobValue none = std::string("null");
  if (knob.one_of.size() != 2 || std::ranges::count(knob.one_of, none) == 0)
    return knob.name + "=" + value;
  return ui::tr((knob.value == none ? "without “" : "with “") + knob.name + "”");
}

std::string state_text(const engine::GoroutineView& goroutine, engine::Policy policy) {
  return ui::tr_report(english_state(goroutine, policy));
}

std::string short_place(const std::string& place) {
  const size_t slash = place.rfind('/');
  return slash == std::string::npos ? place : place.substr(slash + 1);
}

std::string counted(uint64_t count, const std::string& what) {
  return grouped(count) + " " + what + (count == 1 ? "" : "s");
}

std::string joined(const std::vector<std::string>& words, std::string_view between) {
  return fmt::format("{}", fmt::join(words, between));
}

std::string first_event(const Session& session, uint64_t step) {
  const engine::TraceLog& log = session.world().trace();
  const uint64_t first = step == 0 ? UINT64_MAX : log.first_event_of(step);
  if (first == UINT64_MAX) return {};
  const auto lines = engine::events_between(log, first, first + 1, 1, session.names());
  return lines.empty() ? std::string() : lines.front().text;
}

std::string names_of(const std::vector<uint32_t>& tasks, const engine::EventNames& names,
                     const char* otherwise) {
  if (tasks.empty()) return otherwise;
  std::vector<std::string> all;
  for (const uint32_t task : tasks) all.push_back(names.task(task));
  return joined(all);
}

}  // namespace web
