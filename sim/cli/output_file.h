// sim/cli/output_file.h: a file that the command line writes: all of it, or nothing.
//
// Concept: it grows as NAME.part and takes the place of NAME when it is whole. A failure removes
// the part; a process that is killed leaves it, and NAME as it was. Written directly are `-`
// (standard output), devices, pipes, and a file beside which no other may be made.
// Does not: wait for the disk.

#pragma once

#include <cstdio>
#include <string>
#include <string_view>

namespace sim::cli {

class OutputFile {
 public:
  /// A UsageError says why it cannot be written.
  explicit OutputFile(std::string path);
  ~OutputFile();
  OutputFile(const OutputFile&) = delete;
  OutputFile& operator=(const OutputFile&) = delete;

  /// A failure is told by finish(); one of standard output is an OutputError.
  void append(std::string_view text);
  /// Puts it in its place. Empty, or why it is lost. REQUIRES: called once.
  [[nodiscard]] std::string finish();

 private:
  std::string path_;
  std::string place_;  // the path behind its symbolic links
  std::string part_;   // empty: it is written directly
  std::FILE* file_ = nullptr;
  int error_ = 0;
};

/// A UsageError if `path` cannot be written to. Nothing is changed there.
void check_writable(const std::string& path);
/// Finishes a file after a run, whose verdict counts: a failure is only said. False: it is lost.
bool keep_file(std::string_view what, OutputFile& file);
/// The same for one that is written at once.
bool keep_file(std::string_view what, const std::string& path, std::string_view text);

}  // namespace sim::cli
