#include "sim/cli/output_file.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <filesystem>
#include <utility>

#include "sim/cli/cli.h"

namespace sim::cli {
namespace {

namespace fs = std::filesystem;

std::string not_written(const std::string& path, int error) {
  return fmt::format("{}: cannot be written: {}", path, std::strerror(error));
}

// REQUIRES: it is there, or this would make it.
void check_existing(const std::string& path) {
  std::FILE* const file = std::fopen(path.c_str(), "ab");
  if (file == nullptr) throw UsageError(not_written(path, errno));
  std::fclose(file);
}

// Such a name may lead to a plain file, which its opener goes on writing to.
bool is_open_stream(std::string_view path) {
  return path == "/dev/stdout" || path == "/dev/stderr" || path.starts_with("/dev/fd/");
}

}  // namespace

OutputFile::OutputFile(std::string path) : path_(std::move(path)), place_(path_) {
  if (path_ == kStandardStream) return;
  std::error_code ignored;
  const fs::file_status status = fs::status(path_, ignored);
  const bool is_there = fs::is_regular_file(status) && !is_open_stream(path_);
  if (is_there) {
    check_existing(path_);
    place_ = fs::canonical(path_, ignored).string();
  }
  if (is_there || status.type() == fs::file_type::not_found) {
    part_ = place_ + ".part";
    file_ = std::fopen(part_.c_str(), "wb");
    if (file_ != nullptr) {
      // Who could not read it before cannot now.
      if (is_there) fs::permissions(part_, status.permissions(), ignored);
      return;
    }
    if (errno != EACCES && errno != EROFS && errno != ENAMETOOLONG) {
      throw UsageError(not_written(path_, errno));
    }
    part_.clear();
  }
  file_ = std::fopen(path_.c_str(), is_open_stream(path_) ? "ab" : "wb");
  if (file_ == nullptr) throw UsageError(not_written(path_, errno));
}

OutputFile::~OutputFile() {
  if (file_ != nullptr) std::fclose(file_);
  if (!part_.empty()) std::remove(part_.c_str());
}

void OutputFile::append(std::string_view text) {
  if (error_ != 0) return;
  std::FILE* const to = file_ == nullptr ? stdout : file_;
  if (std::fwrite(text.data(), 1, text.size(), to) == text.size()) return;
  error_ = errno;
  if (to == stdout) throw OutputError(error_);
}

std::string OutputFile::finish() {
  if (file_ == nullptr) {
    if (std::fflush(stdout) != 0) throw OutputError(errno);
    return {};
  }
  if (std::fclose(std::exchange(file_, nullptr)) != 0 && error_ == 0) error_ = errno;
  if (!part_.empty()) {
    if (error_ == 0 && std::rename(part_.c_str(), place_.c_str()) != 0) error_ = errno;
    // On a full disk the next file needs the room.
    if (error_ != 0) std::remove(part_.c_str());
    part_.clear();
  }
  return error_ == 0 ? std::string() : not_written(path_, error_);
}

void check_writable(const std::string& path) {
  std::error_code ignored;
  // The reader of a pipe would take the try for all that there is.
  if (path == kStandardStream || fs::is_fifo(path, ignored)) return;
  if (fs::exists(path, ignored)) return check_existing(path);
  const OutputFile tried(path);
}

bool keep_file(std::string_view what, OutputFile& file) {
  const std::string problem = file.finish();
  if (!problem.empty()) print_error(fmt::format("{} is lost: {}\n", what, problem));
  return problem.empty();
}

bool keep_file(std::string_view what, const std::string& path, std::string_view text) {
  try {
    OutputFile file(path);
    file.append(text);
    return keep_file(what, file);
  } catch (const UsageError& error) {
    print_error(fmt::format("{} is lost: {}\n", what, error.what()));
    return false;
  }
}

}  // namespace sim::cli
