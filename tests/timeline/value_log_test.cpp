// The values that events were about: what is noted, and that it stays right as time is turned back.

#include "engine/world/value_log.h"

#include <catch_amalgamated.hpp>

#include "engine/sync/atomic.h"
#include "engine/sync/select.h"
#include "engine/timeline/timeline.h"
#include "engine/view/view.h"
#include "tests/support/simulate.h"

namespace value_log_test {
namespace {

using namespace engine;

std::unique_ptr<Run> start_with_values(support::Program program) {
  auto run = support::start(program);
  run->world().trace().values() = ValueLog(4096);
  return run;
}

/// Each event with values as `kind taken>given`.
std::string noted(const TraceLog& log) {
  std::string all;
  log.for_each(0, UINT64_MAX, [&](const TraceLog::Placed& placed) {
    const EventValues values = log.values().of(placed.number);
    if (values.taken.empty() && values.given.empty()) return true;
    if (placed.event.kind == EventKind::kTaskEnd) return true;
    all.append(event_name(placed.event.kind)).append(" ").append(values.taken);
    all.append(">").append(values.given).append("; ");
    return true;
  });
  return all;
}

Task<> change_an_atomic() {
  const Atomic<int> number(3, "number");
  co_await number.load();
  co_await number.store(4);
  co_await number.add(2);
  co_await number.compare_and_swap(1, 9);
  co_await number.compare_and_swap(6, 9);
}

Task<> send_three(Chan<int> numbers) {
  for (int n = 1; n <= 3; ++n) co_await select(numbers.send(n));
}

Task<> receive_three() {
  const Chan<int> numbers(1, "numbers");
  go(send_three, numbers);
  for (int n = 1; n <= 3; ++n) co_await numbers.recv();
}

Task<> store(Shared<int> variable, int value) {
  co_await variable.store(value);
}

Task<> race_to_write() {
  const Shared<int> variable(0, "variable");
  go(store, variable, 1);
  go(store, variable, 2);
  co_await sleep_for(kSecond);
  co_await variable.load();
}

TEST_CASE("Reads, writes and atomic changes say their values") {
  const auto run = start_with_values(change_an_atomic);
  run->run();
  CHECK(noted(run->world().trace()) ==
        "create >3; read 3>; write >4; write 4>6; read 6>; write 6>9; ");
}

TEST_CASE("Each way through a channel says its value, and the history is the same") {
  const auto run = start_with_values(receive_three);
  run->run(2);
  const ChanView numbers = look(run->world()).chans.at(0);
  CHECK(numbers.items == std::vector<std::string>{"2"});
  CHECK(numbers.offers == std::vector<std::string>{"3"});
  run->run();
  CHECK(noted(run->world().trace()) == "hand-over >1; send >2; take-over 2>3; receive 3>; ");

  const auto plain = support::start(receive_three);
  plain->run();
  CHECK(plain->world().trace().values().bytes() == 0);
  CHECK(plain->world().state().hash() == run->world().state().hash());
}

TEST_CASE("Each branch has its own values, however often it is replayed") {
  const auto run = start_with_values(race_to_write);
  Timeline timeline(*run, {});
  timeline.seek(100);
  timeline.seek(1);
  REQUIRE(timeline.intervene("run-next 3"));
  timeline.seek(100);
  timeline.switch_to(0, 100);
  CHECK(noted(timeline.trace(0)) == "create >0; write >1; write >2; read 2>; ");
  CHECK(noted(timeline.trace(1)) == "create >0; write >2; write >1; read 1>; ");
}

TEST_CASE("The log of values keeps to its budget and cuts long texts between letters") {
  ValueLog log(1000);
  for (uint64_t event = 0; event < 500; ++event) {
    log.append(event, ValueLog::Role::kGiven, std::to_string(event));
  }
  CHECK(log.bytes() < 1100);
  CHECK(log.of(0).given.empty());
  CHECK(log.of(490).given == "490");
  CHECK(log.fork(5).is_new(5, ValueLog::Role::kTaken));

  const std::string start(ValueLog::kTextBytesMax - 1, 'a');
  log.append(500, ValueLog::Role::kTaken, start + "\xC3\xA4");
  CHECK(log.of(500).taken == start + "...");
}

}  // namespace
}  // namespace value_log_test
