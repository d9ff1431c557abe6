#include "sim/gateway/recording.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <string_view>

namespace sim::gateway {
namespace {

// Zero, or the error.
int write_at(const Fd& fd, uint64_t offset, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written =
        pwrite(fd.get(), bytes.data(), bytes.size(), static_cast<off_t>(offset));
    if (written < 0 && errno == EINTR) continue;
    if (written < 0) return errno;
    if (written == 0) return ENOSPC;
    bytes.remove_prefix(static_cast<size_t>(written));
    offset += static_cast<uint64_t>(written);
  }
  return 0;
}

}  // namespace

Recording::Recording(scenario::RunFile file) : file_(std::move(file)) {
  file_.spec.until = reached_;
  file_.reason = scenario::kEndedEarly;
  end_at_ = scenario::run_file_head(file_).size();
  end_ = scenario::run_file_end(file_, has_inputs_);
}

bool Recording::open(const std::string& path) {
  fd_ = Fd(::open(path.c_str(), O_WRONLY | O_CLOEXEC));
  if (fd_) return true;
  status_ = Status::kFailed;
  problem_ = std::strerror(errno);
  return false;
}

bool Recording::write(const std::string& more) {
  std::string end = scenario::run_file_end(file_, has_inputs_);
  const int error = write_at(fd_, end_at_, more + end);
  if (error == 0) {
    end_at_ += more.size();
    end_ = std::move(end);
    return true;
  }
  status_ = Status::kFailed;
  problem_ = std::strerror(error);
  // The old end has its room still. If not even that can be written, its reader copes.
  write_at(fd_, end_at_, end_);
  const int cut = ftruncate(fd_.get(), static_cast<off_t>(end_at_ + end_.size()));
  static_cast<void>(cut);
  return false;
}

bool Recording::add(const engine::Input& input) {
  if (status_ != Status::kOpen) return false;
  const std::string text = scenario::run_file_input(input, !has_inputs_);
  if (end_at_ + text.size() > kBytesMost) {
    status_ = Status::kFull;
    return false;
  }
  reached_ = std::max(reached_, input.at);
  file_.spec.until = reached_;
  const bool had_inputs = std::exchange(has_inputs_, true);
  if (write(text)) return true;
  has_inputs_ = had_inputs;
  return false;
}

void Recording::reach(engine::Instant until) {
  if (status_ == Status::kFailed || until <= reached_) return;
  reached_ = until;
  file_.spec.until = reached_;
  write({});
}

bool Recording::finish(engine::Instant at, uint64_t steps, std::string summary,
                       std::string reason) {
  if (status_ == Status::kFailed) return false;
  // The step alone says where it ended; with the instant, a replay ends there for no limit.
  file_.spec.until = at;
  file_.spec.max_steps = steps;
  file_.summary = std::move(summary);
  file_.reason = std::move(reason);
  return write({});
}

}  // namespace sim::gateway
