// sim/scenario/open.h: from what somebody asks for to a run that can be started.
//
// Promises: the page and the command line accept the same, and refuse in the same words.
// Does not: read files or addresses.

#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/session.h"

namespace sim::scenario {

struct Request {
  /// Of the gallery; with a text, the file that problems name.
  std::string_view name;
  std::optional<std::string_view> text = {};
  /// `NAME=VALUE`; of two with one name, the later counts.
  std::vector<std::string> knobs = {};
  uint64_t seed = 1;
  /// Nothing: the scenario's own.
  std::optional<engine::Policy> policy = {};
  std::vector<engine::Input> inputs = {};
  /// See Scenario::programs.
  std::span<const programs::Program> programs = {};
};

struct Refusal {
  /// Of the request, so that a caller can add where that is mended.
  enum class Part : uint8_t { kName, kText, kKnob, kInput };
  Part part = Part::kText;
  /// A line for each mistake.
  std::string message;
};

/// A spec that start() accepts. An input must be well formed, but may find no target.
[[nodiscard]] Result<RunSpec, Refusal> open(const Request& request);

}  // namespace sim::scenario
