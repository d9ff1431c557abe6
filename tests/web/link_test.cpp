// tests/web/link_test.cpp: links hold a place in a run, and a scenario that was edited.

#include "web/run/link.h"

#include <catch_amalgamated.hpp>

#include "web/run/packed.h"

using namespace web;

TEST_CASE("A text comes back from its letters") {
  std::string noise;
  for (int i = 0; i < 5000; ++i) noise += static_cast<char>(i * i * 31 >> 3);
  for (const std::string& text : {std::string(), std::string("a"), std::string(9000, 'x'), noise}) {
    const std::string letters = packed(text);
    CHECK(letters.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
                                    "0123456789-_") == std::string::npos);
    CHECK(unpacked(letters, 9000) == text);
  }
  CHECK(packed(std::string(9000, 'x')).size() < 60);
}

TEST_CASE("Letters that are damaged, or stand for too much, are refused") {
  const std::string letters = packed("a scenario, a scenario, a scenario");
  CHECK_FALSE(unpacked(letters.substr(0, letters.size() - 4), 1000));
  CHECK_FALSE(unpacked("no letters!", 1000));
  CHECK_FALSE(unpacked(packed(std::string(1001, 'x')), 1000));
}

TEST_CASE("A link says the same after it was read") {
  Link link;
  link.scenario = "go/mutex";
  link.text = "title: Mine\nworkloads: [{image: \"orrery/go-mutex:1\"}]\n";
  link.seed = 7;
  link.step = 12;
  link.knobs = {{"GOROUTINES", "3"}};
  link.inputs = {{40, engine::Instant{5}, "kill 1"}};
  link.choices = {{UINT64_MAX, 3, 2, 1}};
  link.bookmarks = {{12, "here, it & that"}};
  link.stops = {"takes -main"};
  std::string problem;
  const auto again = read_link("#" + link_text(link), problem);
  REQUIRE(again);
  CHECK(link_text(*again) == link_text(link));
  CHECK(again->text == link.text);
  CHECK(again->choices == link.choices);
  REQUIRE(again->bookmarks.size() == 1);
  CHECK(again->bookmarks[0].words == link.bookmarks[0].words);
  CHECK(again->stops == link.stops);
  CHECK_FALSE(read_link("v=1&s=go/mutex&c=1,2,3", problem));
  CHECK_FALSE(read_link("v=1&s=go/mutex&c=1,2,3,4,5", problem));
  CHECK_FALSE(read_link("v=1&s=go/mutex&b=here", problem));
  CHECK_FALSE(read_link("v=1&s=go/mutex&t=AAAA", problem));
  CHECK(problem == "the link's scenario is damaged; was a part of the link lost?");
}
