#include "sim/gateway/http2_requests.h"

namespace sim::gateway {
namespace {

using http2::Frame;
using http2::FrameType;
using Read = http2::FrameReader::Status;

/// Of a client's frame, a block of fields, and the fields in it.
constexpr uint32_t kReadBytesMost = 1 << 20;

// A frame's part of a block of fields; nothing if its lengths do not add up.
std::optional<std::string_view> fragment_of(const Frame& frame) {
  const std::string_view bytes = frame.payload;
  if (frame.type == FrameType::kContinuation) return bytes;
  constexpr size_t kPriorityBytes = 5;
  const bool is_padded = frame.has(http2::kFlagPadded);
  const size_t before =
      (is_padded ? 1 : 0) + (frame.has(http2::kFlagPriority) ? kPriorityBytes : 0);
  const size_t behind = is_padded && !bytes.empty() ? static_cast<uint8_t>(bytes[0]) : 0;
  if (before + behind > bytes.size()) return std::nullopt;
  return bytes.substr(before, bytes.size() - before - behind);
}

}  // namespace

Http2Requests::Http2Requests() {
  client_.set_max_payload(kReadBytesMost);
  server_.set_max_payload(http2::kFrameSizeMax);
  decoder_.set_max_header_list_size(kReadBytesMost);
}

void Http2Requests::from_client(std::string_view bytes) {
  if (!is_lost_) client_.feed(bytes);
}

void Http2Requests::from_server(std::string_view bytes) {
  server_unfinished_bytes_ += bytes.size();
  server_.feed(bytes);
  for (Frame frame; server_.next(frame) == Read::kFrame;) {
    server_unfinished_bytes_ -= http2::kFrameHeaderBytes + frame.payload.size();
  }
}

std::optional<std::vector<http2::HeaderField>> Http2Requests::next() {
  while (!is_lost_) {
    Frame frame;
    const Read read = client_.next(frame);
    if (read == Read::kNeedMore) return std::nullopt;
    if (read == Read::kTooLarge) break;
    if (frame.type != FrameType::kHeaders && frame.type != FrameType::kContinuation) continue;
    const std::optional<std::string_view> fragment = fragment_of(frame);
    if (!fragment || block_.size() + fragment->size() > kReadBytesMost) break;
    block_ += *fragment;
    if (!frame.has(http2::kFlagEndHeaders)) continue;
    std::vector<http2::HeaderField> fields;
    const http2::HpackError error = decoder_.decode_block(block_, fields);
    if (error != http2::HpackError::kNone && error != http2::HpackError::kHeaderListTooLarge) break;
    block_.clear();
    stream_ = frame.stream;
    return fields;
  }
  is_lost_ = true;
  return std::nullopt;
}

std::string Http2Requests::forbid(std::string_view body) const {
  if (server_unfinished_bytes_ != 0) return {};
  // Without a table, it need not know what the server has put into the client's.
  http2::HpackEncoder encoder(0);
  std::string block;
  encoder.encode(":status", "403", block, http2::Indexing::kWithout);
  encoder.encode("content-type", "text/plain; charset=utf-8", block, http2::Indexing::kWithout);
  encoder.encode("x-content-type-options", "nosniff", block, http2::Indexing::kWithout);
  std::string out;
  // A server's first frame, which it may not have sent yet.
  http2::append_settings(out, {});
  http2::append_frame(out, {FrameType::kHeaders, http2::kFlagEndHeaders, stream_, block});
  http2::append_frame(out, {FrameType::kData, http2::kFlagEndStream, stream_,
                            body.substr(0, http2::kFrameSizeDefault)});
  http2::append_goaway(out, {stream_, http2::ErrorCode::kNoError, {}});
  return out;
}

}  // namespace sim::gateway
