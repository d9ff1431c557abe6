// web/shell/story.h: the story under the stage, with the button that leads on.

#pragma once

#include "web/app/app.h"

namespace web::shell {

class Story {
 public:
  /// What its longest step takes at that width, and no more than `most`.
  float height(const App& app, float width, float most);
  /// Into `room` of the present window, margins included. Under More that is a narrow, high panel.
  void draw(App& app, const ui::Rect& room);
};

/// What the story's button does, and the key Enter.
void go_on(App& app);

}  // namespace web::shell
