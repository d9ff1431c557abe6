// web/app/notices.h: what the page has to say for a moment.

#pragma once

#include <string>
#include <vector>

namespace web {

class Notices {
 public:
  struct Notice {
    std::string text;
    bool is_problem = false;
    double seconds_left = 0;
  };

  void say(const std::string& words, bool is_problem = false);
  /// What went wrong has been mended.
  void forget_problems();
  /// True if one has gone.
  bool tick(double seconds);
  /// The oldest first.
  [[nodiscard]] const std::vector<Notice>& all() const { return all_; }

 private:
  std::vector<Notice> all_;
};

}  // namespace web
