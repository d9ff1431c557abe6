// sim/cli/patience.h: what a long command does for whoever waits for it.
//
// Concept: after two seconds a terminal shows how far it has come; Ctrl-C asks it to stop, so that
// it can still say what it has found. A second Ctrl-C ends the program at once.

#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

namespace sim::cli {

/// How a shell sees a program that Ctrl-C has ended.
inline constexpr int kExitInterrupted = 130;

class Patience {
 public:
  Patience();
  ~Patience();
  Patience(const Patience&) = delete;
  Patience& operator=(const Patience&) = delete;

  [[nodiscard]] static bool is_interrupted();
  /// To be called often: shows what `text` gives, at most a few times a second.
  template <class Text>
  void show(Text text) {
    constexpr uint32_t kCallsBetweenLooks = 64;
    if (++calls_ % kCallsBetweenLooks == 0 && is_time()) draw(text());
  }
  /// The same for whoever calls seldom.
  void show_if_time(const std::string& text) {
    if (is_time()) draw(text);
  }
  /// Takes the line away, before something else is printed.
  void clear();

 private:
  [[nodiscard]] bool is_time();
  void draw(const std::string& text);

  using Clock = std::chrono::steady_clock;
  Clock::time_point next_;
  uint32_t calls_ = 0;
  bool is_watched_ = false;
  bool is_drawn_ = false;
};

}  // namespace sim::cli
