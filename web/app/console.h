// web/app/console.h: commands at the machines' consoles, and their answers.
//
// A command is an input of the run, and its answer comes some steps later. One that only reads is
// tried out instead: time and history stay as they are.

#pragma once

#include <deque>
#include <string>

#include "web/app/player.h"

namespace web {

/// A command that was run at a machine's console, and what it has said.
struct Answer {
  std::string node;
  std::string command;   // "kubectl get pods"
  uint32_t process = 0;  // of the world
  uint32_t branch = 0;
  bool is_complete = false;
  bool has_failed = false;
  std::string text = {};
};

class Console {
 public:
  Console(Player& player, Notices& notices) : player_(player), notices_(notices) {}

  /// The oldest first.
  [[nodiscard]] const std::deque<Answer>& answers() const { return answers_; }
  /// What was typed, the oldest first; it outlasts the run.
  [[nodiscard]] const std::vector<std::string>& typed() const { return typed_; }
  /// A line as it was typed: a command, an input of the run, `help` or `clear`.
  void enter(const std::string& node, std::string line);
  /// Runs kubectl on the cluster's first machine, and goes on until it has answered.
  void ask_kubectl(const std::string& arguments, const std::string& input = {});
  /// Runs a command at a machine's console, and goes on until it has answered.
  void ask(const std::string& node, const std::string& command, const std::string& input = {});
  /// Takes in what commands have printed since, whoever moved time on.
  void read_answers();
  void clear() { answers_.clear(); }

 private:
  void keep_answer(Answer answer);
  void read_answer(Answer& answer) const;

  Player& player_;
  Notices& notices_;
  std::deque<Answer> answers_;
  std::vector<std::string> typed_;
  uint64_t seen_ = 0;  // the session's move after which answers were read
};

}  // namespace web
