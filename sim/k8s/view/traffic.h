// sim/k8s/view/traffic.h: requests to Services: which pod got each, and what became of it.
//
// Concept: read off the wire, step by step, so it holds for any program. A request begins with a
// connection to a Service's address, or with another HTTP/1 request on it. It is answered when the
// first bytes come back; it fails by a status of 500 or more, or if the connection ends before.
// Failures count from a Service's first answer on: until then clients wait for it to come up.
// Entries carry their steps, so any earlier position can be shown. Lifetime: host memory.
// Not modelled: datagrams; node ports; streams of HTTP/2, whose connection counts as one request;
// what pods of kube-system ask; requests that fail before they connect, as for want of an answer
// from DNS. Bounded: beyond kRequestsMax nothing is added.

#pragma once

#include <map>
#include <string>
#include <vector>

#include "engine/world/world.h"
#include "sim/net/packet.h"

namespace sim::k8s::view {

class Traffic {
 public:
  static constexpr size_t kRequestsMax = 200'000;
  static constexpr uint64_t kNever = UINT64_MAX;

  enum class Outcome : uint8_t { kAnswered, kStatus, kRefused, kBroken, kGivenUp };
  struct Request {
    size_t route = 0;
    uint64_t step = 0;
    engine::Instant at;
    uint64_t end_step = kNever;
    engine::Instant end_at = {};
    Outcome outcome = Outcome::kAnswered;  // once it has ended
    int status = 0;                        // of HTTP
    // How its packets are known.
    net::Address client = {};
    uint32_t seq = 0;
    uint64_t answer_step = kNever;  // in which the first packet of the answer left
    uint64_t answer_hash = 0;
    uint32_t answer_seq = 0;
  };
  /// From a client through a Service to a pod. They are named by their keys; a machine is by that
  /// of its node.
  struct Route {
    std::string client;
    std::string service;
    std::string server;  // empty: the Service had nobody
    net::Address asked;
    net::Address backend;
    uint64_t first_step = 0;
    /// Places among the requests, in the order of their ends.
    std::vector<size_t> answered = {};
    std::vector<size_t> failed = {};
  };
  struct Tally {
    size_t answered = 0;
    size_t failed = 0;
    const Request* last_failed = nullptr;
  };

  /// Reads what the step just taken has sent.
  void read_step(const engine::World& world);
  /// The packet with that hash has arrived in this step.
  void arrived(const engine::World& world, uint64_t hash);
  void forget_after(uint64_t step);

  /// In the order of their beginnings.
  [[nodiscard]] const std::vector<Request>& requests() const { return requests_; }
  [[nodiscard]] const std::vector<Route>& routes() const { return routes_; }
  /// Of the Service or the server with that key, as it was at `position`.
  [[nodiscard]] Tally tally(std::string_view key, uint64_t position) const;
  /// Of all routes, in the order of their ends.
  [[nodiscard]] const std::vector<size_t>& failures() const { return failures_; }

 private:
  void sent(const engine::World& world, const net::Packet& packet, uint64_t hash);
  void connect(const engine::World& world, net::Address client, net::Address backend, uint32_t seq);
  void begin(const engine::World& world, size_t route, net::Address client, uint32_t seq);
  void end(const engine::World& world, size_t place, Outcome outcome);
  Request* latest(net::Address client, net::Address backend);

  std::vector<Request> requests_;
  std::vector<Route> routes_;
  std::map<net::Address, size_t> latest_;  // by client
  std::vector<size_t> open_;
  std::vector<size_t> failures_;
  engine::Instant looked_at_;  // for connections that have ended without a packet
};

}  // namespace sim::k8s::view
