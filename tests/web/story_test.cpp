// The story under the stage, used as a visitor does.

#include <catch_amalgamated.hpp>

#include "tests/web/headless.h"

namespace web::story_test {
namespace {

using Catch::Matchers::ContainsSubstring;

/// Presses the button, which may never move, until it says `label`.
void go_until(Headless& page, std::string_view label) {
  const ui::Node first = *page.find("story.next");
  for (int presses = 0; page.find("story.next")->label != label; ++presses) {
    REQUIRE(presses < 12);
    page.press("story.next");
    CHECK(page.find("story.next")->x == first.x);
    CHECK(page.find("story.next")->y == first.y);
  }
}

}  // namespace

TEST_CASE("the story comes back to a guess, and its button takes the lock away") {
  Headless page("v=1&s=go/mutex", GENERATE(ImVec2(1366, 650), ImVec2(390, 844)));
  page.press("story.answer.1");
  go_until(page, "Take the lock away");
  CHECK(page.find("story.solution")->label == "You said “less”: it was 10");
  page.key(ImGuiKey_Enter);
  CHECK_THAT(page.words("story.was"), ContainsSubstring("LOCKED = false"));
  CHECK_THAT(page.words("story.text"), ContainsSubstring("without a lock"));
  CHECK_FALSE(page.find("story.answer.1")->on);
  page.press("story.answer.1");
  go_until(page, "Try 100 schedules");
  CHECK_THAT(page.words("story.solution"), ContainsSubstring("rightly"));
  page.press("story.next");
  CHECK(page.app().experiments.sweep.rows().at(0).outcomes.size() == 100);
  CHECK(page.find("story.next")->label == "Begin again");
  page.press("story.2");
  CHECK_THAT(page.words("story.text"), ContainsSubstring("an update is lost"));
  CHECK(page.find("story.3") == nullptr);
  page.app().player.step();
  page.settle();
  CHECK(page.find("story.text")->label.starts_with("Earlier: "));
}

TEST_CASE("after the visitor has broken something, only the run speaks") {
  Headless page("v=1&s=net/http-hello");
  page.press("story.next");
  const std::string told = page.words("story.text");
  page.app().player.intervene("partition server client");
  page.settle();
  CHECK(page.find("story.was")->label == "You cut the link between server and client.");
  CHECK(page.find("story.question") == nullptr);
  page.app().player.run_to_end();
  page.settle();
  CHECK(page.app().session().story().size() == 2);
  CHECK_THAT(page.words("story.text"), ContainsSubstring("Never printed: 200 Hello"));
  page.press("story.back");
  CHECK(page.words("story.text") == told);
  go_until(page, "Begin again");
  CHECK_THAT(page.words("story.text"), ContainsSubstring("saved two handshakes"));
}

TEST_CASE("a mistake takes the story's place, and a run without a story tells itself") {
  Headless page("v=1&s=go/channel", {900, 400});
  page.app().draft.write("title: T\nworkloads: 7\n");
  page.app().run_draft();
  page.settle();
  CHECK_THAT(page.words("story.solution"), ContainsSubstring("line 2"));
  page.press("story.next");
  CHECK(page.app().desk.door == "editor");
  page.app().draft.write("title: T\nworkloads: [{image: 'orrery/go-waitgroup:1'}]\n");
  page.app().run_draft();
  page.settle();
  page.press("story.next");
  CHECK(page.find("story.text")->label == "Printed: Hello from goroutine 1");
  go_until(page, "Begin again");
  page.press("story.next");
  CHECK(page.app().session().position() == 0);
}

}  // namespace web::story_test
