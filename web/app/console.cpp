#include "web/app/console.h"

#include <string_view>
#include <utility>

#include "engine/task/scheduler.h"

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

}  // namespace

void Console::ask(const std::string& node, const std::string& command, const std::string& input) {
  if (player_.session().at_end()) {
    return notices_.say("This run has ended. Go back in time to change something.", true);
  }
  std::string text = "run " + node + " " + command;
  if (!input.empty()) text += "\n" + input;
  const std::string program = command.substr(0, command.find(' '));
  const uint32_t last = newest_named(player_.session().world(), program);
  player_.intervene(text);
  Answer answer;
  answer.node = node;
  answer.command = command;
  answer.branch = player_.session().timeline().active_branch();
  answer.process = newest_named(player_.session().world(), program);
  if (answer.process == 0 || answer.process == last) {
    answer.is_complete = answer.has_failed = true;
    answer.text = "Nobody answers on " + node + ".";
  } else {
    const engine::Instant until = player_.session().now() + kPatience;
    player_.hurry([until, id = answer.process](const Session& session) {
      const auto* const process =
          newest(session.world(), [&](const engine::Process& p) { return p.id().value == id; });
      return process == nullptr || !process->running() || session.now() > until;
    });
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
