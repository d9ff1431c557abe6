// sim/k8s/apiserver/long_list.h: lists that are too long to be held as one text.
//
// Concept: objects share what they have in common, their text does not: that of a list may be
// larger than a world. Such a list is written piece by piece, as fast as its client reads.
// Source: Kubernetes' KEP-5116, "Streaming Encoding for LIST Responses".
// Not modelled: other forms than compact JSON.

#pragma once

#include <cstdint>

#include "sim/http/handler.h"
#include "sim/json/value.h"

namespace sim::k8s {

/// About how much of an answer's text is held at once.
inline constexpr uint64_t kAnswerBytesHeld = 8 << 20;

/// Whether `body` is a list or a table whose text has more than that.
[[nodiscard]] bool is_long_list(const json::Value& body);
/// Writes its JSON. Suspends while the client does not read; ends early if it has gone.
engine::Task<> write_long_list(http::ResponseWriter writer, json::Value body);

}  // namespace sim::k8s
