// web/run/cargo.h: what a packet carries, in the few words that stand beside its line.

#pragma once

#include <string>

#include "web/run/conversations.h"

namespace web {

struct Cargo {
  /// From what says least to what says most.
  enum Kind : uint8_t { kAck, kBody, kControl, kHead, kAgain, kFailure };

  Kind kind = kAck;
  std::string words;           // `GET /hello`, `has 14,600 bytes`
  size_t exchange = SIZE_MAX;  // of its flow, that the words are about
};

Cargo cargo_of(const Flow& flow, const FlowPacket& packet, const CapturedPacket& entry);

/// `GET /hello`; of gRPC the method alone, `SayHello`.
std::string request_name(const Flow& flow, const Exchange& exchange);

}  // namespace web
