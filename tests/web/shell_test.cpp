// The frame around the stage: doors, time, finding, the gallery, the tour, colours.

#include <catch_amalgamated.hpp>
#include <cmath>

#include "tests/web/headless.h"
#include "web/run/time_scale.h"

using namespace web;
using Catch::Matchers::ContainsSubstring;

namespace {

// WCAG 2.2, "contrast ratio".
double contrast(ImU32 a, ImU32 b) {
  const auto luminance = [](ImU32 color) {
    const ImVec4 parts = ImGui::ColorConvertU32ToFloat4(color);
    const auto linear = [](double c) {
      return c <= 0.04045 ? c / 12.92 : std::pow((c + 0.055) / 1.055, 2.4);
    };
    return 0.2126 * linear(parts.x) + 0.7152 * linear(parts.y) + 0.0722 * linear(parts.z) + 0.05;
  };
  return std::max(luminance(a) / luminance(b), luminance(b) / luminance(a));
}

}  // namespace

TEST_CASE("Every colour of text stands out from every ground by 4.5 to 1") {
  const Headless page("s=go/mutex");
  for (const bool is_dark : {true, false}) {
    ui::apply_theme(is_dark);
    const ui::Palette& c = colors;
    for (const ImU32 ink : {c.text, c.muted, c.faint, c.accent, c.running, c.ready, c.waiting,
                            c.sleeping, c.failed, c.done, c.good}) {
      for (const ImU32 ground : {c.ground, c.panel, c.raised}) {
        CAPTURE(is_dark, ink, ground);
        CHECK(contrast(ink, ground) >= 4.5);
      }
    }
    CHECK(contrast(c.on_accent, c.accent) >= 4.5);
  }
}

TEST_CASE("A cluster opens when it runs, unless the link names a step") {
  Headless page(GENERATE("s=k8s/self-healing", "s=k8s/rolling-update", "s=k8s/drain-with-pdb"));
  const auto& cluster = page.app().session().cluster();
  CHECK(cluster.pods().size() >= 3);
  CHECK(cluster.count(sim::k8s::view::PodLook::kReady) == cluster.pods().size());
  CHECK(page.app().session().story_step() == 0);
  page.app().open("s=k8s/self-healing&step=0");
  page.settle();
  CHECK(page.app().session().position() == 0);
}

