#include "sim/scenario/run_file.h"

#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "sim/scenario/gallery.h"

namespace sim::scenario {
namespace {

using Json = nlohmann::ordered_json;
/// What is read: a key is found in it at once, however many there are.
using JsonTree = nlohmann::json;

constexpr std::string_view kFormat = "orrery-run";
constexpr size_t kMaxBytes = size_t{64} << 20;
constexpr size_t kMaxEntries = 1'000'000;
// How the parts of a written file meet. No text in it has a line feed, so nothing else looks so.
constexpr std::string_view kInputsBegin = "\n  \"inputs\": [";
constexpr std::string_view kInputEnd = "\n    }";
constexpr std::string_view kObjectEnd = "\n}";

// Reads fields of one object and remembers the first thing that was wrong.
class JsonReader {
 public:
  JsonReader(const JsonTree& object, std::string path, std::string& error)
      : object_(object), path_(std::move(path)), error_(error) {
    if (!object.is_object()) fail("", "an object");
  }

  std::string text(const char* key) {
    const JsonTree* value = find(key);
    if (value != nullptr && value->is_string()) return value->get<std::string>();
    fail(key, "a text");
    return {};
  }
  uint64_t number(const char* key, uint64_t max = UINT64_MAX) {
    const JsonTree* value = find(key);
    if (value != nullptr && value->is_number_unsigned() && value->get<uint64_t>() <= max) {
      return value->get<uint64_t>();
    }
    fail(key, fmt::format("a whole number from 0 to {}", max));
    return 0;
  }
  engine::Instant instant(const char* key) {
    return engine::Instant{static_cast<int64_t>(number(key, INT64_MAX))};
  }
  const JsonTree* find(const char* key) const {
    if (!object_.is_object()) return nullptr;
    const auto at = object_.find(key);
    return at == object_.end() ? nullptr : &*at;
  }
  const JsonTree* list(const char* key) {
    const JsonTree* value = find(key);
    if (value != nullptr && value->is_array() && value->size() <= kMaxEntries) return value;
    fail(key, fmt::format("a list of at most {} entries", kMaxEntries));
    return nullptr;
  }
  void fail(std::string_view key, std::string_view expected) {
    if (error_.empty()) error_ = fmt::format("{}/{}: expected {}", path_, key, expected);
  }

 private:
  const JsonTree& object_;
  std::string path_;
  std::string& error_;
};

// Reads only to learn where text stops being JSON: JsonTree::parse() without exceptions does not
// say.
struct MistakeFinder : nlohmann::json_sax<JsonTree> {
  size_t offset = 0;

