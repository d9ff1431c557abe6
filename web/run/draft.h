// web/run/draft.h: the scenario's text while somebody changes it.
//
// Does not: run it; App does.

#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"
#include "web/run/link.h"

namespace web {

class Draft {
 public:
  /// Begins with the text that `link` runs.
  void begin(const Link& link);
  void write(std::string text);

  [[nodiscard]] const std::string& text() const { return text_; }
  /// What keeps it from running.
  [[nodiscard]] const std::vector<sim::scenario::Problem>& problems() const { return problems_; }
  /// Whether it is another text than that of the run.
  [[nodiscard]] bool has_changed() const { return text_ != running_; }
  /// Whether it is another text than that of the gallery.
  [[nodiscard]] bool is_own() const { return text_ != original_; }
  [[nodiscard]] const std::string& running() const { return running_; }
  /// The gallery's; empty if it has none of that name.
  [[nodiscard]] const std::string& original() const { return original_; }

 private:
  std::string text_;
  std::string running_;
  std::string original_;
  std::string file_;
  std::vector<sim::scenario::Problem> problems_;
};

}  // namespace web
