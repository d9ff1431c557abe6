// web/shell/story.h: the story under the stage, with the button that leads on.
//
// Its height and the place of its button are the same at every step. What does not fit scrolls,
// but never the question or the button. Does not: decide what is said; telling.h does.

#pragma once

#include <tuple>

#include "web/shell/telling.h"

namespace web::shell {

class Story {
 public:
  /// What its longest step takes at that width, and no more than `most`.
  float height(const App& app, float width, float most);
  /// Into `room` of the present window, margins included. Under More that is a narrow, high panel.
  void draw(App& app, const ui::Rect& room);

 private:
  /// True if the text is another one than before.
  bool catch_up(const App& app);

  Guesses guesses_;
  Telling telling_;
  std::string announced_;
  // Run, its move, motion, language, problem, door and guesses.
  std::tuple<uint64_t, uint64_t, Motion, std::string_view, std::string, std::string, Guesses> told_;
  float height_ = 0;
  std::tuple<uint64_t, float, std::string_view> measured_;  // run, width, language
};

/// What the story's button does, and the key Enter.
void go_on(App& app);

}  // namespace web::shell