  bool null() override { return true; }
  bool boolean(bool) override { return true; }
  bool number_integer(number_integer_t) override { return true; }
  bool number_unsigned(number_unsigned_t) override { return true; }
  bool number_float(number_float_t, const string_t&) override { return true; }
  bool string(string_t&) override { return true; }
  bool binary(binary_t&) override { return true; }
  bool start_object(size_t) override { return true; }
  bool key(string_t&) override { return true; }
  bool end_object() override { return true; }
  bool start_array(size_t) override { return true; }
  bool end_array() override { return true; }
  bool parse_error(size_t position, const std::string&, const JsonTree::exception&) override {
    offset = position;
    return false;
  }
};

// The number, from 1, of the byte at which `text` stops being JSON.
size_t first_mistake(std::string_view text) {
  MistakeFinder finder;
  JsonTree::sax_parse(text, &finder);
  return finder.offset;
}

std::string lines_of(const Json& object) {
  return object.dump(2, ' ', false, Json::error_handler_t::replace);
}

// `text` up to its last whole input, with an end, if it breaks off behind that; else nothing.
std::string without_half_input(std::string_view text) {
  const size_t inputs = text.find(kInputsBegin);
  if (inputs == std::string_view::npos) return {};
  const size_t first = inputs + kInputsBegin.size();
  const size_t last = text.rfind(kInputEnd);
  const bool has_inputs = last != std::string_view::npos && last >= first;
  const size_t end = has_inputs ? last + kInputEnd.size() : first;
  const std::string_view rest = text.substr(end);
  // Nothing is missing there: the mistake is another one.
  if (rest.find("],") != std::string_view::npos && rest.ends_with("\n}\n")) return {};
  RunFile cut;
  cut.reason = kEndedEarly;
  return std::string(text.substr(0, end)) + run_file_end(cut, has_inputs);
}

template <class Visit>
void each(JsonReader& reader, const char* key, std::string& error, Visit visit) {
  const JsonTree* list = reader.list(key);
  if (list == nullptr) return;
  for (size_t i = 0; i < list->size() && error.empty(); ++i) {
    JsonReader entry((*list)[i], fmt::format("/{}/{}", key, i), error);
    visit(entry);
  }
}

// Sets them in the scenario's order, as write_run_file() names them.
void read_knobs(JsonReader& reader, Scenario& scenario, std::string& error) {
  const JsonTree* knobs = reader.find("knobs");
  if (knobs == nullptr || !knobs->is_object()) {
    reader.fail("knobs", "an object of names and texts");
    return;
  }
  std::vector<std::string> names;
  for (const Knob& knob : scenario.knobs) {
    if (knobs->contains(knob.name)) names.push_back(knob.name);
  }
  // One that the scenario does not have is refused below.
  for (const auto& [name, value] : knobs->items()) {
    if (names.size() == knobs->size()) break;
    if (std::find(names.begin(), names.end(), name) != names.end()) continue;
    names.push_back(name);
    break;
  }
  for (const std::string& name : names) {
    if (!error.empty()) return;
    const JsonTree& value = (*knobs)[name];
    if (!value.is_string()) {
      reader.fail("knobs/" + name, "a text");
      return;
    }
    const auto problem = set_knob(scenario, name + "=" + value.get<std::string>());
    if (problem) error = "/knobs: " + *problem;
  }
}

}  // namespace

std::string run_file_head(const RunFile& file) {
  const RunSpec& spec = file.spec;
  Json out;
  out["format"] = kFormat;
  out["version"] = kRunFileVersion;
  out["behaviour"] = file.behaviour;
  out["scenario"] = {{"file", spec.scenario.file},
                     {"identity", fmt::format("{:016x}", spec.scenario.text_hash)},
                     {"text", file.scenario_text}};
  out["knobs"] = Json::object();
  for (const Knob& knob : spec.scenario.knobs) out["knobs"][knob.name] = knob_text(knob.value);
  out["seed"] = spec.seed;
  out["policy"] = engine::policy_name(spec.policy);
  out["choices"] = Json::array();
  for (const engine::ChoiceOverride& choice : spec.choices) {
    out["choices"].push_back({{"entity", choice.entity},
                              {"kind", choice.kind},
                              {"ordinal", choice.ordinal},
                              {"value", choice.value}});
  }
  std::string text = lines_of(out);
  text.resize(text.size() - kObjectEnd.size());
  return text.append(",").append(kInputsBegin);
}

std::string run_file_input(const engine::Input& input, bool is_first) {
  const std::string text = Json(input.text).dump(-1, ' ', false, Json::error_handler_t::replace);
  return fmt::format(R"({}
    {{
      "step": {},
      "at_ns": {},
      "text": {}{})",
                     is_first ? "" : ",", input.step, input.at.ns, text, kInputEnd);
}

std::string run_file_end(const RunFile& file, bool has_inputs) {
  const RunSpec& spec = file.spec;
  Json out;
  if (spec.until) out["until_ns"] = spec.until->ns;
  if (spec.max_steps != UINT64_MAX) out["max_steps"] = spec.max_steps;
  out["summary"] = file.summary;
  out["reason"] = file.reason;
  // Without the brace that opens it: these are fields of the object that the head began.
  return fmt::format("{}],{}\n", has_inputs ? "\n  " : "", lines_of(out).substr(1));
}

std::string write_run_file(const RunFile& file) {
  std::string text = run_file_head(file);
  bool is_first = true;
  for (const engine::Input& input : file.spec.inputs) {
    text += run_file_input(input, std::exchange(is_first, false));
  }
  return text + run_file_end(file, !is_first);
}

Result<RunFile, std::string> read_run_file(std::string_view file_name, std::string_view text) {
  const auto failed = [&](std::string_view what) { return fmt::format("{}: {}", file_name, what); };
  if (text.size() > kMaxBytes) {
    return failed(fmt::format("longer than {} MiB", kMaxBytes >> 20));
  }
  JsonTree json = JsonTree::parse(text, nullptr, false);
  const bool is_cut = json.is_discarded();
  if (is_cut) json = JsonTree::parse(without_half_input(text), nullptr, false);
  if (json.is_discarded()) {
    return failed(fmt::format("not JSON: the mistake is at byte {}", first_mistake(text)));
  }
  std::string error;
  JsonReader reader(json, "", error);
  if (reader.text("format") != kFormat) reader.fail("format", fmt::format("\"{}\"", kFormat));
  if (reader.number("version") != kRunFileVersion) {
    reader.fail("version", fmt::format("{}", kRunFileVersion));
  }
  RunFile file;
  file.behaviour = static_cast<int>(reader.number("behaviour", INT32_MAX));
  const JsonTree* scenario = reader.find("scenario");
  const JsonTree none;
  JsonReader scenario_reader(scenario == nullptr ? none : *scenario, "/scenario", error);
  const std::string name = scenario_reader.text("file");
  file.scenario_text = scenario_reader.text("text");
  if (!error.empty()) return failed(error);

  Parsed parsed = parse(name, file.scenario_text);
  if (!parsed) return failed("/scenario/text: " + format_problem(parsed.error().front()));
  RunSpec& spec = file.spec;
  spec.scenario = std::move(parsed.value());
  for (const GalleryEntry& entry : gallery()) {
    if (entry.file == name) spec.scenario.name = entry.name;
  }
  read_knobs(reader, spec.scenario, error);
  spec.seed = reader.number("seed");
  const auto policy = engine::policy_named(reader.text("policy"));
  if (!policy) reader.fail("policy", policy_names());
  spec.policy = policy.value_or(engine::Policy::kFifo);
  if (reader.find("until_ns") != nullptr) {
    spec.until = reader.instant("until_ns");
  }
  if (reader.find("max_steps") != nullptr) spec.max_steps = reader.number("max_steps");
  each(reader, "inputs", error, [&](JsonReader& entry) {
    engine::Input input;
    input.step = entry.number("step");
    const uint64_t before = spec.inputs.empty() ? 0 : spec.inputs.back().step;
    if (input.step <= before) entry.fail("step", fmt::format("a step after {}", before));
    input.at = entry.instant("at_ns");
    input.text = entry.text("text");
    std::string expected;
    if (error.empty() && !understands_input(input.text, expected)) {
      entry.fail("text", expected);
    }
    spec.inputs.push_back(std::move(input));
  });
  // How far it went is lost with the end of the file.
  if (is_cut) spec.until = spec.inputs.empty() ? engine::Instant{} : spec.inputs.back().at;
  each(reader, "choices", error, [&](JsonReader& entry) {
    engine::ChoiceOverride choice;
    choice.entity = entry.number("entity");
    choice.kind = static_cast<uint32_t>(entry.number("kind", UINT32_MAX));
    choice.ordinal = entry.number("ordinal");
    choice.value = static_cast<uint32_t>(entry.number("value", UINT32_MAX));
    spec.choices.push_back(choice);
  });
  file.summary = reader.text("summary");
  file.reason = reader.text("reason");
  if (!error.empty()) return failed(error);
  return file;
}

}  // namespace sim::scenario
