#include "web/run/files.h"

#include <algorithm>

#include "sim/scenario/exports.h"
#include "sim/scenario/gallery.h"
#include "sim/scenario/run_file.h"

namespace web {
namespace {

/// `go-mutex-seed-7` and an ending.
std::string file_name(const Session& session, const char* ending) {
  std::string name = session.link().scenario;
  std::replace(name.begin(), name.end(), '/', '-');
  return name + "-seed-" + std::to_string(session.spec().seed) + ending;
}

}  // namespace

File run_as_file(const Session& session, const std::string& scenario_text) {
  sim::scenario::RunFile file;
  file.spec = session.spec();
  file.spec.inputs = session.timeline().inputs();
  file.scenario_text = scenario_text;
  if (session.at_end()) {
    file.summary = sim::scenario::summary_line(session.timeline().run());
    file.reason = session.verdict().reason;
  }
  return {file_name(session, ".run.json"), sim::scenario::write_run_file(file)};
}

File scenario_as_file(const Session& session, const std::string& scenario_text) {
  std::string name = session.link().scenario;
  std::replace(name.begin(), name.end(), '/', '-');
  return {name + ".yaml", scenario_text};
}

File perfetto_file(const Session& session) {
  return {file_name(session, ".trace.json"),
          sim::scenario::perfetto_trace(session.world(), session.names())};
}

File shiviz_file(const Session& session) {
  return {file_name(session, ".shiviz.log"),
          sim::scenario::shiviz_log(session.world(), session.names())};
}

bool is_run_file(std::string_view text) {
  const size_t first = text.find_first_not_of(" \t\r\n");
  return first != std::string_view::npos && text[first] == '{';
}

std::optional<Link> read_run(std::string_view name, std::string_view text, std::string& problem) {
  const auto read = sim::scenario::read_run_file(name, text);
  if (!read) {
    problem = read.error();
    return {};
  }
  const sim::scenario::RunFile& file = read.value();
  Link link;
  link.scenario = file.spec.scenario.name;
  const auto original = sim::scenario::find_in_gallery(link.scenario);
  if (!original || original->text != file.scenario_text) link.text = file.scenario_text;
  link.seed = file.spec.seed;
  link.policy = file.spec.policy;
  link.until = file.spec.until;
  link.inputs = file.spec.inputs;
  link.choices = file.spec.choices;
  for (const sim::scenario::Knob& knob : file.spec.scenario.knobs) {
    if (knob.value != knob.default_value) {
      link.knobs.emplace_back(knob.name, sim::scenario::knob_text(knob.value));
    }
  }
  return link;
}

}  // namespace web
