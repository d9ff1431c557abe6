// tests/web/cluster_stage_test.cpp: moments of clusters and containers on their stages, and the
// causes that Why finds for them.

#include <catch_amalgamated.hpp>

#include "tests/web/headless.h"
#include "web/run/causes.h"
#include "web/stages/parts/cluster_layout.h"

namespace web::cluster_stage_test {
namespace {

using Catch::Matchers::ContainsSubstring;

void go_to(Headless& page, double seconds) {
  page.app().player.hurry(
      [=](const Session& s) { return static_cast<double>(s.now().ns) >= seconds * 1e9; });
  page.settle();
}

std::unique_ptr<Session> open_run(std::string_view link) {
  std::string problem;
  auto session = Session::open(read_link(link, problem).value(), problem);
  REQUIRE(session != nullptr);
  return session;
}

void go_to(Session& session, int64_t seconds) {
  session.forward(UINT64_MAX, 1e9,
                  [&] { return session.now().ns >= seconds * engine::kSecond.ns; });
}

std::string causes_text(const Session& session, const std::string& key) {
  std::string out;
  for (const Cause& cause : causes_of(session, key, 0))
    out += cause.words + " " + cause.quoted + "\n";
  return out;
}

/// Against what orrery/http-load has printed.
void check_tally(const Session& session, const std::string& service, size_t requests) {
  std::string output;
  session.world().output().for_each_until(
      session.position(), [&](const auto&, std::string_view words) { output += words; });
  const auto tally = session.chronicle().traffic().tally(service, session.position());
  CHECK(tally.failed > 0);
  CHECK_THAT(output, ContainsSubstring(" requests " + std::to_string(tally.failed) + " failed"));
  CHECK(tally.answered + tally.failed == requests + 1);  // with the one that found the Service up
}

TEST_CASE("Requests are counted as their client counts them, also after a fork") {
  const std::string service = "/registry/services/default/web";
  const auto session =
      open_run("v=1&s=k8s/rolling-update&k.READINESS=null&k.PRESTOP_SECONDS=0&k.DRAIN=false");
  go_to(*session, 45);
  const auto& before = session->chronicle().traffic();
  REQUIRE_FALSE(before.failures().empty());
  // While a request is on its way.
  session->seek(before.requests()[before.failures().back()].end_step - 1);
  CHECK(before.tally(service, session->position()).failed == before.failures().size() - 1);
  session->intervene("run cp kubectl delete pods -l app=web");
  go_to(*session, 100);
  check_tally(*session, service, 800);

  const auto shop = open_run("v=1&s=edge/offline");
  go_to(*shop, 30);
  shop->intervene("partition shop-1 shop-2");  // connections end without a packet
  go_to(*shop, 260);
  check_tally(*shop, "/registry/services/default/till", 480);
}

TEST_CASE("Causes reach the cut, the crash and the command") {
  const auto shop = open_run("v=1&s=edge/offline");
  go_to(*shop, 230);
  CHECK_THAT(causes_text(*shop, worth_asking(*shop).at(0)),
             ContainsSubstring("Requests that failed") &&
                 ContainsSubstring("the scenario cut the line to shop-"));

  const auto session = open_run("v=1&s=k8s/self-healing");
  go_to(*session, 390);
  size_t explained = 0;
  for (const auto& [key, pod] : session->cluster().pods()) {
    const std::string text = causes_text(*session, key);
    UNSCOPED_INFO(text);
    if (pod.family == "web" && text.ends_with("the scenario took the power from node-2 \n"))
      ++explained;
  }
  CHECK(explained == 2);  // the pod that was there, and the one in its place
  session->intervene("run cp kubectl run wrong --image='no/such:1'");
  go_to(*session, 395);
  CHECK_THAT(causes_text(*session, "/registry/pods/default/wrong"),
             ContainsSubstring("Its kubelet says") && ContainsSubstring("you ran a command"));
}

TEST_CASE("A node without power is shown beside the belief that it is Ready, and can be undone") {
  Headless page("v=1&s=k8s/self-healing");
  go_to(page, 15);
  page.press("stage.break.node-1");
  page.press("menu.crash");
  go_to(page, 25);
  CHECK_THAT(page.words("stage.node.node-1"),
             ContainsSubstring("is: no power") && ContainsSubstring("believed: Ready"));
  CHECK_THAT(page.words("stage.remark.node-1"), ContainsSubstring("gone, but believed Running"));
  const uint64_t digest = page.app().player.session_in_place().arena_digest();
  page.click("stage.node.node-1");
  CHECK(page.app().player.session_in_place().arena_digest() == digest);
  CHECK_THAT(page.words("why."), ContainsSubstring("because you took the power from node-1"));
  page.press("why.2.undo");
  CHECK_THAT(page.words("stage.node.node-1"), ContainsSubstring("up and running"));
}

TEST_CASE("Ctrl+Enter applies a manifest, and old pods are told from new ones") {
  Headless page("v=1&s=k8s/rolling-update");
  go_to(page, 15);
  page.press("stage.owner", ImGuiMouseButton_Right);
  page.press("menu.objects");
  page.press("object.edit");
  std::string manifest = page.find("object.draft")->value;
  page.post("object.draft", "input", "kind: [");
  page.post("object.draft", "key", "Run");
  CHECK_THAT(page.words("object.answer"), ContainsSubstring("error"));
  page.post("object.draft", "input", manifest.replace(manifest.find("3000"), 4, "9000"));
  CHECK(page.find("object.answer") == nullptr);
  page.post("object.draft", "key", "Run");
  go_to(page, 18);
  CHECK_THAT(page.words("stage.aside"), ContainsSubstring("4 old, 2 new"));
  CHECK_THAT(page.words("stage.pod."), ContainsSubstring("Version 1, an old one") &&
                                           ContainsSubstring("Version 2, the newest"));
}

TEST_CASE("Pods without a node move no card, and the filter that said no is named") {
  Headless page("v=1&s=k8s/scheduler-xray");
  go_to(page, 8);
  const ui::Node before = *page.find("stage.node.gpu");
  go_to(page, 15);
  CHECK_THAT(page.words("stage.waiting"), ContainsSubstring("Waiting for a node: 2"));
  CHECK(page.find("stage.node.gpu")->x == before.x);
  CHECK(page.find("stage.node.gpu")->y == before.y);
  page.press("stage.pod.default.forgot-the-toleration");
  CHECK_THAT(page.words("stage.remark.gpu"), ContainsSubstring("TaintToleration says no"));
  CHECK_THAT(page.words("stage.remark.small"), ContainsSubstring("NodeAffinity says no"));
}

TEST_CASE("A pod's menu shows its logs and deletes it") {
  Headless page("v=1&s=k8s/list-pods");
  go_to(page, 25);
  page.press("stage.pod.default.list-pods", ImGuiMouseButton_Right);
  page.press("menu.logs");
  CHECK_THAT(page.words("console."), ContainsSubstring("Name: list-pods"));
  page.click("stage.pod.default.list-pods.menu");
  page.press("menu.delete");
  go_to(page, 28);
  CHECK(page.find("stage.pod.default.list-pods") == nullptr);
}

TEST_CASE("Among many nodes, one that fails gets a card") {
  Headless page("v=1&s=k8s/scale&k.NODES=50&k.PODS=60");
  go_to(page, 15);
  CHECK(page.find("stage.node.node-37") == nullptr);
  page.app().player.intervene("pause node-37");
  page.settle();
  CHECK_THAT(page.words("stage.node.node-37"), ContainsSubstring("is: paused"));
}

TEST_CASE("Each story's subject is on its stage") {
  struct Moment {
    const char* link;
    double seconds;
    const char* words;
  };
  const Moment moment = GENERATE(values<Moment>({
      {"k8s/high-availability", 45, "gone, still holds it"},
      {"k8s/autoscale", 75, "target 50 %"},
      {"k8s/drain-with-pdb", 50, "2 must stay, 0 may go now"},
      {"k8s/crash-loop", 60, "From one restart to the next"},
      {"k8s/list-pods", 25, "Service kubernetes\nanswered: 1,"},
      {"edge/offline", 130, "runs on, but is believed not ready"},
      {"docker/oom-kill", 15, "OOM kill, exit code 137\nrestarts: 4"},
      {"docker/cpu-throttle", 60, "limit 20 %\ntimes throttled"},
      {"docker/oom-kill", 2, "once for 2 images"},
      {"go/mutex&stage=containers", 0, "no image and no container"},
      {"go/mutex&stage=cluster", 0, "no Kubernetes cluster"},
  }));
  Headless page(std::string("v=1&s=") + moment.link);
  go_to(page, moment.seconds);
  CHECK_THAT(page.words("stage."), ContainsSubstring(moment.words));
}

TEST_CASE("A container is killed by its menu, and runs again a step before") {
  Headless page("v=1&s=docker/oom-kill");
  go_to(page, 2);
  const uint64_t before = page.app().session().position();
  page.press("stage.container.0");
  page.press("menu.kill");
  CHECK_THAT(page.words("stage.container.0"), ContainsSubstring("neighbour\nexit code 137"));
  page.app().player.seek(before);
  const uint64_t digest = page.app().player.session_in_place().arena_digest();
  page.settle();
  CHECK(page.app().player.session_in_place().arena_digest() == digest);
  CHECK_THAT(page.words("stage.container.0"), ContainsSubstring("neighbour\nrunning"));
}

TEST_CASE("A pod keeps its seat, and one that is yet to come leaves no trace") {
  sim::k8s::view::PodView first;
  sim::k8s::view::PodView second;
  first.key = "a";
  second.key = "b";
  stages::cluster_parts::Seats seats;
  seats.follow({&first, &second}, {10}, 0);
  seats.follow({&second}, {20}, 0);
  CHECK(seats.all().at(0).gone_at.has_value());
  CHECK(seats.all().at(1).pod.key == "b");
  seats.follow({&first}, {5}, 0);
  REQUIRE(seats.all().size() == 1);
  CHECK_FALSE(seats.all()[0].gone_at.has_value());
}

}  // namespace
}  // namespace web::cluster_stage_test
