// sim/grpc/call_notes.h: what calls did in the last step, for views.
//
// Concept: the wire does not say which goroutine made a call, which one serves it, or what its
// caller concluded. Client and server note it here; whoever looks after each step knows it all.
// Determinism: notes are no events and nothing in the world reads them. None are taken where no
// history is kept.

#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/world/world.h"
#include "sim/grpc/status.h"
#include "sim/net/address.h"

namespace sim::grpc {

struct CallNote {
  enum class Kind : uint8_t {
    kBegun,     // a client begins an attempt: attempt, text (the method), target, context, earlier
    kSent,      // it has a stream: attempt, client, stream
    kEnded,     // it is over for the client: attempt, code, text
    kGivenUp,   // the context ended between two attempts: code
    kServed,    // a handler begins: client, stream
    kReturned,  // the handler has returned
  };
  Kind kind = Kind::kBegun;
  uint64_t step = 0;
  uint32_t task = 0;
  std::string host;       // the machine of that goroutine
  uintptr_t attempt = 0;  // tells apart those that are alive at one time
  std::string text;
  std::string target;
  uint32_t context = 0;
  engine::Instant deadline = engine::kEndOfTime;
  int earlier = 0;  // attempts of the same call
  net::Address client;
  uint32_t stream = 0;
  Code code = Code::kOk;
};

/// A new note of the running goroutine, to be filled in at once. Null: none is taken.
CallNote* note_call(CallNote::Kind kind, const void* attempt = nullptr);

/// Appends the notes of the step just taken. REQUIRES: between steps, outside any scope.
void append_notes_of_step(const engine::World& world, std::vector<CallNote>& out);

}  // namespace sim::grpc
