// web/stages/parts/program_stage.h: what the stages of goroutines have in common.
//
// They grow with their room, draw the last living state, and say at their foot what was printed
// last or how the program ended. Goroutines and deeds are touched alike on all of them.

#pragma once

#include <span>
#include <string>
#include <vector>

#include "web/looks/goroutine_look.h"
#include "web/run/sharing.h"
#include "web/stages/stage.h"

namespace web::stages::program {

/// A scene with its measures, for one frame.
struct Board : Scene {
  explicit Board(const Scene& scene);

  const engine::WorldView& view;
  bool is_narrow;
  float unit;  // what a pixel of a laptop's stage is here
  ui::Style large;
  ui::Style strong;
  ui::Style plain;
  ui::Style little;

  /// From the left, around the height of `at`. Returns where they end.
  static float write(ImVec2 at, std::string_view words, ui::Style style, ImU32 color, float width);
  /// Words in a rounded frame, or on a rounded ground.
  void chip(const ui::Rect& box, std::string_view words, ImU32 color, bool is_filled = false) const;
  [[nodiscard]] float chip_width(std::string_view words) const;
  void arrow_head(ImVec2 from, ImVec2 tip, ImU32 color, float size) const;
  void padlock(ImVec2 middle, ImU32 color, bool is_shut) const;

  /// A click selects it; it has a menu. `words`: other ones than goroutine_words().
  void touch_goroutine(uint32_t task, const ui::Rect& box, const std::string& words = {}) const;
  /// A click selects a channel, lock or variable and shows it in `panel`.
  void touch_object(uint32_t id, std::string_view words, const ui::Rect& box,
                    const char* panel) const;
  [[nodiscard]] bool is_selected(uint32_t object) const;
  /// A click goes to its step and selects who did it.
  void touch_deed(size_t number, const Deed& deed, const ui::Rect& box) const;
  /// The colour of a goroutine's name: the accent if the story looks at it.
  [[nodiscard]] ImU32 name_color(uint32_t task) const;
  /// Lets the window scroll down to `y`.
  void reach(float y) const;
};

ui::Rect around(ImVec2 middle, ImVec2 size);
ImU32 deed_color(const Deed& deed);
bool has(std::span<const uint32_t> tasks, uint32_t task);
/// Unless it is there, or there are `most` already.
void add_once(std::vector<uint32_t>& tasks, uint32_t task, size_t most);

/// One sign of a picture, explained.
struct Sign {
  const char* label;
  ImU32 color;
  bool is_filled;
  const char* meaning;
};
/// How to read the picture, for as long as it has little else to show.
void draw_key(const Board& board, const ui::Rect& room, std::span<const Sign> signs);

class ProgramStage : public Stage {
 public:
  void draw(Scene& scene) final;
  [[nodiscard]] std::vector<Mark> marks() const override { return ending_marks_; }

 protected:
  /// Called before paint() when the session has moved.
  virtual void read(const Session& session) = 0;
  /// A picture that needs more height moves the lower edge of the board's room.
  virtual void paint(Board& board) = 0;

 private:
  void read_ending(const Session& session);
  void draw_foot(const Board& board, const ui::Rect& room) const;

  uint64_t moves_ = 0;
  std::string printed_;
  const char* ending_ = nullptr;
  std::string failure_;
  std::vector<Mark> ending_marks_;
};

}  // namespace web::stages::program
