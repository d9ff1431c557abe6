// tests/web/session_test.cpp: what the page makes of a run, without a screen: curves, stops, files.

#include "web/run/session.h"

#include <catch_amalgamated.hpp>
#include <numeric>

#include "sim/scenario/gallery.h"
#include "web/run/files.h"
#include "web/run/stops.h"
#include "web/ui/language.h"

using namespace web;

namespace {

std::unique_ptr<Session> open(const char* link_words) {
  std::string problem;
  const auto link = read_link(link_words, problem);
  REQUIRE(link);
  auto session = Session::open(*link, problem);
  INFO(problem);
  REQUIRE(session != nullptr);
  return session;
}

void run_to_end(Session& session) {
  while (session.forward(UINT64_MAX, 1000)) {
  }
}

template <class Value>
uint64_t sum(const Measures& measures, const Value& value) {
  uint64_t out = 0;
  for (const Measures::Bin& bin : measures.bins()) out += value(bin);
  return out;
}

}  // namespace

TEST_CASE("curves count what the trace says, however wide their bins are") {
  const auto session = open("s=net/packet-loss");
  run_to_end(*session);
  const Measures& measures = session->measures();
  uint64_t sent = 0;
  uint64_t dropped = 0;
  uint64_t ran = 0;
  session->world().trace().for_each(0, session->events(), [&](const auto& placed) {
    sent += placed.event.kind == engine::EventKind::kPacketSend;
    dropped += placed.event.kind == engine::EventKind::kPacketDrop;
    ran += placed.event.kind == engine::EventKind::kDispatch;
    return true;
  });
  CHECK(sent > 500);
  CHECK(sum(measures, [](const Measures::Bin& bin) { return bin.sent; }) == sent);
  CHECK(sum(measures, [](const Measures::Bin& bin) { return bin.dropped; }) == dropped);
  CHECK(sum(measures, [](const Measures::Bin& bin) { return bin.ran; }) == ran);
  CHECK(measures.bins().size() <= Measures::kBinsMax);
  CHECK(measures.bins().size() > Measures::kBinsMax / 6);
  const auto now_in = static_cast<size_t>(session->now().ns / measures.width());
  CHECK(now_in + 1 == measures.bins().size());
  CHECK(measures.bins().back().step == session->position());
}

TEST_CASE("where no time passes, curves go along the steps") {
  const auto session = open("s=go/mutex");
  run_to_end(*session);
  const Measures& measures = session->measures();
  CHECK(measures.axis() == Measures::Axis::kSteps);
  uint32_t most = 0;
  for (const Measures::Bin& bin : measures.bins()) most = std::max(most, bin.goroutines);
  CHECK(most == 11);
}

TEST_CASE("a lookout sees events, printed lines and objects of a cluster") {
  const auto first_stop = [](Session& session, const char* words) {
    Lookout lookout(session, {Query(words)});
    std::string met;
    while (met.empty() && session.forward(1, 1000)) met = lookout.look(session);
    return met;
  };
  const auto session = open("s=go/waitgroup");
  CHECK(first_stop(*session, "timer 1s") == "timer fires at 1s");
  CHECK(first_stop(*session, "no such thing").empty());
  const auto printing = open("s=go/mutex");
  CHECK(first_stop(*printing, "prints counter: 10") == "go-mutex prints Counter: 10");
  const auto cluster = open("s=k8s/crash-loop");
  CHECK(first_stop(*cluster, "\"node node-\" created") == "Node node-1 is created");
}

TEST_CASE("a run comes back from its file") {
  const auto session =
      open("s=go/mutex&seed=7&policy=random&k.GOROUTINES=3&i=4,0,run-next%203&step=6");
  const auto entry = sim::scenario::find_in_gallery("go/mutex");
  const File file = run_as_file(*session, std::string(entry->text));
  CHECK(file.name == "go-mutex-seed-7.run.json");
  REQUIRE(is_run_file(file.text));
  std::string problem;
  auto link = read_run(file.name, file.text, problem);
  REQUIRE(link);
  CHECK(link->text.empty());
  CHECK(link->knobs == std::vector<std::pair<std::string, std::string>>{{"GOROUTINES", "3"}});
  link->step = 6;
  const auto again = Session::open(*link, problem);
  REQUIRE(again != nullptr);
  CHECK(again->hash() == session->hash());
  CHECK_FALSE(read_run("x.json", "{\"format\": 3}", problem));
  CHECK(problem.find("x.json") != std::string::npos);
  CHECK_FALSE(is_run_file("title: x"));
}

TEST_CASE("words are said in the reader's language") {
  CHECK(ui::tr("Go on") == "Go on");
  ui::set_language("zh-CN");
  CHECK(ui::tr("Go on") == "\u7ee7\u7eed");
  CHECK(ui::tr("Step 1,234") == "\u7b2c 1,234 \u6b65");
  CHECK(ui::tr("Show: Charts") == "\u663e\u793a\uff1a\u56fe\u8868");
  CHECK(ui::tr("nobody has translated this") == "nobody has translated this");
  ui::set_language("en-GB");
  CHECK(ui::language() == "en");
}
