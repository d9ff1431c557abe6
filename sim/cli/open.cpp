// What the verbs share: opening scenarios and files, and reading option values.

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>

#include "sim/cli/cli.h"
#include "sim/scenario/gallery.h"
#include "sim/scenario/open.h"
#include "sim/scenario/units.h"
#include "sim/scenario/wording.h"
#include "sim/text/ascii.h"

namespace sim::cli {
namespace {

// What is neither a name of the gallery nor looks like a file may still be one.
bool is_file_name(const std::string& name) {
  const std::string lower = text::lowered(name);
  if (name == kStandardStream || lower.ends_with(".yaml") || lower.ends_with(".yml")) return true;
  if (name.starts_with("./") || name.starts_with("../") || name.starts_with("/")) return true;
  std::error_code error;
  return !scenario::find_in_gallery(name) && std::filesystem::is_regular_file(name, error);
}

bool write_to(std::FILE* stream, std::string_view text) {
  return std::fwrite(text.data(), 1, text.size(), stream) == text.size() &&
         std::fflush(stream) == 0;
}

}  // namespace

std::span<const programs::Program>& own_programs() {
  static std::span<const programs::Program> own;
  return own;
}

Opened open_scenario(const std::string& name_or_file, std::string_view verb,
                     const std::vector<std::string>& knobs) {
  scenario::Request request{.name = name_or_file, .knobs = knobs, .programs = own_programs()};
  std::string text;
  if (is_file_name(name_or_file)) {
    request.text = text = read_file(name_or_file);
    if (name_or_file == kStandardStream) request.name = "stdin.yaml";
  } else if (const auto entry = scenario::find_in_gallery(name_or_file)) {
    text = entry->text;
  }
  auto spec = scenario::open(request);
  if (spec) return {std::move(spec.value()), std::move(text)};
  const auto& [part, message] = spec.error();
  if (part == scenario::Refusal::Part::kName) {
    throw UsageError(message + "; `orrery list` shows them all, and a file ends in .yaml");
  }
  const bool is_knob = part == scenario::Refusal::Part::kKnob;
  throw UsageError(is_knob ? fmt::format("{}: --set: {}", verb, message) : message);
}

void set_knobs(std::string_view verb, const std::vector<std::string>& settings,
               scenario::Scenario& scenario) {
  for (const std::string& setting : settings) {
    const auto problem = scenario::set_knob(scenario, setting);
    if (problem) throw UsageError(fmt::format("{}: --set: {}", verb, *problem));
  }
}

uint64_t read_whole_number(std::string_view option, std::string_view text) {
  const auto value = text::whole_number<uint64_t>(text);
  if (!value) {
    throw UsageError(fmt::format("{}: expected a whole number from 0 to {}, found {}", option,
                                 UINT64_MAX, scenario::in_quotes(text)));
  }
  return *value;
}

SeedRange read_seeds(std::string_view option, std::string_view text) {
  const size_t dots = text.find("..");
  if (dots == std::string_view::npos) {
    const uint64_t only = read_whole_number(option, text);
    if (only == UINT64_MAX) {
      throw UsageError(fmt::format("{}: expected a seed below {}", option, UINT64_MAX));
    }
    return {only, only};
  }
  const SeedRange range{read_whole_number(option, text.substr(0, dots)),
                        read_whole_number(option, text.substr(dots + 2))};
  if (range.first > range.last || range.last == UINT64_MAX) {
    throw UsageError(fmt::format("{}: expected A..B with A not above B, found {}", option,
                                 scenario::in_quotes(text)));
  }
  return range;
}

int64_t read_duration_ns(std::string_view option, std::string_view text) {
  const auto parsed = scenario::parse_duration(text);
  const auto refuse = [&](std::string_view why) -> UsageError {
    return UsageError(fmt::format("{}: expected a duration such as 10s or 1m30s, found {}: {}",
                                  option, scenario::in_quotes(text), why));
  };
  if (!parsed) throw refuse(parsed.error());
  if (parsed.value() < 0) throw refuse("it is negative");
  return parsed.value();
}

engine::Policy read_policy(std::string_view option, std::string_view text) {
  const auto policy = engine::policy_named(text);
  if (!policy) {
    throw UsageError(fmt::format("{}: expected {}, found {}", option, scenario::policy_names(),
                                 scenario::in_quotes(text)));
  }
  return *policy;
}

void check_folder(std::string_view option, const std::string& path) {
  std::error_code error;
  if (std::filesystem::is_directory(path, error)) return;
  throw UsageError(fmt::format("{}: expected a folder that exists, found {}", option,
                               scenario::in_quotes(path)));
}

std::string run_file_name(const scenario::RunSpec& spec, const engine::Run& run) {
  std::string name = spec.scenario.name;
  std::replace(name.begin(), name.end(), '/', '-');
  return fmt::format("{}-seed-{}-{:016x}.run.json", name, spec.seed, run.world().state().hash());
}

std::string read_file(const std::string& path) {
  constexpr size_t kMaxBytes = size_t{64} << 20;
  std::error_code error;
  if (std::filesystem::is_directory(path, error)) {
    throw UsageError(fmt::format("{}: this is a folder, expected a file", path));
  }
  const bool is_standard = path == kStandardStream;
  std::FILE* file = is_standard ? stdin : std::fopen(path.c_str(), "rb");
  if (file == nullptr) {
    throw UsageError(fmt::format("{}: cannot be read: {}", path, std::strerror(errno)));
  }
  std::string text;
  char buffer[1 << 16];
  size_t bytes = 0;
  while ((bytes = std::fread(buffer, 1, sizeof buffer, file)) > 0 && text.size() <= kMaxBytes) {
    text.append(buffer, bytes);
  }
  if (!is_standard) std::fclose(file);
  if (text.size() > kMaxBytes) {
    throw UsageError(fmt::format("{}: longer than {} MiB", path, kMaxBytes >> 20));
  }
  return text;
}

OutputError::OutputError(int error)
    : std::runtime_error(
          fmt::format("standard output cannot be written: {}", std::strerror(error))),
      is_closed_pipe_(error == EPIPE) {}

void print_out(std::string_view text) {
  if (!write_to(stdout, text)) throw OutputError(errno);
}
void print_error(std::string_view text) {
  static_cast<void>(write_to(stderr, text));
}

}  // namespace sim::cli
