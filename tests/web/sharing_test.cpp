// What is derived from the deeds of goroutines: lost updates, circles, the ways of values.

#include "web/run/sharing.h"

#include <catch_amalgamated.hpp>

#include "engine/sync/atomic.h"
#include "tests/support/simulate.h"
#include "web/run/session.h"

namespace web::sharing_test {
namespace {

std::unique_ptr<Session> run_to_end(const std::string& words) {
  std::string problem;
  auto session = Session::open(read_link("v=1&s=" + words, problem).value_or(Link()), problem);
  REQUIRE(session != nullptr);
  session->seek(Session::kStepsMax);
  return session;
}

engine::Task<> look_then_add(engine::Atomic<int> number) {
  co_await number.load();
  co_await engine::sleep_for(engine::kSecond);
  co_await number.add(1);
}

engine::Task<> two_that_add() {
  const engine::Atomic<int> number(0, "number");
  engine::go(look_then_add, number);
  engine::go(look_then_add, number);
  co_await engine::sleep_for(2 * engine::kSecond);
}

TEST_CASE("As many updates are found lost as the counter falls short") {
  int failures = 0;
  for (int seed = 1; seed <= 30; ++seed) {
    CAPTURE(seed);
    const auto session =
        run_to_end("go/mutex&policy=random&k.LOCKED=false&seed=" + std::to_string(seed));
    Sharing sharing;
    sharing.catch_up(session->world().trace());
    const std::span<const Access> all = sharing.until(session->position());
    const Access& last_write = all[all.back().base];
    CHECK(last_write.writes == 10);
    CHECK(std::to_string(last_write.kept) == all.back().value);
    CHECK(sharing.losses().empty() == (last_write.kept == 10));
    failures += last_write.kept < 10 ? 1 : 0;
  }
  CHECK(failures > 0);
}

TEST_CASE("Nothing is marked that happens under a lock") {
  for (const std::string name : {"go/mutex", "go/cond", "go/rwmutex"}) {
    const auto session = run_to_end(name + "&policy=random");
    Sharing sharing;
    sharing.catch_up(session->world().trace());
    CHECK(sharing.losses().empty());
    REQUIRE(sharing.until(UINT64_MAX).size() > 10);
    for (const Access& access : sharing.until(UINT64_MAX)) CHECK(access.twin == kNoDeed);
  }
}

TEST_CASE("An atomic addition loses nothing, whatever was read before") {
  const auto run = support::start(two_that_add);
  run->world().trace().values() = engine::ValueLog(4096);
  run->run();
  Sharing sharing;
  sharing.catch_up(run->world().trace());
  CHECK(sharing.until(UINT64_MAX).back().kept == 2);
  CHECK(sharing.losses().empty());
}

TEST_CASE("A value that leaves a buffer is traced to where it was put in") {
  const auto session = run_to_end("go/worker-pool&k.STOP_MS=600");
  const RecentSteps recent = recent_steps(session->world().trace(), session->events());
  size_t traced = 0;
  for (const Deed& deed : recent.deeds) {
    if (deed.put == kNoDeed) continue;
    CHECK(recent.deeds[deed.put].value == deed.value);
    CHECK(session->names().task(recent.deeds[deed.put].task) == "submit");
    ++traced;
  }
  CHECK(traced > 10);
}

TEST_CASE("The circle of waiting outlasts the deadlock, and is not there before it closes") {
  const auto session = run_to_end("go/dining-philosophers&k.PAUSE_US=10");
  CHECK(session->at_end());
  CHECK(session->view().goroutines.empty());
  CHECK(circle_of_waiting(session->living_view()).size() == 5);
  session->seek(session->position() - 2);
  CHECK(session->last_life() == nullptr);
  CHECK(circle_of_waiting(session->living_view()).empty());
}

TEST_CASE("A goroutine that names itself and ends in one step keeps that name") {
  const auto session = run_to_end("go/errgroup");
  CHECK(session->names().task(session->history().lanes().back().task) == "page-6");
}

}  // namespace
}  // namespace web::sharing_test
