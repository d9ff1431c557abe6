// sim/gateway/http2_requests.h: the requests of an HTTP/2 connection, as a bystander reads them.
//
// Concept: it follows the client's frames and its table of header fields, and the server's frames
// as far as to know where one ends. It takes more than a simulated server does, so what it cannot
// read ends the connection there, and the client hears the server's own reason.
// Source: RFC 9113, sections 4.3, 6.2, 6.10 and 8.3.1.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/http2/frame.h"
#include "sim/http2/hpack.h"

namespace sim::gateway {

class Http2Requests {
 public:
  Http2Requests();

  /// What the client sent next, behind its preface. It stays valid until next() gives nothing.
  void from_client(std::string_view bytes);
  /// What the server sent next.
  void from_server(std::string_view bytes);
  /// The fields of the next request, or of a trailer.
  [[nodiscard]] std::optional<std::vector<http2::HeaderField>> next();
  /// Frames that answer the last request with 403 and end the connection. None while the server is
  /// amid a frame of its own.
  [[nodiscard]] std::string forbid(std::string_view body) const;

 private:
  http2::FrameReader client_;
  http2::FrameReader server_;
  http2::HpackDecoder decoder_;
  std::string block_;
  uint32_t stream_ = 0;
  uint64_t server_unfinished_bytes_ = 0;
  bool is_lost_ = false;
};

}  // namespace sim::gateway
