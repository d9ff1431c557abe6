// `show` and `images`: what there is to run, and what there is to turn.

#include <fmt/format.h>

#include "sim/cli/cli.h"
#include "sim/programs/program.h"
#include "sim/scenario/units.h"

namespace sim::cli {
namespace {

// Paragraphs as they are, broken at `width`, each line behind `indent`.
std::string wrapped(std::string_view text, std::string_view indent) {
  constexpr size_t kWidth = 80;
  std::string out;
  std::string line;
  const auto end_line = [&] {
    if (!line.empty()) out += fmt::format("{}{}\n", indent, line);
    line.clear();
  };
  while (!text.empty()) {
    const size_t end = text.find_first_of(" \n");
    const std::string_view word = text.substr(0, end);
    if (!line.empty() && indent.size() + line.size() + 1 + word.size() > kWidth) end_line();
    if (!word.empty()) line += (line.empty() ? "" : " ") + std::string(word);
    if (end == std::string_view::npos) break;
    text.remove_prefix(end + 1);
    if (text.starts_with('\n')) {
      end_line();
      out += '\n';
    }
  }
  end_line();
  return out;
}

void show_machines(const scenario::Scenario& scenario) {
  print_out("\nMachines:\n");
  constexpr size_t kMost = 20;
  size_t shown = 0;
  for (const scenario::Node& node : scenario.topology.nodes) {
    if (++shown > kMost) break;
    std::string programs;
    for (const scenario::Workload& workload : scenario.workloads) {
      if (workload.on == node.name) programs += " " + workload.image;
    }
    print_out(fmt::format("  {}{}\n", node.name, programs));
  }
  if (scenario.topology.nodes.size() > kMost) {
    print_out(fmt::format("  and {} more\n", scenario.topology.nodes.size() - kMost));
  }
}

int show(const std::string& name, bool as_yaml) {
  const Opened opened = open_scenario(name);
  const scenario::Scenario& scenario = opened.spec.scenario;
  if (as_yaml) {
    print_out(opened.text);
    return kExitOk;
  }
  print_out(
      fmt::format("{}: {}\n\n{}", scenario.name, scenario.title, wrapped(scenario.about, "")));
  if (!scenario.knobs.empty()) print_out("\nKnobs, for --set NAME=VALUE:\n");
  for (const scenario::Knob& knob : scenario.knobs) {
    print_out(fmt::format("  {}={}  {}\n{}", knob.name, scenario::knob_text(knob.default_value),
                          scenario::describe_knob(knob), wrapped(knob.about, "      ")));
  }
  show_machines(scenario);
  if (!scenario.expose.empty()) print_out("\nPorts that `orrery serve` opens:\n");
  for (const scenario::Expose& port : scenario.expose) {
    print_out(fmt::format("  {}:{} ({})\n", port.node, port.port, port.protocol));
  }
  return kExitOk;
}

int images(const std::string& word) {
  size_t found = 0;
  for (const auto& programs : {own_programs(), programs::all()}) {
    for (const programs::Program& program : programs) {
      if (program.image.find(word) == std::string_view::npos) continue;
      print_out(fmt::format("{}{}\n{}", found++ == 0 ? "" : "\n", program.image,
                            wrapped(program.about, "    ")));
    }
  }
  if (found == 0) throw UsageError(fmt::format("images: no image has \"{}\" in its name", word));
  return kExitOk;
}

}  // namespace

std::function<int()> show_verb(Options& options) {
  auto name = std::make_shared<std::string>();
  auto as_yaml = std::make_shared<bool>(false);
  options.required("SCENARIO", *name, "A name that `orrery list` shows, or a .yaml file");
  options.flag("--yaml", *as_yaml, "Print its file, to begin one's own from");
  return [name, as_yaml] { return show(*name, *as_yaml); };
}

std::function<int()> images_verb(Options& options) {
  auto word = std::make_shared<std::string>();
  options.value("WORD", *word, "Only those with it in their name");
  return [word] { return images(*word); };
}

}  // namespace sim::cli
