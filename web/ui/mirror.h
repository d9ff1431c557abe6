// web/ui/mirror.h: what the screen shows, as a tree that a screen reader or a test can read.
//
// The calls that draw a frame also record it here, so the two cannot drift apart. A backend
// publishes the tree (the page as hidden HTML, the desktop as JSON) and posts actions back; the
// control with that id consumes its action in the next frame, on the same path as a click of the
// mouse. Does not: draw, or know what the ids mean.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace web::ui {

enum class Role : uint8_t {
  kRegion,
  kHeading,
  kText,
  kStatus,  // announced when it changes
  kLog,     // what is appended is announced
  kCode,    // text with line breaks
  kButton,
  kToggle,
  kSlider,
  kTextbox,
  kTextarea,  // a textbox of several lines
  kChoice,
  kOption,
  kTable,
  kRow,
  kHeaderCell,
  kCell,
  kList,
  kItem,
  kDialog,  // takes the keyboard while it is there
};

struct Node {
  std::string id;  // stable from frame to frame, unique in the tree
  Role role = Role::kText;
  std::string label = {};
  std::string value = {};
  std::string shortcut = {};
  bool disabled = false;
  bool on = false;  // pressed, selected or current
  double min = 0;
  double max = 0;
  uint16_t depth = 0;
  int16_t x = -1;  // where a finger can reach it, in CSS pixels; -1: out of sight
  int16_t y = -1;
  bool is_hidden = false;  // behind a tab: keys do not reach it
};

/// What a reader of the mirror did: `click`, `set` (with a value), `key` (in a text box), `focus`,
/// `blur`.
struct Action {
  std::string id;
  std::string kind;
  std::string value;
};

class Mirror {
 public:
  /// Starts a new tree. Actions posted since the last frame can now be taken; older ones are gone.
  void begin_frame();

  void open(Node node);
  void close() { --depth_; }
  void add(Node node) {
    open(std::move(node));
    close();
  }

  /// What is recorded from now on is hidden, or no longer.
  void hide(bool hides) { hides_ = hides; }

  /// Takes back the nodes from that place on.
  void forget_from(size_t place) { nodes_.resize(place); }

  /// Tells where the control `id` is, which was recorded a moment ago.
  void place(std::string_view id, float x, float y);

  void post(Action action) { posted_.push_back(std::move(action)); }
  [[nodiscard]] bool has_posted() const { return !posted_.empty(); }
  bool take_click(std::string_view id) { return take(id, "click").has_value(); }
  /// The value of an action of `kind` on `id`, if there was one; the last one wins.
  std::optional<std::string> take(std::string_view id, std::string_view kind);

  /// Whether a keyboard brought the reader to that control; drawn with a focus ring.
  [[nodiscard]] bool is_focused(std::string_view id) const {
    return !focused_.empty() && focused_ == id;
  }

  [[nodiscard]] const std::vector<Node>& nodes() const { return nodes_; }
  /// A JSON array of the nodes in reading order; each says how deep it lies. Places are
  /// multiplied by `zoom`.
  [[nodiscard]] std::string json(float zoom = 1) const;

 private:
  std::vector<Node> nodes_;
  std::vector<Action> posted_;
  std::vector<Action> current_;
  std::string focused_;
  uint16_t depth_ = 0;
  bool hides_ = false;
};

}  // namespace web::ui
