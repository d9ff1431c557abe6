// web/stages/stage.h: the picture that is made for a subject.
//
// web/stages/NAME.cpp defines `std::unique_ptr<Stage> NAME()`, and scenarios say `stage: NAME`. A
// stage lives as long as one branch of one run is watched, so it may read that history once and
// keep what it found. It draws nothing that lies beyond the session's position.
//
// One alphabet: colour says state; filled is what counts now, hollow what does not yet or any more,
// dashed what is not there.

#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "web/app/app.h"
#include "web/run/words.h"

namespace web::stages {

inline constexpr ui::Style kHeadline{ui::Face::kStrong, 20};
inline constexpr ui::Style kName{ui::Face::kStrong, 18};
inline constexpr ui::Style kWords{ui::Face::kBody, 17};
inline constexpr ui::Style kAside{ui::Face::kBody, 15};

struct Touch {
  bool is_hovered = false;
  bool is_clicked = false;
  bool wants_menu = false;  // by the right button, a long press or the mirror
};

/// What a stage is given for one frame. It draws in a window of its own, which scrolls if it
/// reaches below `room`.
struct Scene {
  App& app;                // for later() and the desk; its session may be another one
  const Session& session;  // the one to draw
  const Selection& selection;
  ui::Rect room;
  double shown_ns = 0;  // see Player
  float arrival = 1;
  std::string_view prefix = "stage.";  // of its ids in the mirror
  bool is_live = true;                 // false: a run beside the watched one, not to be touched

  /// Writes the stage's first line, and takes its height off `room`.
  void headline(std::string_view title, std::string_view aside);
  /// Words for the mirror, of what is only drawn.
  void tell(std::string_view id, std::string_view words) const;
  /// Makes a part of the picture a thing that can be touched, and rings it if it is selected. Of
  /// two that overlap the later one counts. `words` are for the mirror and the resting pointer.
  Touch touch(std::string_view id, std::string_view words, const ui::Rect& where,
              bool is_selected = false, bool has_menu = true) const;
  /// See App::select(); after this frame.
  void select(Selection what, std::string panel = {}) const;
};

/// Something that the time line names.
struct Mark {
  uint64_t step = 0;
  std::string words;  // one to three
  bool is_failure = false;
};

class Stage {
 public:
  virtual ~Stage() = default;
  virtual void draw(Scene& scene) = 0;
  /// As far as draw() has found them; asked in each frame. Those yet to come are not shown.
  [[nodiscard]] virtual std::vector<Mark> marks() const { return {}; }
};

struct Entry {
  std::string_view name;
  std::unique_ptr<Stage> (*make)();
};
std::vector<Entry> all();

/// The stage that link or scenario name, or else the one for what runs.
std::string_view name_for(const Session& session);

}  // namespace web::stages
