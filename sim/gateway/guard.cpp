#include "sim/gateway/guard.h"

#include <fmt/format.h>

#include <algorithm>

#include "sim/net/address.h"
#include "sim/scenario/wording.h"
#include "sim/text/ascii.h"

namespace sim::gateway {
namespace {

// The host of `host:port`, `host` or `[address]:port`, without the dot that may end a full name.
std::string_view host_of(std::string_view authority) {
  if (authority.starts_with('[')) return authority.substr(0, authority.find(']') + 1);
  std::string_view host = authority.substr(0, authority.find(':'));
  if (host.ends_with('.')) host.remove_suffix(1);
  return host;
}

bool is_address(std::string_view host) {
  return host.starts_with('[') || net::parse_ip(host).has_value();
}

// RFC 6761, section 6.3: browsers ask nobody what these names mean.
bool is_this_machine(std::string_view host) {
  const auto ip = net::parse_ip(host);
  return (ip && net::is_loopback(*ip)) || host == "[::1]" || host == "localhost" ||
         host.ends_with(".localhost");
}

std::string some_of(const std::vector<std::string>& names) {
  constexpr size_t kMost = 10;
  const auto end = names.begin() + static_cast<ptrdiff_t>(std::min(names.size(), kMost));
  return fmt::format("{}{}", fmt::join(names.begin(), end, ", "),
                     names.size() > kMost ? ", ..." : "");
}

std::string body_of(const std::string& problem) {
  return "orrery serve: " + problem + "\n";
}

std::string response(std::string_view method, const std::string& problem) {
  const std::string body = body_of(problem);
  return fmt::format(
      "HTTP/1.1 403 Forbidden\r\nContent-Type: text/plain; charset=utf-8\r\n"
      "X-Content-Type-Options: nosniff\r\nContent-Length: {}\r\nConnection: close\r\n\r\n{}",
      body.size(), method == "HEAD" ? "" : body);
}

}  // namespace

std::vector<std::string> simulated_names(const scenario::Scenario& scenario) {
  std::vector<std::string> names;
  for (const scenario::Node& node : scenario.topology.nodes) names.push_back(node.name);
  if (scenario.kubernetes) {
    names.insert(names.end(), {"kubernetes", "kubernetes.default", ".svc", ".cluster.local"});
  }
  return names;
}

bool Guard::is_simulated(std::string_view name) const {
  return std::any_of(names_.begin(), names_.end(), [name](std::string_view known) {
    if (!known.starts_with('.')) return text::equal_in_any_case(name, known);
    return name.size() > known.size() &&
           text::equal_in_any_case(name.substr(name.size() - known.size()), known);
  });
}

std::string Guard::problem(const http::Header& header) const {
  for (const std::string_view field : header.values("Host")) {
    const std::string host = text::lowered(host_of(field));
    if (host.empty() || is_address(host) || is_this_machine(host) || is_simulated(host)) continue;
    return fmt::format(
        "the Host is {}, expected an address, localhost or a name of this scenario: {}",
        scenario::in_quotes(host), some_of(names_));
  }
  const std::string authority = text::lowered(header.get("Host"));
  for (const std::string_view field : header.values("Origin")) {
    const std::string origin = text::lowered(field);
    const size_t scheme = origin.find("://");
    const std::string_view from =
        scheme == std::string::npos ? "" : std::string_view(origin).substr(scheme + 3);
    if (!from.empty() &&
        (from == authority || is_this_machine(host_of(from)) || is_simulated(host_of(from)))) {
      continue;
    }
    return fmt::format("the Origin is {}, expected a page of this machine or of this scenario",
                       scenario::in_quotes(field));
  }
  return {};
}

std::optional<std::string> Guard::take(std::string_view bytes) {
  const std::string_view begin = bytes.substr(0, preface_.size());
  may_be_http2_ = may_be_http2_ && preface_.starts_with(begin);
  if (may_be_http2_) preface_.remove_prefix(begin.size());
  return preface_.empty() ? take_http2(bytes.substr(begin.size())) : take_http1(bytes);
}

void Guard::take_answer(std::string_view bytes) {
  if (may_be_http2_) http2_.from_server(bytes);
}

std::optional<std::string> Guard::take_http2(std::string_view bytes) {
  http2_.from_client(bytes);
  while (const auto fields = http2_.next()) {
    http::Header header;
    bool is_head = false;
    for (const http2::HeaderField& field : *fields) {
      if (field.name == ":authority" || field.name == "host") header.add("Host", field.value);
      if (field.name == "origin") header.add("Origin", field.value);
      if (field.name == ":method") is_head = field.value == "HEAD";
    }
    const std::string why = problem(header);
    if (!why.empty()) return http2_.forbid(is_head ? "" : body_of(why));
  }
  return {};
}

std::optional<std::string> Guard::take_http1(std::string_view bytes) {
  using Event = http::Parser::Event;
  while (!looks_away_) {
    switch (parser_.next(bytes)) {
      case Event::head: {
        const http::RequestHead& request = parser_.request();
        const std::string why = problem(request.header);
        if (!why.empty()) return response(request.method, why);
        // Another protocol may follow.
        looks_away_ = request.header.has("Upgrade");
        break;
      }
      case Event::need_bytes:
        return {};
      case Event::closed:
      case Event::refused:
        looks_away_ = true;
        break;
      case Event::body:
      case Event::end:
        break;
    }
  }
  return {};
}

}  // namespace sim::gateway
