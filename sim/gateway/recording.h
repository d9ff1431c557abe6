// sim/gateway/recording.h: a session's run file, written while the session goes on.
//
// Concept: what is about to happen is written before it does: each input, and how far the run may
// go. After each write the file is a whole run file (scenario/run_file.h), so it replays whenever
// and however the process ends. A write that fails leaves what was there before.
// Does not: wait for the disk. A loss of power may take the last seconds.

#pragma once

#include <cstdint>
#include <string>

#include "engine/timeline/timeline.h"
#include "sim/gateway/sockets.h"
#include "sim/scenario/run_file.h"

namespace sim::gateway {

class Recording {
 public:
  /// Bytes of a file: less than `replay` reads, as the end needs room too.
  static constexpr uint64_t kBytesMost = uint64_t{60} << 20;

  enum class Status : uint8_t {
    kOpen,
    kFull,    // no further input fits
    kFailed,  // problem() says why
  };

  /// `file` has no inputs yet, and no end.
  explicit Recording(scenario::RunFile file);

  /// The text of the file before anything has happened.
  [[nodiscard]] std::string beginning() const { return scenario::run_file_head(file_) + end_; }
  /// Goes on in a file that holds beginning(). False: problem() says why not.
  bool open(const std::string& path);

  [[nodiscard]] Status status() const { return status_; }
  /// Why the file cannot be written, from the system.
  [[nodiscard]] const std::string& problem() const { return problem_; }

  /// The input will be applied now. False: it is not in the file.
  bool add(const engine::Input& input);
  /// The run will take the steps that are due by `until`.
  void reach(engine::Instant until);
  /// The run is over. False: the file ends as that of a session that was cut short.
  bool finish(engine::Instant at, uint64_t steps, std::string summary, std::string reason);

 private:
  /// Writes `more` and an end behind the inputs that are there.
  bool write(const std::string& more);

  Fd fd_;
  scenario::RunFile file_;
  engine::Instant reached_;
  uint64_t end_at_ = 0;  // where the end begins
  std::string end_;
  bool has_inputs_ = false;
  Status status_ = Status::kOpen;
  std::string problem_;
};

}  // namespace sim::gateway
