#include "sim/k8s/view/traffic.h"

#include <algorithm>

#include "sim/k8s/view/stored.h"
#include "sim/k8s/view/truth.h"
#include "sim/text/ascii.h"

namespace sim::k8s::view {
namespace {

using net::Address;
using net::Segment;

/// Null: nobody has that address, or nothing translates its packets.
const net::Stack* stack_at(const engine::World& world, net::Ip ip) {
  const net::Port* const port = machines_of(world).network().port_of(ip);
  return port == nullptr || port->filter() == nullptr ? nullptr
                                                      : static_cast<const net::Stack*>(port);
}

/// The address that `client` is connecting to, before any translation.
std::optional<Address> dialed_by(const engine::World& world, Address client) {
  const net::Stack* const stack = stack_at(world, client.ip);
  if (stack == nullptr) return {};
  for (auto at = stack->flows().lower_bound({client.port, {}});
       at != stack->flows().end() && at->first.first == client.port; ++at) {
    if (at->second->tcp().state() == net::Tcp::State::kSynSent) return at->first.second;
  }
  return {};
}

std::string key_at(const engine::World& world, net::Ip ip) {
  const net::Cluster& cluster = machines_of(world);
  const net::Port* const port = cluster.network().port_of(ip);
  const net::Cluster::Member* const member = port == nullptr ? nullptr : cluster.find(port->name());
  if (member != nullptr && member->stack->ip() == ip) return std::string(kNodeKeys) + port->name();
  return pod_at(world, ip);
}

void note_answer(const Segment& segment, Traffic::Request& request) {
  using Outcome = Traffic::Outcome;
  constexpr std::string_view kHead = "HTTP/1.1 ";
  constexpr int kServerError = 500;
  const std::string_view bytes = segment.payload.view();
  request.answer_seq = segment.seq;
  request.status = bytes.starts_with(kHead)
                       ? text::whole_number<int>(bytes.substr(kHead.size(), 3)).value_or(0)
                       : 0;
  if (bytes.empty()) {
    const bool refuses = segment.has(Segment::kRst) && segment.ack == request.seq + 1;
    request.outcome = refuses ? Outcome::kRefused : Outcome::kBroken;
  } else {
    request.outcome = request.status < kServerError ? Outcome::kAnswered : Outcome::kStatus;
  }
}

}  // namespace

void Traffic::read_step(const engine::World& world) {
  const uint64_t step = world.state().step;
  const net::Network& network = machines_of(world).network();
  std::vector<const net::Network::Flight*> fresh;
  for (const auto* flight = network.flights().back();
       flight != nullptr && flight->sent_step == step; flight = network.flights().before(*flight)) {
    fresh.push_back(flight);
  }
  for (size_t i = fresh.size(); i-- > 0;) sent(world, fresh[i]->packet, fresh[i]->hash);
  if (network.losses_step() == step) {
    for (const net::Network::Loss& loss : network.losses()) sent(world, loss.packet, loss.hash);
  }
  if (std::exchange(looked_at_, world.state().now) == world.state().now) return;
  for (size_t i = open_.size(); i-- > 0;) {
    const Request& request = requests_[open_[i]];
    const net::Stack* const stack = stack_at(world, request.client.ip);
    if (stack == nullptr ||
        !stack->flows().contains({request.client.port, routes_[request.route].asked})) {
      end(world, open_[i], Outcome::kGivenUp);
    }
  }
}

Traffic::Request* Traffic::latest(Address client, Address backend) {
  const auto found = latest_.find(client);
  if (found == latest_.end()) return nullptr;
  Request& request = requests_[found->second];
  return routes_[request.route].backend == backend ? &request : nullptr;
}

void Traffic::sent(const engine::World& world, const net::Packet& packet, uint64_t hash) {
  if (packet.protocol != net::Protocol::kTcp) return;
  const Segment& segment = packet.tcp;
  if (segment.has(Segment::kSyn)) {
    if (!segment.has(Segment::kAck)) connect(world, packet.from, packet.to, segment.seq);
    return;
  }
  const std::string_view bytes = segment.payload.view();
  if (bytes.empty() && !segment.has(Segment::kFin) && !segment.has(Segment::kRst)) return;
  // A Service without endpoints refuses before the first packet has left.
  if (segment.has(Segment::kRst) && dialed_by(world, packet.to) == packet.from) {
    connect(world, packet.to, packet.from, segment.ack - 1);
  }
  if (Request* const request = latest(packet.to, packet.from)) {
    if (request->end_step != kNever) return;
    if (request->answer_step == kNever) {
      request->answer_step = world.state().step;
      note_answer(segment, *request);
    }
    if (segment.seq == request->answer_seq) request->answer_hash = hash;
  } else if (const Request* const last = latest(packet.from, packet.to)) {
    if (last->end_step == kNever) {
      if (bytes.empty()) end(world, latest_[packet.from], Outcome::kGivenUp);
    } else if (segment.seq - last->seq > 1 &&  // else it is sent again
               bytes.substr(0, bytes.find('\r')).ends_with(" HTTP/1.1")) {
      begin(world, last->route, packet.from, segment.seq);
    }
  }
}

void Traffic::connect(const engine::World& world, Address client, Address backend, uint32_t seq) {
  const Request* const last = latest(client, backend);
  if (last != nullptr && last->seq == seq) return;
  const std::optional<Address> asked = dialed_by(world, client);
  if (!asked || machines_of(world).network().port_of(asked->ip) != nullptr) return;
  Route route{key_at(world, client.ip), {}, key_at(world, backend.ip), *asked, backend,
              world.state().step};
  for (size_t i = routes_.size(); i-- > 0;) {
    const Route& known = routes_[i];
    // A pod that is gone still gets what is sent to its address.
    if (known.asked == route.asked && known.backend == backend && known.client == route.client &&
        (known.server == route.server || route.server.empty())) {
      return begin(world, i, client, seq);
    }
  }
  if (route.client.starts_with(std::string(kPodKeys).append(kSystemSpace))) return;
  const std::string ip = net::ip_text(asked->ip);
  each_stored(world, kServiceKeys, [&](const std::string& key, const Value& service) {
    if (service["spec"]["clusterIP"].text() == ip && namespace_of(service) != kSystemSpace) {
      route.service = key;
    }
  });
  if (route.service.empty()) return;
  routes_.push_back(std::move(route));
  begin(world, routes_.size() - 1, client, seq);
}

void Traffic::begin(const engine::World& world, size_t route, Address client, uint32_t seq) {
  if (requests_.size() >= kRequestsMax) return;
  latest_[client] = requests_.size();
  open_.push_back(requests_.size());
  requests_.push_back({.route = route,
                       .step = world.state().step,
                       .at = world.state().now,
                       .client = client,
                       .seq = seq});
}

void Traffic::arrived(const engine::World& world, uint64_t hash) {
  for (const size_t place : open_) {
    const Request& request = requests_[place];
    if (request.answer_step != kNever && request.answer_hash == hash) {
      return end(world, place, request.outcome);
    }
  }
}

void Traffic::end(const engine::World& world, size_t place, Outcome outcome) {
  Request& request = requests_[place];
  request.end_step = world.state().step;
  request.end_at = world.state().now;
  request.outcome = outcome;
  Route& route = routes_[request.route];
  const auto has_served = [&](const Route& each) {
    return each.service == route.service && !each.answered.empty();
  };
  if (outcome == Outcome::kAnswered) {
    route.answered.push_back(place);
  } else if (std::ranges::any_of(routes_, has_served)) {
    route.failed.push_back(place);
    failures_.push_back(place);
  }
  std::erase(open_, place);
}

void Traffic::forget_after(uint64_t step) {
  while (!failures_.empty() && requests_[failures_.back()].end_step > step) failures_.pop_back();
  while (!routes_.empty() && routes_.back().first_step > step) routes_.pop_back();
  for (Route& route : routes_) {
    for (std::vector<size_t>* ends : {&route.answered, &route.failed}) {
      while (!ends->empty() && requests_[ends->back()].end_step > step) ends->pop_back();
    }
  }
  while (!requests_.empty() && requests_.back().step > step) requests_.pop_back();
  latest_.clear();
  open_.clear();
  for (size_t i = 0; i < requests_.size(); ++i) {
    Request& request = requests_[i];
    latest_[request.client] = i;
    if (request.end_step <= step) continue;
    // An answer that did not come through will be sent again.
    if (request.answer_step > step || request.outcome == Outcome::kGivenUp) {
      request.answer_step = kNever;
    }
    request.end_step = kNever;
    open_.push_back(i);
  }
}

Traffic::Tally Traffic::tally(std::string_view key, uint64_t position) const {
  const auto until = [&](const std::vector<size_t>& ends, uint64_t step) {
    const auto has_ended = [&](size_t place) { return requests_[place].end_step <= step; };
    return static_cast<size_t>(std::ranges::partition_point(ends, has_ended) - ends.begin());
  };
  Tally out;
  for (const Route& route : routes_) {
    if (route.service != key && route.server != key) continue;
    out.answered += until(route.answered, position);
    const size_t failed = until(route.failed, position);
    if (failed == 0) continue;
    out.failed += failed;
    const Request& last = requests_[route.failed[failed - 1]];
    if (out.last_failed == nullptr || last.end_step > out.last_failed->end_step) {
      out.last_failed = &last;
    }
  }
  return out;
}

}  // namespace sim::k8s::view
