// tests/web/network_test.cpp: what is derived from packets and calls, and how it is found by words.

#include <algorithm>
#include <catch_amalgamated.hpp>

#include "web/run/calls.h"
#include "web/run/search.h"
#include "web/run/sequence.h"

namespace web::network_test {
namespace {

using Catch::Matchers::ContainsSubstring;

std::unique_ptr<Session> played(const std::string& words, uint64_t steps = UINT64_MAX) {
  std::string problem;
  auto session = Session::open(read_link(words, problem).value_or(Link()), problem);
  REQUIRE(problem.empty());
  REQUIRE(session != nullptr);
  session->seek(steps);
  return session;
}

Sequence sequence_of(const Session& session) {
  Sequence sequence;
  sequence.catch_up(session.capture(), session.conversations(), session.position());
  return sequence;
}

std::string first_found(const Session& session, const char* words) {
  const auto found = search(session, Query(words), 1, session.position());
  return found.empty() ? "" : found.front().sentence;
}

/// The last byte of the call's request, which is the number of a shop's order.
size_t order_on_wire(const Session& session, const Call& call) {
  for (const Flow& flow : session.conversations().flows()) {
    for (const Exchange& exchange : flow.decoding.exchanges) {
      if (flow.client != call.client || exchange.stream != call.stream) continue;
      const size_t place = flow.packet_with(Side::kClient, exchange.request_end - 1);
      const uint64_t offset = flow.packets[session.conversations().seat_of(place).packet].offset;
      const std::string& wire = session.capture().packets()[place].packet->wire;
      return static_cast<uint8_t>(
          wire.at(header_bytes(wire) + static_cast<size_t>(exchange.request_end - 1 - offset)));
    }
  }
  return 0;
}

TEST_CASE("each call lies in the tree of the order that its bytes name") {
  const auto session = played(std::string("s=grpc/deadlines&policy=") + GENERATE("fifo", "random"));
  const Calls& calls = session->calls();
  REQUIRE(calls.trees().size() == 40);
  CHECK(calls.trees()[6].name == "order 7");
  CHECK(calls.calls().size() > 200);
  for (const Call& call : calls.calls()) {
    if (call.stream != 0) REQUIRE(order_on_wire(*session, call) == call.tree + 1);
    REQUIRE(call.ended.by(session->position()));
    REQUIRE(call.caller == (call.level == 0 ? "customers" : calls.calls()[call.parent].callee));
  }
}

TEST_CASE("a branch keeps the calls of its past, and a crash ends those of its machine") {
  const auto session = played("s=grpc/deadlines", 1500);
  const auto past = [&] {
    std::string all;
    for (const Calls::News& news : session->calls().news()) {
      if (news.step <= 1500) all += session->calls().sentence(news);
    }
    return all;
  };
  const std::string before = past();
  REQUIRE(session->intervene("crash stock"));
  session->seek(UINT64_MAX);
  CHECK(past() == before);
  CHECK_THAT(first_found(*session, "process has ended"), ContainsSubstring("stock to database"));
}

TEST_CASE("a goroutine that does not listen to its context works in vain") {
  const bool listens = GENERATE(true, false);
  const auto session = played(std::string("s=go/context&k.DATABASE_MS=500&k.LISTENS=") +
                              (listens ? "true" : "false"));
  const auto& all = session->calls().calls();
  const auto database = std::ranges::find(all, "database", &Call::name);
  REQUIRE(database != all.end());
  CHECK(all[database->parent].name == "request");
  CHECK(database->status == "context deadline exceeded");
  CHECK(database->in_vain(session->position(), session->now()) ==
        (listens ? 0 : 380) * engine::kMillisecond);
  CHECK(all.back().reason == "the user has left");
}

TEST_CASE("no line of a sequence depends on what comes later") {
  const Sequence early = sequence_of(*played("s=http2/multiplexing", 2500));
  const Sequence whole = sequence_of(*played("s=http2/multiplexing"));
  REQUIRE(early.lines().size() > 100);
  for (size_t i = 0; i < early.lines().size(); ++i) {
    REQUIRE(early.lines()[i].sent.depth == whole.lines()[i].sent.depth);
    REQUIRE(whole.lines()[i].ended.depth > whole.lines()[i].sent.depth);
  }
}

TEST_CASE("streams are open at once, and only a lossy link holds them up") {
  const auto session = played("s=http2/multiplexing");
  const Sequence sequence = sequence_of(*session);
  CHECK(sequence.lanes().size() == 4 * 32);
  size_t held = 0;
  uint32_t slots[2] = {};
  for (const Sequence::Lane& lane : sequence.lanes()) {
    const Flow& flow = session->conversations().flows()[lane.flow];
    uint32_t& most = slots[flow.decoding.protocol == "HTTP/2" ? 1 : 0];
    most = std::max(most, lane.slot + 1);
    REQUIRE(lane.ended.step <= session->position());
    REQUIRE(!lane.failed);
    if (session->names().node(flow.client_machine) == "near") REQUIRE(lane.held.empty());
    held += lane.held.size();
  }
  CHECK(slots[0] == 6);
  CHECK(slots[1] == 32);
  CHECK(held > 0);
  CHECK(session->network().row() == std::vector<uint32_t>{2, 1, 3});
}

TEST_CASE("a slow reader's window is used up and never exceeded") {
  const Sequence sequence = sequence_of(*played("s=grpc/streaming"));
  CHECK(std::ranges::max(sequence.lines(), {}, &Sequence::Line::window_used).window_used == 65'535);
}

TEST_CASE("the words of stories are found, in sentences that have them") {
  const auto shop = played("s=grpc/deadlines");
  CHECK_THAT(first_found(*shop, "deadline"), ContainsSubstring("DeadlineExceeded"));
  CHECK_THAT(first_found(*shop, "DEADLINE_EXCEEDED"), ContainsSubstring("DeadlineExceeded"));
  CHECK_THAT(first_found(*shop, "timeout"), ContainsSubstring("grpc-timeout"));
  CHECK_THAT(first_found(*shop, "refused"), ContainsSubstring("is refused: ResourceExhausted"));
  CHECK_THAT(first_found(*shop, "RST_STREAM cancelled"), ContainsSubstring("RST_STREAM CANCEL"));
  CHECK_THAT(first_found(*shop, "grpc-status 8"), ContainsSubstring("8 ResourceExhausted"));
  CHECK_THAT(first_found(*shop, "retries"), ContainsSubstring("retry 1"));
  CHECK(first_found(*played("s=net/http-hello"), "200") == "server → client · 200 OK · /World");
  CHECK(first_found(*played("s=net/mtls"), "hello") == "client → server · ClientHello");
  CHECK(!Query("503").matches("timer fires at 1.503s, 503ms, 2,503 or 15030"));
}

}  // namespace
}  // namespace web::network_test
