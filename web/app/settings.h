// web/app/settings.h: what the playground remembers between visits. Not part of any run.
//
// Kept as lines of `key=value`; a line that is not understood is skipped, so that an older or newer
// version's settings never hurt. Does not: store; the backend does.

#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace web {

/// How fast a run plays.
struct Tempo {
  size_t speed = 0;      // an index into kSpeeds or kPaces
  bool by_time = false;  // the pace is one of virtual time, not of steps
};

struct Settings {
  std::optional<bool> dark;       // unset: as the system has it
  std::optional<Tempo> programs;  // unset: as fits the run
  std::optional<Tempo> clusters;
  std::string language;  // empty: as the system has it
  std::string layout;    // which default layout the windows were last arranged from
  bool has_large_type = false;

  // What the system says at each visit.
  bool system_dark = true;
  bool reduces_motion = false;  // nothing glides: what has changed is there at once

  [[nodiscard]] bool is_dark() const { return dark.value_or(system_dark); }
};

struct Speed {
  double steps_per_second;  // 0: as many as there is time for
  const char* label;
};
inline constexpr std::array<Speed, 10> kSpeeds{{
    {1, "1 step/s"},
    {2, "2 steps/s"},
    {4, "4 steps/s"},
    {8, "8 steps/s"},
    {16, "16 steps/s"},
    {32, "32 steps/s"},
    {100, "100 steps/s"},
    {1000, "1,000 steps/s"},
    {10000, "10,000 steps/s"},
    {0, "full speed"},
}};

/// How much virtual time passes in a second.
struct Pace {
  double ns_per_second;
  const char* label;
};
inline constexpr std::array<Pace, kSpeeds.size()> kPaces{{
    {1e3, "1\xC2\xB5s a second"},
    {1e4, "10\xC2\xB5s a second"},
    {1e5, "100\xC2\xB5s a second"},
    {1e6, "1ms a second"},
    {1e7, "10ms a second"},
    {1e8, "100ms a second"},
    {1e9, "real time"},
    {1e10, "10s a second"},
    {6e10, "1m a second"},
    {6e11, "10m a second"},
}};

std::string settings_text(const Settings& settings);
Settings read_settings(std::string_view text);

}  // namespace web
