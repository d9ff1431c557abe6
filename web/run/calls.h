// web/run/calls.h: requests with all that they caused, as trees of gRPC calls or of contexts.
//
// Concept: a call's parent is the call whose handler made it, by itself or by a goroutine that it
// started; a context's parent is the one it was derived from. Nothing is guessed from times: the
// capture has the notes of clients and servers, the trace says who started whom. Read once, in
// order; everything has its step, so that any earlier position can be shown.
// Not modelled: work that a handler passes to an older goroutine (its calls begin trees of their
// own), plain HTTP requests, contexts that are gone within the step that made them.

#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "web/run/capture.h"

namespace web {

/// One attempt of a gRPC call, or a context.
struct Call {
  static constexpr size_t kNone = SIZE_MAX;
  struct When {
    uint64_t step = UINT64_MAX;
    engine::Instant at;

    [[nodiscard]] bool by(uint64_t position) const { return step <= position; }
  };
  enum class Outcome : uint8_t { kGood, kFailed, kCancelled, kTooLate };

  bool is_context = false;
  std::string name;    // the method, or the context's own
  std::string caller;  // a machine; of a context the goroutine that made it
  std::string callee;  // as the caller names it; of a context that same goroutine
  size_t tree = 0;
  size_t parent = kNone;
  uint32_t level = 0;    // how many are above it
  uint32_t attempt = 1;  // counting those of the same call
  uint32_t task = 0;     // that made it
  uint32_t handler = 0;  // the goroutine that works for it
  engine::Instant deadline = engine::kEndOfTime;
  When begun;
  When ended;     // for its caller
  When given_up;  // the caller's context ended while it waited to try again
  /// Of its handler. Of a context: when it ended, and when its goroutine ran next.
  When served;
  When returned;
  Outcome outcome = Outcome::kGood;
  std::string status;       // `DeadlineExceeded`, `context canceled`
  std::string reason;       // the status's message, or the context's cause
  std::string last_status;  // with which it was given up
  sim::net::Address client;
  uint32_t stream = 0;  // 0: it never left

  /// For how long, as known at `position`, somebody was busy with it after it had ended.
  [[nodiscard]] engine::Duration in_vain(uint64_t position, engine::Instant now) const;
};

struct CallTree {
  std::string name;           // `order 7`
  std::vector<size_t> calls;  // each followed by those that it caused
};

class Calls {
 public:
  /// Something that happened to a call.
  struct News {
    enum Kind : uint8_t { kBegun, kEnded, kGivenUp };
    uint64_t step = 0;
    size_t call = 0;
    Kind kind = kBegun;
  };

  /// REQUIRES: always the same branch.
  void catch_up(const Capture& capture, const engine::TraceLog& log,
                const engine::EventNames& names);

  /// All three in the order in which they began.
  [[nodiscard]] const std::vector<Call>& calls() const { return calls_; }
  [[nodiscard]] const std::vector<CallTree>& trees() const { return trees_; }
  [[nodiscard]] const std::vector<News>& news() const { return news_; }
  /// `order 7: database refused the call from stock: ResourceExhausted`
  [[nodiscard]] std::string sentence(const News& news) const;

 private:
  using Index = std::map<uint64_t, size_t>;  // of calls

  void read(const engine::Event& event, const engine::EventNames& names);
  void take(const sim::grpc::CallNote& note, const engine::EventNames& names);
  void begin(const sim::grpc::CallNote& note, const engine::EventNames& names);
  void take(const engine::ContextView& context, const engine::EventNames& names);
  void end_context(const engine::Event& event, const engine::EventNames& names);
  void end_process(uint32_t process);
  /// Into the tree of `relative`, or else a new one that is counted among those called `kind`.
  size_t add(Call call, size_t relative, const std::string& kind);
  void end(size_t call, Call::Outcome outcome, std::string_view status);

  std::vector<Call> calls_;
  std::vector<CallTree> trees_;
  std::vector<News> news_;
  Index by_attempt_;
  Index by_stream_;
  Index by_context_;
  Index last_of_task_;
  Index last_of_context_;
  Index served_by_task_;
  std::vector<size_t> unnoticed_;    // ended contexts whose goroutines have not run since
  std::vector<uint32_t> processes_;  // by task; 0: it has ended
  std::map<std::string, size_t> counts_;
  engine::TraceLog::Place read_to_;
  Call::When now_;
  uint32_t running_ = 0;
  size_t next_note_ = 0;
  size_t next_context_ = 0;
};

}  // namespace web
