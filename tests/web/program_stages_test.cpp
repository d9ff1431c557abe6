// The stages and panels of goroutines at a few moments, read through the mirror.

#include <catch_amalgamated.hpp>

#include "tests/web/headless.h"

namespace web::program_stages_test {
namespace {

using Catch::Matchers::ContainsSubstring;

void go_to(Headless& page, uint64_t step = Session::kStepsMax) {
  page.app().player.seek(step);
  page.settle();
}

void show(Headless& page, const char* panel) {
  page.app().desk.show(panel);
  page.settle();
}

/// Steps on until the stage says so.
bool comes(Headless& page, std::string_view words) {
  while (page.words("stage.").find(words) == std::string::npos) {
    if (page.app().session().at_end()) return false;
    go_to(page, page.app().session().position() + 1);
  }
  return true;
}

TEST_CASE("Lanes show a value when it has moved, and no goroutine before it starts") {
  Headless page("v=1&s=go/channel&stage=lanes");
  show(page, "lanes");
  CHECK(page.find("stage.key") != nullptr);
  CHECK_THAT(page.words("stage.") + page.words("lanes."), !ContainsSubstring("sender"));
  go_to(page, 1);
  CHECK_THAT(page.words("stage."), ContainsSubstring("main: waits to receive from ch"));
  CHECK(page.find("stage.deed.0") == nullptr);
  go_to(page);
  CHECK_THAT(page.words("stage."), ContainsSubstring("main gets 1 from sender over ch"));
  page.press("stage.deed.0");
  CHECK(page.app().session().position() == 2);
}

TEST_CASE("Lanes show a full buffer and what waits to get in") {
  Headless page("v=1&s=go/worker-pool&stage=lanes");
  REQUIRE(comes(page, "jobs: full [4] [5]"));
  CHECK_THAT(page.words("stage."), ContainsSubstring("submit: selects: jobs \xE2\x86\x90 6, stop"));
}

TEST_CASE("Two reads of one value are marked, then the update that is lost") {
  Headless page("v=1&s=go/mutex&stage=variable&policy=random&k.LOCKED=false&seed=3");
  REQUIRE(comes(page, "update is lost"));
  CHECK_THAT(page.words("stage.twins"), ContainsSubstring("both read"));
  CHECK_THAT(page.words("marks"), ContainsSubstring("update lost"));
  go_to(page, page.app().session().position() - 1);
  CHECK(page.find("stage.lost") == nullptr);
  show(page, "events");
  CHECK_THAT(page.words("event"), ContainsSubstring("reads counter: 1"));
}

TEST_CASE("A goroutine's menu lets it run next, and kills its process") {
  Headless page("v=1&s=go/mutex&stage=variable&step=1");
  page.press("stage.goroutine.4", ImGuiMouseButton_Right);
  page.click("menu.run-next");
  CHECK_THAT(page.words("stage."), ContainsSubstring("adder-3 reads counter: 0"));
  page.click("stage.goroutine.2.menu");
  page.click("menu.kill");
  CHECK_THAT(page.words("stage.ending"), ContainsSubstring("killed"));
}

TEST_CASE("At a deadlock the circle stays, on the stage and in the panels") {
  Headless page("v=1&s=go/deadlock&stage=circle");
  go_to(page);
  CHECK_THAT(page.words("stage."), ContainsSubstring("a circle of waiting"));
  CHECK_THAT(page.words("stage."),
             ContainsSubstring("has alice; waits for bob, which bob-to-alice has"));
  CHECK_THAT(page.words("marks"), ContainsSubstring("deadlock"));
  show(page, "goroutines");
  CHECK_THAT(page.words("goroutine."), ContainsSubstring("sync.Mutex.Lock on bob"));
  show(page, "locks");
  CHECK_THAT(page.words("lock."), ContainsSubstring("alice-to-bob"));
  page.click("stage.goroutine.3.menu");
  page.click("menu.go-first");
  CHECK(page.app().session().timeline().branches().size() == 2);
  CHECK(page.app().session().history().ran_in(page.app().session().position()) == 3);
}

TEST_CASE("Late readers queue behind the writer while the early ones are in") {
  Headless page("v=1&s=go/rwmutex&stage=lock");
  REQUIRE(comes(page, "Queue for the lock: writer, late-1, late-2"));
  CHECK_THAT(page.words("stage."), ContainsSubstring("config is held by early-1, early-2"));
  CHECK(comes(page, "config is held by writer"));
  CHECK(comes(page, "version = 2"));
}

TEST_CASE("Who waits for a condition is beside the lock") {
  Headless page("v=1&s=go/cond&stage=lock");
  CHECK(comes(page, "Until not-empty: consumer-1, consumer-2"));
  CHECK(comes(page, "items = [1 3]"));
}

TEST_CASE("Goroutines wait for I/O without threads, and both results stay at the end") {
  Headless page("v=1&s=go/threads-vs-goroutines&stage=cores&k.TASKS=10");
  CHECK(comes(page, "10 in I/O; 0 of them keep a thread"));
  CHECK_THAT(page.words("stage.os.title"), ContainsSubstring("not begun"));
  CHECK(comes(page, "10 in I/O; 10 of them keep a thread"));
  go_to(page);
  CHECK_THAT(page.words("stage.go."), ContainsSubstring("10 done"));
  CHECK_THAT(page.words("stage.os."), ContainsSubstring("threads at most: 11"));
}

TEST_CASE("The source is there before the first step, for a screen reader too") {
  Headless page("v=1&s=go/channel");
  show(page, "source");
  CHECK_THAT(page.words("source.code"), ContainsSubstring("ch.send(1)"));
  CHECK_THAT(page.words("source.line"), ContainsSubstring("main"));
}

TEST_CASE("Lanes of several programs are not all called main") {
  const Headless page("v=1&s=grpc/deadlines&stage=lanes&step=0", {390, 844});
  CHECK_THAT(page.words("stage.goroutine"),
             ContainsSubstring("shop-service@") && !ContainsSubstring("main:"));
}

TEST_CASE("Each stage of goroutines copes with other runs, and leaves their world as it is") {
  const std::string stage = GENERATE("lanes", "variable", "circle", "lock", "cores");
  const std::string run = GENERATE("grpc/greeter", "go/mutex&k.GOROUTINES=300&policy=random",
                                   "go/rwmutex&k.RECURSIVE=true");
  CAPTURE(stage, run);
  Headless page("v=1&s=" + run + "&stage=" + stage, {320, 400});
  for (const uint64_t step : {9U, 2000U, 0U}) {
    page.app().player.seek(std::min(step, page.app().session().known_end()));
    const uint64_t before = page.app().player.session_in_place().arena_digest();
    page.settle();
    CHECK(page.app().player.session_in_place().arena_digest() == before);
    CHECK_FALSE(page.words("stage.").empty());
  }
}

}  // namespace
}  // namespace web::program_stages_test
