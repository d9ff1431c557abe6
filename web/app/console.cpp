#include "web/app/console.h"

#include <string_view>
#include <utility>

#include "engine/task/scheduler.h"
#include "sim/net/inputs.h"
#include "sim/programs/program.h"
#include "web/ui/language.h"

namespace web {
namespace {

constexpr engine::Duration kPatience = 90 * engine::kSecond;

// The youngest for which `is_it` holds; null if there is none.
template <class Test>
const engine::Process* newest(const engine::World& world, const Test& is_it) {
  const auto& all = world.state().scheduler->processes();
  const engine::Process* process = all.back();
  while (process != nullptr && !is_it(*process)) process = all.before(*process);
  return process;
}

uint32_t newest_named(const engine::World& world, std::string_view name) {
  const auto* const process =
      newest(world, [&](const engine::Process& p) { return p.name() == name; });
  return process == nullptr ? 0 : process->id().value;
}

/// Whether a command only looks, and ends by itself.
bool only_reads(std::string_view command) {
  const auto is_among = [](std::string_view word, std::string_view all) {
    return all.find(" " + std::string(word) + " ") != std::string_view::npos;
  };
  const std::string_view program = ui::cut_off(command, ' ');
  std::string verb;
  while (!command.empty()) {
    const std::string_view word = ui::cut_off(command, ' ');
    if (is_among(word.substr(0, word.find('=')), " -w --watch --watch-only -f --follow "))
      return false;
    if (is_among(word, " -n --namespace ")) ui::cut_off(command, ' ');
    if (!word.starts_with('-') && (verb.empty() || verb == "rollout")) verb = word;
  }
  if (program == "docker")
    return is_among(verb, "  help ps images logs inspect history stats top diff version ");
  return program == "kubectl" && is_among(verb,
                                          "  help get describe logs explain top events history "
                                          "version api-resources api-versions ");
}

std::string help_text() {
  std::string text = ui::tr(
      "kubectl (or k), docker, sh -c \"...\", clear\nTab completes; the arrows bring back what was "
      "typed.\nCommands that only read leave the run as it is.\nTo break and to mend:");
  for (const sim::net::InputVerb& verb : sim::net::input_verbs()) {
    if (!verb.help.empty())
      text += "\n  " + std::string(verb.name) + " " + verb.words + ": " + ui::tr(verb.help);
  }
  return text;
}

}  // namespace

void Console::enter(const std::string& node, std::string line) {
  line.erase(0, line.find_first_not_of(" $"));
  line.erase(line.find_last_not_of(' ') + 1);
  if (line.empty()) return;
  if (typed_.empty() || typed_.back() != line) typed_.push_back(line);
  const std::string program = line.substr(0, line.find(' '));
  if (program == "clear") return clear();
  if (program == "k") return ask(node, "kubectl" + line.substr(1));
  if (program == "sh" && line != program) return ask(node, "busybox " + line);
  Answer answer{.node = node, .command = line, .is_complete = true};
  std::string expected;
  if (program == "help" || program == "sh") {
    answer.text = help_text();
  } else if (sim::scenario::understands_input(line, expected)) {
    answer.text = sim::scenario::input_problem(player_.session().scenario(), line);
    answer.has_failed = !answer.text.empty();
    if (!answer.has_failed) player_.intervene(line);
  } else if (sim::programs::find_command(program) != nullptr) {
    return ask(node, line);
  } else {
    answer.has_failed = true;
    answer.text = ui::tr(program + ": not found. help says what there is.");
    for (const sim::net::InputVerb& verb : sim::net::input_verbs()) {
      if (verb.name == program) answer.text = "usage: " + program + " " + verb.words;
    }
  }
  keep_answer(std::move(answer));
}

void Console::ask(const std::string& node, const std::string& command, const std::string& input) {
  const Session& session = player_.session();
  const bool reads = only_reads(command);
  if (session.at_end() && !reads) {
    return notices_.say("This run has ended. Go back in time to change something.", true);
  }
  notices_.forget_problems();
  const std::string text = "run " + node + " " + command + (input.empty() ? "" : "\n" + input);
  const std::string program = command.substr(0, command.find(' '));
  const uint32_t last = newest_named(session.world(), program);
  Answer answer{.node = node, .command = command};
  const auto is_over = [until = session.now() + kPatience, last](const Session& run, uint32_t id) {
    const auto* const process =
        newest(run.world(), [&](const engine::Process& p) { return p.id().value == id; });
    return id == last || process == nullptr || !process->running() || run.now() > until;
  };
  if (reads) {
    const auto goes_on = [&] {
      if (answer.process == 0) answer.process = newest_named(session.world(), program);
      return !is_over(session, answer.process);
    };
    player_.session_in_place().try_out(text, goes_on, [&] { read_answer(answer); });
    answer.is_complete = true;
  } else {
    player_.intervene(text);
    answer.branch = session.timeline().active_branch();
    answer.process = newest_named(session.world(), program);
    player_.hurry([is_over, id = answer.process](const Session& run) { return is_over(run, id); });
  }
  if (answer.process == last) {
    answer.is_complete = answer.has_failed = true;
    answer.text = ui::tr("Nobody answers on " + node + ".");
  }
  keep_answer(std::move(answer));
}

void Console::keep_answer(Answer answer) {
  constexpr size_t kAnswersMost = 60;
  answers_.push_back(std::move(answer));
  if (answers_.size() > kAnswersMost) answers_.pop_front();
}

void Console::ask_kubectl(const std::string& arguments, const std::string& input) {
  ask(player_.session().scenario().kubernetes->members.front().name, "kubectl " + arguments, input);
}

void Console::read_answers() {
  if (std::exchange(seen_, player_.session().moves()) == player_.session().moves()) return;
  for (Answer& answer : answers_) {
    if (!answer.is_complete && answer.branch == player_.session().timeline().active_branch()) {
      read_answer(answer);
    }
  }
}

void Console::read_answer(Answer& answer) const {
  std::string text;
  player_.session().world().output().for_each_until(
      player_.session().position(),
      [&](const engine::OutputLog::Chunk& chunk, std::string_view words) {
        if (chunk.process == answer.process && engine::is_terminal(chunk.stream)) text += words;
      });
  if (text.size() > answer.text.size()) answer.text = std::move(text);
  const engine::Process* const process =
      newest(player_.session().world(),
             [&](const engine::Process& p) { return p.id().value == answer.process; });
  if (process == nullptr || process->running()) return;
  answer.is_complete = true;
  answer.has_failed = process->exit_code() != 0;
}

}  // namespace web
