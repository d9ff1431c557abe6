// A monkey with a seed presses whatever the page offers. Here, unlike in a browser, ImGui checks
// how it is used; Headless checks that no two things have one id.

#include <catch_amalgamated.hpp>

#include "engine/world/hash.h"
#include "tests/web/headless.h"

using namespace web;

TEST_CASE("Whatever is pressed, at whatever size, the address leads to the same moment") {
  const char* const link = GENERATE(
      "s=go/mutex", "s=go/pipeline", "s=go/dining-philosophers", "s=go/cond", "s=go/context",
      "s=go/threads-vs-goroutines", "s=net/http-hello", "s=docker/oom-kill",
      "s=grpc/deadlines&until=600000000", "s=k8s/self-healing&until=35000000000");
  uint64_t state = engine::hash_bytes(link);
  const auto below = [&state](size_t count) {
    state = state * 6364136223846793005U + 1442695040888963407U;
    return static_cast<size_t>(state >> 33) % count;
  };
  // These leave the scenario, or take seconds.
  const auto is_left_out = [](const std::string& id) {
    return id == "home" || id == "palette" || id == "play" || id == "story.another" ||
           id.ends_with("prolong") || id.ends_with("seeds");
  };
  Headless page(link);
  for (int presses = 0; presses < 120; ++presses) {
    if (below(10) == 0)
      page.resize({static_cast<float>(320 + below(1600)), static_cast<float>(240 + below(840))});
    std::vector<std::string> ids;
    for (const ui::Node& node : page.nodes()) {
      if (node.id == "menu") ids.clear();
      const bool is_button = node.role == ui::Role::kButton || node.role == ui::Role::kToggle;
      if (is_button && node.x >= 0 && !is_left_out(node.id)) ids.push_back(node.id);
    }
    REQUIRE_FALSE(ids.empty());
    const std::string id = ids[below(ids.size())];
    CAPTURE(link, presses, id, page.app().link());
    page.click(id);
  }
  const uint64_t hash = page.app().session().hash();
  CAPTURE(page.app().link());
  REQUIRE(page.app().open(page.app().link()));
  page.settle();
  CHECK(page.app().session().hash() == hash);
}
