// web/shell/telling.h: what the story has to say at this moment, and what its buttons do.
//
// The scenario's story speaks until the visitor breaks something. From then on, and where there is
// none, only what the run itself shows is told. Does not: draw.

#pragma once

#include <map>
#include <string>
#include <vector>

#include "web/app/app.h"

namespace web::shell {

/// The answer that was picked, by the position at which the question was asked.
using Guesses = std::map<uint64_t, size_t>;

/// All words are in the reader's language.
struct Telling {
  enum class Tone : uint8_t { kPlain, kRight, kSurprise, kFailure };
  struct Action {
    std::string id;
    std::string label;
    Change change;
  };

  /// One line: how a guess came out, what the visitor changed, or what just happened.
  std::string was;
  Tone tone = Tone::kPlain;
  std::string text;
  bool is_past = false;  // the run has moved on since the text was said
  std::string question;
  std::vector<std::string> answers;
  uint64_t asked_at = 0;
  /// The first is the button; there always is one.
  std::vector<Action> actions;
  size_t places_reached = 0;
  size_t places_to_come = 0;  // at most
};

Telling telling_of(const App& app, const Guesses& guesses);

/// The newest problem among the notices, which takes the story's place; empty if there is none.
std::string_view problem_of(const App& app);

}  // namespace web::shell