TEST_CASE("The time line gives time its share, and steps theirs where no time passes") {
  Headless page("s=k8s/self-healing&step=12000");
  TimeScale scale;
  scale.catch_up(page.app().session());
  CHECK(scale.share_of(12'000) ==
        Catch::Approx(static_cast<double>(page.app().session().now().ns) / 450e9));
  page.app().open("s=go/mutex");
  scale.catch_up(page.app().session());
  CHECK(scale.share_of(6) == 0.5);
  for (uint64_t step = 0; step <= 12; ++step)
    CHECK(scale.position_at(scale.share_of(step)) == step);
}

TEST_CASE("A run that is prolonged has the history of one that was as long from the start") {
  Headless page("s=k8s/self-healing&until=10000000000");
  page.click("to-end");
  REQUIRE(page.app().can_prolong());
  page.app().prolong();
  page.app().player.seek(page.app().session().position() + 500);
  page.settle();
  CHECK(page.app().session().now().ns > 10'000'000'000);
  const uint64_t hash = page.app().session().hash();
  page.app().open(page.app().link());
  page.settle();
  CHECK(page.app().session().hash() == hash);
}

TEST_CASE("A link keeps the door and what is selected; the next scenario keeps neither") {
  Headless page("s=net/http-hello&step=20");
  const Selection chosen{.flow = 0, .packet = 3, .thing = "a, b: c&d"};
  page.app().select(chosen, "connections");
  const std::string link = page.app().link();
  page.app().open_scenario("go/mutex");
  CHECK(page.app().desk.door.empty());
  CHECK(page.app().selection == Selection());
  REQUIRE(page.app().open(link));
  CHECK(page.app().desk.door == "connections");
  CHECK(page.app().selection == chosen);
  for (const char* const wrong : {"flow:x", "colour:3", "packet:99999999999"})
    CHECK_FALSE(read_selection(wrong));
}

TEST_CASE("A selection that is not there harms no stage and no panel") {
  for (const std::string scenario :
       {"go/mutex", "net/http-hello", "grpc/deadlines", "k8s/self-healing", "docker/layers"}) {
    Headless page(
        "s=" + scenario +
        "&step=9&sel=goroutine:999,machine:999,object:x,revision:999,flow:999,packet:999,thing:x");
    page.click("door.more");
    CHECK(page.find("events") != nullptr);
  }
}

TEST_CASE("Keys reach nothing that lies behind a tab or behind the gallery") {
  Headless page("s=go/mutex&step=3&p=source");
  CHECK(page.find("kill.1")->is_hidden);
  page.click("tab.goroutines");
  CHECK_FALSE(page.find("kill.1")->is_hidden);
  page.click("home");
  CHECK(page.find("kill.1") == nullptr);
  CHECK(page.find("play") == nullptr);
  page.click("gallery.close");
  CHECK_FALSE(page.find("kill.1")->is_hidden);
}

TEST_CASE("The palette finds scenarios, subjects, panels and settings") {
  Headless page("s=net/http-hello");
  page.click("palette");
  for (const auto& [words, id] : {std::pair("mutex", "open.go/mutex"),
                                  {"deadlock", "open.go/deadlock"},
                                  {"Kubernetes", "open.k8s/self-healing"},
                                  {"kubectl", "show.console"},
                                  {"theme", "theme"},
                                  {"language", "language"},
                                  {"pod", "open.k8s/list-pods"}}) {
    page.post("palette.query", "input", words);
    CAPTURE(words);
    CHECK(page.find(std::string("command.") + id) != nullptr);
    CHECK(page.find("command.film") == nullptr);
  }
}

TEST_CASE("The tour comes to its end for who does as told, and for who only presses on") {
  Headless page("", GENERATE(ImVec2(1366, 650), ImVec2(390, 844)));
  const bool does_as_told = GENERATE(true, false);
  page.press("gallery.tour");
  for (const char* const told :
       {"story.next", "step-back", "tour.next", "door.setup", "knob.LOCKED", "tour.next"}) {
    const std::string before = page.words("tour.title");
    page.press(does_as_told ? told : "tour.next");
    CAPTURE(told);
    CHECK(page.words("tour.title") != before);
  }
  CHECK(page.find("tour") == nullptr);
  CHECK_THAT(page.app().link(), ContainsSubstring("k.LOCKED=false"));
}

TEST_CASE("Commands that read change nothing; others are inputs") {
  Headless page("s=k8s/self-healing&until=10000000000&door=console");
  const Session& session = page.app().session();
  const auto type = [&](const char* line) {
    page.post("console.line", "enter", line);
    REQUIRE_FALSE(page.app().console.answers().empty());
    return page.app().console.answers().back().text;
  };
  const uint64_t hash = session.hash();
  CHECK_THAT(type("k -n kube-system get pods"), ContainsSubstring("coredns"));
  CHECK_THAT(type("help"), ContainsSubstring("slow-link A B DURATION"));
  CHECK_THAT(type("crash node-9"), ContainsSubstring("there is no node"));
  CHECK(type("crash") == "usage: crash NODE");
  CHECK(session.hash() == hash);
  CHECK(session.timeline().branches().size() == 1);
  CHECK(session.timeline().all_inputs().empty());

  CHECK(type("sh -c \"echo one\"") == "one\n");
  CHECK_THAT(type("kubectl scale deployment web --replicas 1"), ContainsSubstring("scaled"));
  CHECK(session.timeline().all_inputs().size() == 2);
  page.click("to-end");
  CHECK_THAT(type("kubectl get deployment web"), ContainsSubstring("1/1"));
  CHECK(session.at_end());

  page.post("console.line", "key", "ArrowUp");
  CHECK(page.find("console.line")->value == "kubectl get deployment web");
}
