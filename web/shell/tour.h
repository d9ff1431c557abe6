// web/shell/tour.h: two minutes in which a newcomer learns the page by using it.
//
// Each step rings a part of the page and waits for something to be done there; "Show me" does it.

#pragma once

#include "web/app/app.h"
#include "web/shell/frame.h"

namespace web::shell {

class Tour {
 public:
  /// While the desk names a step.
  void draw(App& app, const Frame& frame);

  /// What has been since a step began.
  struct Since {
    uint64_t serial = 0;
    uint64_t position = 0;
    uint64_t furthest = 0;
  };

 private:
  std::optional<size_t> shown_;
  Since since_;
};

}  // namespace web::shell
