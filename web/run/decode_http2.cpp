// HTTP/2 in words: each frame, the fields of each header block, and gRPC's messages in DATA.

#include <algorithm>
#include <map>

#include "sim/grpc/status.h"
#include "sim/http/message.h"
#include "sim/http2/frame.h"
#include "sim/http2/hpack.h"
#include "sim/text/ascii.h"
#include "web/run/decode.h"

namespace web {
namespace {

using sim::http2::Frame;
using sim::http2::FrameReader;
using sim::http2::FrameType;

/// Without the padding and the priority that may surround it.
std::string_view content_of(const Frame& frame) {
  std::string_view content = frame.payload;
  size_t padding = 0;
  if (frame.has(sim::http2::kFlagPadded) && !content.empty()) {
    padding = static_cast<uint8_t>(content[0]);
    content.remove_prefix(1);
  }
  constexpr size_t kPriorityBytes = 5;
  if (frame.type == FrameType::kHeaders && frame.has(sim::http2::kFlagPriority)) {
    content.remove_prefix(std::min(kPriorityBytes, content.size()));
  }
  content.remove_suffix(std::min(padding, content.size()));
  return content;
}

/// What the number in a status field is called; empty for other fields.
std::string status_name(const sim::http2::HeaderFieldView& field) {
  const int64_t code = sim::text::whole_number(field.value).value_or(-1);
  if (field.name == ":status") return std::string(sim::http::status_text(static_cast<int>(code)));
  if (field.name != "grpc-status") return {};
  const bool is_known = code >= 0 && code < sim::grpc::kCodes;
  return std::string(
      code_text(is_known ? static_cast<sim::grpc::Code>(code) : sim::grpc::Code::kUnknown));
}

/// SETTINGS say what the other side may send. Source: RFC 9113 section 6.5.2.
void take_settings(Side side, std::string_view payload, Decoding& out) {
  constexpr size_t kSettingBytes = 6;
  constexpr uint16_t kInitialWindowSize = 4;
  for (; payload.size() >= kSettingBytes; payload.remove_prefix(kSettingBytes)) {
    if (sim::http2::read_u16(payload) != kInitialWindowSize) continue;
    out.stream_window[static_cast<size_t>(other(side))] = sim::http2::read_u32(payload.substr(2));
  }
}

class Http2Decoder final : public StreamDecoder {
 public:
  void feed(Side side, uint64_t offset, std::string_view bytes, Decoding& out) override {
    Direction& direction = directions_[static_cast<size_t>(side)];
    if (direction.is_lost) return;
    if (side == Side::kClient && offset < sim::http2::kClientPreface.size()) {
      const size_t preface = sim::http2::kClientPreface.size() - static_cast<size_t>(offset);
      const size_t length = std::min(preface, bytes.size());
      out.say(side, offset, offset + length, "connection preface");
      direction.at = offset + length;
      bytes.remove_prefix(length);
    }
    direction.reader.feed(bytes);
    direction.unread += bytes;
    Frame frame;
    while (true) {
      announce(side, out);
      const FrameReader::Status status = direction.reader.next(frame);
      if (status == FrameReader::Status::kNeedMore) return;
      if (status == FrameReader::Status::kTooLarge) {
        direction.is_lost = true;
        out.say(side, direction.at, direction.at, "a frame above the limit");
        return;
      }
      const uint64_t begin = direction.at;
      direction.at += sim::http2::kFrameHeaderBytes + frame.payload.size();
      direction.unread.erase(0, static_cast<size_t>(direction.at - begin));
      out.say(side, begin, direction.at, sim::http2::frame_text(frame));
      take(side, frame, begin, out);
    }
  }

 private:
  struct Direction {
    FrameReader reader;
    sim::http2::HpackDecoder headers{kTableMost};
    std::string block;   // of headers, until it is complete
    uint64_t at = 0;     // where the next frame begins
    std::string unread;  // from there on
    bool ends_stream = false;
    bool is_lost = false;
  };
  static constexpr uint32_t kTableMost = 4096;

  /// A frame is a part as soon as its header is there: its other packets may be long in coming.
  void announce(Side side, Decoding& out) {
    const Direction& direction = directions_[static_cast<size_t>(side)];
    const std::string_view header = direction.unread;
    if (header.size() < sim::http2::kFrameHeaderBytes) return;
    if (!out.parts_in(side, direction.at, direction.at + 1).empty()) return;
    const uint32_t length = sim::http2::read_u32(header) >> 8;
    const auto type = static_cast<FrameType>(header[3]);
    Part part{type == FrameType::kData ? Part::kBody : Part::kControl, frame_type_text(type),
              direction.at, direction.at + sim::http2::kFrameHeaderBytes + length};
    const auto place = places_.find(sim::http2::read_u32(header.substr(5)));
    if (place != places_.end()) part.exchange = place->second;
    if (type == FrameType::kData) part.window_bytes = -static_cast<int32_t>(length);
    out.add(side, std::move(part));
  }

  void take_reset(Side side, const Frame& frame, Part& part, Decoding& out) {
    if (frame.payload.size() != 4) return;
    const auto code = static_cast<sim::http2::ErrorCode>(sim::http2::read_u32(frame.payload));
    part.text += " " + error_code_text(code);
    if (code != sim::http2::ErrorCode::kNoError) part.kind = Part::kFailure;
    Exchange* const exchange = exchange_of(frame.stream, out);
    if (exchange == nullptr || exchange->response_end > 0 || exchange->reset_end > 0) return;
    exchange->failed = true;
    exchange->response = part.text;
    exchange->reset_by = side;
    exchange->reset_end = part.end;
  }

