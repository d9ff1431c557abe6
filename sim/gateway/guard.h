// sim/gateway/guard.h: keeps web pages that a user has open away from what is served.
//
// Concept: a browser lets any site send requests to a port of this machine, and a site whose name
// turns into 127.0.0.1 (DNS rebinding) may even read the answers. Both are told by what no page can
// change: the fields Host and Origin. Clients that are no browsers name the address that they
// connect to, and no Origin. The guard reads along and changes nothing of what it lets through.
// It reads HTTP/1.1 and HTTP/2. TLS passes unread: browsers trust no simulated certificate.
// Source: RFC 9110, section 7.2; RFC 6454, section 7; `kubectl proxy --accept-hosts`.

#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/gateway/http2_requests.h"
#include "sim/http/parser.h"
#include "sim/scenario/scenario.h"

namespace sim::gateway {

/// What clients may call the machines of a scenario. One with a dot in front means all names that
/// end with it.
std::vector<std::string> simulated_names(const scenario::Scenario& scenario);

/// Reads along what one client sends.
class Guard {
 public:
  /// `names` outlives this.
  explicit Guard(const std::vector<std::string>& names) : names_(names) {}

  /// Takes what came next. Nothing: it may go on to the simulated server. Otherwise the request
  /// that ends there may not, nor may anything after it, and this is the last that the client is
  /// sent.
  std::optional<std::string> take(std::string_view bytes);
  /// Takes what the simulated server sent next.
  void take_answer(std::string_view bytes);

 private:
  std::optional<std::string> take_http1(std::string_view bytes);
  std::optional<std::string> take_http2(std::string_view bytes);
  /// Why not, or nothing.
  [[nodiscard]] std::string problem(const http::Header& header) const;
  [[nodiscard]] bool is_simulated(std::string_view name) const;

  const std::vector<std::string>& names_;
  http::Parser parser_{http::Parser::Kind::request};
  /// What comes is not HTTP/1.1, or not any more.
  bool looks_away_ = false;
  Http2Requests http2_;
  /// What has yet to come of HTTP/2's preface.
  std::string_view preface_ = http2::kClientPreface;
  bool may_be_http2_ = true;
};

}  // namespace sim::gateway
