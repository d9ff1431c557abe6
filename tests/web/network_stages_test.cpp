// tests/web/network_stages_test.cpp: moments of the stages of messages and of calls.

#include <catch_amalgamated.hpp>

#include "tests/web/headless.h"
#include "web/app/find.h"

namespace web::network_stages_test {
namespace {

using Catch::Matchers::ContainsSubstring;

void find(Headless& page, const char* words) {
  find_words(page.app(), words);
  page.settle();
  if (page.find("door.close") != nullptr) page.click("door.close");  // of a packet that was found
}

std::string id_of(const Headless& page, std::string_view prefix, std::string_view words) {
  for (const ui::Node& node : page.nodes()) {
    if (node.id.starts_with(prefix) && node.label.find(words) != std::string::npos) return node.id;
  }
  FAIL("nothing says " << words << " in " << page.words(prefix));
  return {};
}

TEST_CASE("a packet is named by what it carries, and opens its bytes") {
  Headless page("s=net/http-hello&stage=messages", GENERATE(ImVec2(1366, 650), ImVec2(390, 844)));
  CHECK(page.words("stage.packet").empty());
  CHECK_THAT(page.words("stage.programs"), ContainsSubstring("hello-http"));
  find(page, "GET /World");
  CHECK_THAT(page.words("stage.packet"),
             ContainsSubstring("SYN ACK") && !ContainsSubstring("200 OK"));
  page.press(id_of(page, "stage.packet", "GET /World"));
  CHECK_THAT(page.words("bytes"), ContainsSubstring("GET /World HTTP/1.1"));
}

TEST_CASE("a link is cut and a machine crashed from the stage") {
  Headless page("s=net/http-hello&stage=messages");
  page.press("stage.link.server.client");
  page.click("menu.cut");
  find(page, "SYN");
  CHECK_THAT(page.words("stage.lost"), ContainsSubstring("cut off"));
  page.press("stage.machine.server", ImGuiMouseButton_Right);
  page.click("menu.crash");
  CHECK_THAT(page.words("stage.machine.server"), ContainsSubstring("no power"));
}

TEST_CASE("what was lost is sent again, beside the window") {
  Headless page("s=net/packet-loss&stage=messages");
  find(page, "retransmission");
  CHECK_THAT(page.words("stage.packet"), ContainsSubstring("sent again: bytes"));
  CHECK_THAT(page.words("stage.aside"), ContainsSubstring("1 sent again"));
  CHECK_THAT(page.words("stage.gauge"), ContainsSubstring("Congestion window"));
}

TEST_CASE("an order is picked, and a call followed to its packet") {
  Headless page("s=grpc/deadlines&stage=calls");
  find(page, "refused");
  CHECK_THAT(page.words("stage.call"),
             ContainsSubstring("ResourceExhausted") && !ContainsSubstring("try 2"));
  find(page, "retry");
  CHECK_THAT(page.words("stage.row.2"), ContainsSubstring("stock → database · Ask · 2 tries"));
  page.press("stage.tree.0");
  CHECK_THAT(page.words("stage.title"), ContainsSubstring("order 1"));
  page.press(id_of(page, "stage.call", "OK · 400ms left"));
  CHECK_THAT(page.words("bytes"), ContainsSubstring("grpc-timeout"));
}

TEST_CASE("words that do not follow are found in the past, and listed") {
  Headless page("s=go/context&stage=calls");
  find(page, "user has left");
  CHECK_THAT(page.words("stage.title"), ContainsSubstring("request 2"));
  find(page, "\"context request\" timeout");
  CHECK(page.app().session().now().ns == 120 * engine::kMillisecond.ns);
  page.app().desk.show("events");
  page.settle();
  page.post("events.search", "set", "timeout");
  page.click(id_of(page, "found.", "the cache is slow"));
  CHECK(page.app().session().now().ns == 20 * engine::kMillisecond.ns);
  page.post("events.search", "set", "");
}

}  // namespace
}  // namespace web::network_stages_test