  void take(Side side, const Frame& frame, uint64_t begin, Decoding& out) {
    Part& part = out.parts[static_cast<size_t>(side)].back();
    Direction& direction = directions_[static_cast<size_t>(side)];
    switch (frame.type) {
      case FrameType::kHeaders:
        direction.block.clear();
        direction.ends_stream = frame.has(sim::http2::kFlagEndStream);
        begin_message(side, frame.stream, begin, out);
        [[fallthrough]];
      case FrameType::kContinuation:
        direction.block += frame.type == FrameType::kHeaders ? content_of(frame) : frame.payload;
        if (!frame.has(sim::http2::kFlagEndHeaders)) return;
        take_block(side, frame.stream, part, out);
        if (direction.ends_stream) end_message(side, frame.stream, direction.at, out);
        return;
      case FrameType::kData:
        tell_data(side, frame, out);
        if (frame.has(sim::http2::kFlagEndStream)) {
          end_message(side, frame.stream, direction.at, out);
        }
        return;
      case FrameType::kRstStream:
        return take_reset(side, frame, part, out);
      case FrameType::kSettings:
        if (frame.has(sim::http2::kFlagAck)) part.text += " ACK";
        return take_settings(side, frame.payload, out);
      case FrameType::kWindowUpdate:
        if (frame.payload.size() != 4) return;
        part.window_bytes = static_cast<int32_t>(sim::http2::read_u32(frame.payload) & INT32_MAX);
        return;
      default:
        return;
    }
  }

  Exchange* exchange_of(uint32_t stream, Decoding& out) {
    const auto found = places_.find(stream);
    return found == places_.end() ? nullptr : &out.exchanges[found->second];
  }

  void begin_message(Side side, uint32_t stream, uint64_t at, Decoding& out) {
    if (side == Side::kServer) {
      if (Exchange* const exchange = exchange_of(stream, out)) exchange->answer(at);
      return;
    }
    if (places_.contains(stream)) return;  // trailers
    places_[stream] = out.exchanges.size();
    out.ask(at, stream);
  }

  void end_message(Side side, uint32_t stream, uint64_t at, Decoding& out) {
    Exchange* const exchange = exchange_of(stream, out);
    if (exchange == nullptr) return;
    (side == Side::kClient ? exchange->request_end : exchange->response_end) = at;
  }

  void take_block(Side side, uint32_t stream, Part& part, Decoding& out) {
    Direction& direction = directions_[static_cast<size_t>(side)];
    std::string method;
    std::string path;
    Exchange* const exchange = exchange_of(stream, out);
    const auto error = direction.headers.decode_block(
        direction.block, [&](const sim::http2::HeaderFieldView& field) {
          const std::string name = status_name(field);
          const std::string value = std::string(field.value) + (name.empty() ? "" : " " + name);
          out.say(side, direction.at, direction.at, std::string(field.name) + ": " + value);
          if (field.name == ":method") method = field.value;
          if (field.name == ":path") path = field.value;
          if (field.name == "content-type" && field.value.starts_with("application/grpc")) {
            out.protocol = "gRPC";
          }
          if (field.name == ":status" && (out.protocol != "gRPC" || field.value != "200")) {
            part.text = value;
            part.kind = field.value >= "4" ? Part::kFailure : Part::kHead;
          }
          if (field.name == "grpc-status") {
            part.text = name;
            part.kind = field.value != "0" ? Part::kFailure : Part::kHead;
          }
        });
    if (error != sim::http2::HpackError::kNone) {
      out.say(side, direction.at, direction.at,
              std::string("header block: ") + std::string(sim::http2::hpack_error_text(error)));
    }
    if (exchange == nullptr) return;
    part.exchange = places_[stream];
    if (!path.empty()) {
      exchange->request = method + " " + path;
      part.kind = Part::kHead;
    } else if (part.kind >= Part::kHead && exchange->reset_end == 0) {
      exchange->response = part.text;
      exchange->failed = part.kind == Part::kFailure;
    }
  }

  /// What lies in a frame of data: gRPC puts five bytes before each message.
  void tell_data(Side side, const Frame& frame, Decoding& out) {
    constexpr size_t kPrefixBytes = 5;
    const uint64_t at = directions_[static_cast<size_t>(side)].at;
    const std::string_view content = content_of(frame);
    if (content.empty()) return;
    if (out.protocol != "gRPC" || content.size() < kPrefixBytes) {
      out.say(side, at, at, preview(content, 72));
      return;
    }
    const uint32_t length = sim::http2::read_u32(content.substr(1));
    out.say(side, at, at,
            std::string(content[0] == 0 ? "gRPC message of " : "compressed gRPC message of ") +
                std::to_string(length) + " bytes");
  }

  Direction directions_[2];
  std::map<uint32_t, size_t> places_;  // of exchanges, by stream
};

}  // namespace

std::unique_ptr<StreamDecoder> http2_decoder(Decoding& out) {
  constexpr uint32_t kFirstWindowBytes = 65'535;
  out.stream_window[0] = out.stream_window[1] = kFirstWindowBytes;
  out.protocol = "HTTP/2";
  return std::make_unique<Http2Decoder>();
}

}  // namespace web
