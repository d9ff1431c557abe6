// Two worlds in step, and the table over seeds.

#include <catch_amalgamated.hpp>

#include "tests/web/headless.h"

using namespace web;
using Catch::Matchers::ContainsSubstring;

TEST_CASE("A knob keeps the run before beside the new one, with its branches") {
  Headless page("s=go/mutex&seed=3&policy=random&step=3&door=setup");
  App& app = page.app();
  app.player.intervene("kill 1");
  app.player.switch_branch(0);
  page.click("knob.LOCKED");
  REQUIRE(app.experiments.beside() != nullptr);
  CHECK_THAT(page.words("worlds.difference"), ContainsSubstring("no difference yet"));
  for (const uint64_t step : {5, 9, 2}) {
    page.post("scrubber", "set", std::to_string(step));
    CHECK(app.experiments.beside()->position() == step);
  }
  page.click("to-end");
  CHECK_THAT(page.words("worlds.difference"), ContainsSubstring("instead of"));
  CHECK_THAT(page.words("worlds.before"),
             ContainsSubstring("LOCKED=true") && ContainsSubstring("10"));
  CHECK_THAT(page.words("worlds.now"), ContainsSubstring("LOCKED=false") && ContainsSubstring("3"));
  const std::string link = app.link();
  const std::string words = page.words("worlds");
  page.click("worlds.swap");
  CHECK(app.session().timeline().branches().size() == 2);
  app.open(link);
  page.settle();
  CHECK(page.words("worlds") == words);
}

TEST_CASE("Worlds keep step by virtual time, and branches are compared by what happens in them") {
  Headless page("s=net/http-hello&step=8&door=compare");
  App& app = page.app();
  app.player.intervene("crash server");
  page.settle();
  page.click("compare.branch.0");
  for (const char* const step : {"14", "10"}) {
    page.post("scrubber", "set", step);
    CHECK(app.experiments.beside()->now() <= app.session().now());
    CHECK(app.experiments.beside()->timeline().next_instant() >= app.session().now());
  }
  page.click("to-end");
  CHECK_THAT(page.words("compare.before"), ContainsSubstring("200 Hello, World!"));
  CHECK_THAT(page.words("worlds.difference"), ContainsSubstring("server"));
}

TEST_CASE("No experiment is thrown away by the next") {
  Headless page("s=go/mutex&step=2&door=setup");
  for (const char* const seed : {"2", "3", "4"}) {
    page.post("seed", "set", seed);
    page.click("step");
  }
  page.click("setup.compare");
  CHECK_THAT(page.words("compare.run"), ContainsSubstring("seed 1") && ContainsSubstring("seed 2"));
  CHECK(page.app().experiments.beside()->spec().seed == 3);
}

TEST_CASE("The table over seeds finds the lost updates, and a row leads to such a run") {
  Headless page("s=go/mutex&policy=random&door=seeds");
  const Sweep& sweep = page.app().experiments.sweep;
  REQUIRE(sweep.is_done());
  CHECK_THAT(page.words("seeds.row.0"), ContainsSubstring("LOCKED=true: 0 of 100 runs fail"));
  REQUIRE(sweep.title_of(sweep.rows().at(1)) == "LOCKED=false");
  CHECK(sweep.rows()[1].outcomes.at(2).number == 3);  // as the command line has it for seed 3
  page.click("seeds.row.1");
  page.click("to-end");
  CHECK(page.app().session().verdict().kind == sim::scenario::VerdictKind::kInvariantFailed);
  CHECK(sweep.runs_done() == 200);
}

TEST_CASE("A story's experiment compares runs that differ in its knobs alone") {
  Headless page("s=go/mutex");
  page.click("to-end");
  page.click("story.next");
  CHECK(page.find("worlds.now")->label == "Now · LOCKED=false");
  CHECK(page.app().experiments.beside()->spec().policy == engine::Policy::kRandom);
}

TEST_CASE("A difference is told from where it begins") {
  const std::vector<Incident> before{{1, {}, "“Waiting for the rollout to finish: 2 of 4”"}};
  const std::vector<Incident> now{{1, {}, "“Waiting for the rollout to finish: 3 of 4”"}};
  CHECK(first_difference(before, now).value_or(Incident()).words ==
        "“… finish: 3 of 4”, instead of: “… finish: 2 of 4”");
  CHECK_FALSE(first_difference(now, now));
}
