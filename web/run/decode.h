// web/run/decode.h: the bytes of packets and connections, in words.
//
// Concept: header_lines() reads a packet's headers; a StreamDecoder is fed with both directions of
// a connection as they were sent and tells what each range of bytes means, and which requests and
// responses they make up. A protocol is one StreamDecoder; decoder_for() picks it by the first
// bytes. Offsets count the bytes of a direction from 0. Pure; wrong bytes are put into words too.

#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace web {

/// What a range of bytes means. An empty range: a detail of the line before.
struct DecodedLine {
  uint64_t begin = 0;
  uint64_t end = 0;
  std::string text;
};

/// The fields of the IP and TCP or UDP headers. Offsets count from the IP header.
std::vector<DecodedLine> header_lines(std::string_view wire);
/// How long those headers are.
size_t header_bytes(std::string_view wire);

/// Who opened a connection, and who answered.
enum class Side : uint8_t { kClient, kServer };
constexpr Side other(Side side) {
  return side == Side::kClient ? Side::kServer : Side::kClient;
}

/// A request with its response. Ends are 0 until they are known.
struct Exchange {
  std::string request;        // `GET /hello`
  std::string response = {};  // `200 OK`
  uint32_t stream = 0;        // of HTTP/2; 0 otherwise
  bool failed = false;
  uint64_t request_begin = 0;  // in the client's direction
  uint64_t request_end = 0;
  uint64_t response_begin = 0;  // in the server's direction
  uint64_t response_end = 0;
  bool has_response = false;
  Side reset_by = Side::kClient;  // if its stream was reset before the response was whole
  uint64_t reset_end = 0;         // of that frame, in that side's direction

  /// The response begins, unless it has before.
  void answer(uint64_t at) {
    if (!has_response) response_begin = at;
    has_response = true;
  }
};

/// A unit of a protocol, in a word or two: a frame, a record, the head of a message.
struct Part {
  /// From what says least to what says most.
  enum Kind : uint8_t { kBody, kControl, kHead, kFailure };

  Kind kind = kBody;
  std::string text;
  uint64_t begin = 0;
  uint64_t end = 0;
  size_t exchange = SIZE_MAX;
  int32_t window_bytes = 0;  // what it takes from its stream's window (below 0), or gives back
};

struct Decoding {
  std::vector<Part> parts[2];         // by side
  uint32_t stream_window[2] = {};     // what each side may send on a new stream of HTTP/2
  std::vector<DecodedLine> lines[2];  // by side
  std::vector<Exchange> exchanges;
  std::string protocol;

  [[nodiscard]] const std::vector<DecodedLine>& of(Side side) const {
    return lines[static_cast<size_t>(side)];
  }
  void say(Side side, uint64_t begin, uint64_t end, std::string text) {
    lines[static_cast<size_t>(side)].push_back({begin, end, std::move(text)});
  }
  void add(Side side, Part part) { parts[static_cast<size_t>(side)].push_back(std::move(part)); }
  /// Those that have bytes in that range.
  [[nodiscard]] std::span<const Part> parts_in(Side side, uint64_t begin, uint64_t end) const;
  /// A request begins.
  void ask(uint64_t at, uint32_t stream = 0) {
    exchanges.push_back({.request = "a request", .stream = stream, .request_begin = at});
  }
};

class StreamDecoder {
 public:
  virtual ~StreamDecoder() = default;
  /// The next bytes of a direction, which begin at `offset`.
  virtual void feed(Side side, uint64_t offset, std::string_view bytes, Decoding& out) = 0;
  /// That direction has ended.
  virtual void finish(Side, Decoding&) {}
};

/// By the first bytes of a connection, which `side` sent.
std::unique_ptr<StreamDecoder> decoder_for(Side side, std::string_view first, Decoding& out);

/// HTTP in words: HTTP/1.1 line by line, HTTP/2 frame by frame. Null if a connection that begins
/// with these bytes, which `side` sent, is something else. Names the protocol in `out`.
std::unique_ptr<StreamDecoder> http_decoder_for(Side side, std::string_view first, Decoding& out);
/// Of HTTP/2, with what runs on it.
std::unique_ptr<StreamDecoder> http2_decoder(Decoding& out);

/// Of TLS; null if `first` begins no handshake.
std::unique_ptr<StreamDecoder> tls_decoder_for(std::string_view first, Decoding& out);

/// Printable text in quotes, or the first bytes in hexadecimal.
std::string preview(std::string_view bytes, size_t most = 40);

}  // namespace web
