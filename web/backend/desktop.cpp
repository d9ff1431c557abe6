// web/backend/desktop.cpp: the playground as a desktop program.
//
// Exit code 2: a mistake in the arguments; 1: no screen, or a file that cannot be written. Between
// events it sleeps. The arrangement of the panels is kept only while the program runs.

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include "web/backend/image.h"
#include "web/backend/pacer.h"
#include "web/backend/screen.h"
#include "web/run/link.h"

namespace web::backend {
namespace {

struct DesktopOptions {
  std::string link;                 // the run to open, or empty
  uint64_t frames = 0;              // draw so many, then leave; 0: until the window is closed
  std::string screenshot;           // a file for what the last frame showed
  std::string mirror;               // a file for the mirror of the last frame
  std::vector<std::string> clicks;  // controls of the mirror to be clicked, one after the other
  int width = 1280;
  int height = 800;
  float scale = 1;
  std::string language;  // empty: English
  std::optional<bool> dark;
};

/// So many frames pass between two clicks.
inline constexpr uint64_t kFramesForClick = 3;

constexpr const char* kUsage =
    "usage: orrery-desktop [SCENARIO] [--seed N] [--step N] [--link TEXT] [--size WxH] [--scale "
    "X]\n"
    "                      [--theme dark|light] [--language en|zh] [--frames N]\n"
    "                      [--screenshot FILE.png|FILE.ppm] [--mirror FILE.json] [--click ID]...\n";

constexpr uint64_t kFramesForFiles = 6;

bool read_size(const std::string& value, DesktopOptions& options) {
  const size_t cross = value.find('x');
  if (cross == std::string::npos) return false;
  const auto width = whole_number(value.substr(0, cross));
  const auto height = whole_number(value.substr(cross + 1));
  constexpr uint64_t kLeast = 320;
  constexpr uint64_t kMost = 8192;
  if (!width || !height || *width < kLeast || *height < kLeast || *width > kMost ||
      *height > kMost) {
    return false;
  }
  options.width = static_cast<int>(*width);
  options.height = static_cast<int>(*height);
  return true;
}

bool read_scale(const std::string& value, DesktopOptions& options) {
  char* end = nullptr;
  const float scale = std::strtof(value.c_str(), &end);
  if (end != value.c_str() + value.size() || !(scale >= 0.5F && scale <= 4)) return false;
  options.scale = scale;
  return true;
}

/// What each takes.
constexpr std::pair<std::string_view, const char*> kOptions[] = {
    {"--seed", "a whole number"},
    {"--step", "a whole number"},
    {"--frames", "a whole number"},
    {"--size", "a size such as 1280x800, of at least 320x320"},
    {"--scale", "a number from 0.5 to 4"},
    {"--theme", "dark or light"},
    {"--language", "en or zh"},
    {"--link", "text"},
    {"--screenshot", "text"},
    {"--mirror", "text"},
    {"--click", "text"}};

/// One `--name value`. False: `value` is not what it should be.
bool apply(const std::string& name, const std::string& value, DesktopOptions& options, Link& link) {
  const auto number = [&](uint64_t& out) {
    const auto read = whole_number(value);
    out = read.value_or(out);
    return read.has_value();
  };
  if (name == "--seed") return number(link.seed);
  if (name == "--step") link.has_step = true;
  if (name == "--step") return number(link.step);
  if (name == "--frames") return number(options.frames);
  if (name == "--size") return read_size(value, options);
  if (name == "--scale") return read_scale(value, options);
  if (name == "--theme") options.dark = value == "dark";
  if (name == "--theme") return value == "dark" || value == "light";
  if (name == "--language") options.language = value;
  if (name == "--language") return value == "en" || value == "zh";
  if (name == "--link") options.link = value;
  if (name == "--screenshot") options.screenshot = value;
  if (name == "--mirror") options.mirror = value;
  if (name == "--click") options.clicks.push_back(value);
  return !value.empty();
}

/// Nothing and a message on a mistake.
std::optional<DesktopOptions> read_desktop_options(int count, char** words, std::string& problem) {
  DesktopOptions options;
  Link link;
  link.has_step = false;
  for (int i = 1; i < count; ++i) {
    std::string name = words[i];
    if (!name.starts_with("--")) {
      if (!link.scenario.empty()) {
        problem = "two scenarios were given: " + link.scenario + " and " + name;
        return {};
      }
      link.scenario = name;
      continue;
    }
    std::string value;
    const size_t equals = name.find('=');
    const bool inline_value = equals != std::string::npos;
    if (inline_value) {
      value = name.substr(equals + 1);
      name.resize(equals);
    }
    const auto* const option = std::find_if(std::begin(kOptions), std::end(kOptions),
                                            [&](const auto& known) { return known.first == name; });
    if (option == std::end(kOptions)) {
      problem = "there is no option " + name;
      return {};
    }
    if (!inline_value) {
      if (i + 1 == count) {
        problem = name + " needs a value";
        return {};
      }
      value = words[++i];
    }
    if (!apply(name, value, options, link)) {
      problem = name + " takes " + option->second + ", not \"" + value + "\"";
      return {};
    }
  }
  if (options.link.empty() && !link.scenario.empty()) options.link = link_text(link);
  if (options.link.empty() && (link.seed != 1 || link.step != 0)) {
    problem = "--seed and --step need a scenario";
    return {};
  }
  const bool writes = !options.screenshot.empty() || !options.mirror.empty();
  if (writes && options.frames == 0) {
    options.frames = kFramesForFiles + options.clicks.size() * kFramesForClick;
  }
  return options;
}

constexpr int kLongestWaitMs = 250;

double now_seconds() {
  return static_cast<double>(SDL_GetPerformanceCounter()) /
         static_cast<double>(SDL_GetPerformanceFrequency());
}

bool write_text(const std::string& file, const std::string& text, std::string& problem) {
  FILE* const out = std::fopen(file.c_str(), "wb");
  const bool written =
      out != nullptr && std::fwrite(text.data(), 1, text.size(), out) == text.size();
  const bool closed = out == nullptr || std::fclose(out) == 0;
  if (!written || !closed) problem = file + " cannot be written: " + std::strerror(errno);
  return written && closed;
}

void open_dropped(App& app, const std::string& path) {
  std::string text;
  std::FILE* const in = std::fopen(path.c_str(), "rb");
  if (in == nullptr)
    return app.notices.say(path + " cannot be read: " + std::strerror(errno), true);
  char bytes[4096];
  for (size_t count = 0; (count = std::fread(bytes, 1, sizeof bytes, in)) > 0;) {
    text.append(bytes, count);
  }
  std::fclose(in);
  app.open_file(path.substr(path.rfind('/') + 1), text);
}

void keep_file(App& app, const File& file) {
  std::string problem;
  const bool is_kept = write_text(file.name, file.text, problem);
  app.notices.say(
      is_kept ? "Saved as " + file.name + " in the folder where Orrery was started" : problem,
      !is_kept);
}

/// After a frame that no longer shows the menu from which it was asked for.
void grant(App& app, const Screen& screen, HostWish wish) {
  constexpr const char* kPicture = "orrery.png";
  std::string problem;
  switch (wish) {
    case HostWish::kOpenFile:
      return app.notices.say("Drop a run file or a scenario onto this window.");
    case HostWish::kPicture:
      write_text(kPicture, image_bytes(kPicture, screen.read()), problem);
      return app.notices.say(problem.empty() ? std::string("Saved as ") + kPicture : problem,
                             !problem.empty());
    case HostWish::kCopyLink:
      SDL_SetClipboardText(app.link().c_str());
      return app.notices.say("Link copied. It leads to this very step.");
    case HostWish::kCopyEmbedding:
    case HostWish::kWholePage:
      return app.notices.say("Only the page can be embedded.", true);
    case HostWish::kFilm:
      return app.notices.say(
          "Only the page can record. Your system may have a recorder of its own.", true);
  }
}

void follow_window(Screen& screen, float scale) {
  int width = 0;
  int height = 0;
  SDL_GL_GetDrawableSize(screen.window(), &width, &height);
  screen.resize(static_cast<float>(width) / scale, static_cast<float>(height) / scale, scale);
}

/// Sleeps until an event comes or something is due.
void rest(const shell::Shell& shell, const Pacer& pacer, double now) {
  if (!pacer.idle() || shell.is_busy()) return;
  int wait_ms = kLongestWaitMs;
  if (pacer.rest_at() > 0)
    wait_ms = std::min(wait_ms, static_cast<int>((pacer.rest_at() - now) * 1000) + 1);
  if (wait_ms > 0) SDL_WaitEventTimeout(nullptr, wait_ms);
}

int run(const DesktopOptions& options) {
  Screen screen;
  std::string problem;
  if (!screen.open(options.width, options.height, options.scale, problem)) {
    std::fprintf(stderr, "orrery-desktop: %s\n", problem.c_str());
    return 1;
  }
  // Who counts frames wants a picture of where things end up.
  shell::Shell shell({.reduces_motion = options.frames > 0, .system_language = options.language});
  App& app = shell.app();
  app.settings.dark = options.dark;
  if (!options.link.empty() && !app.open(options.link)) {
    std::fprintf(stderr, "orrery-desktop: %s\n", app.notices.all().back().text.c_str());
    return 2;
  }
  ui::Mirror mirror;
  const ui::TextHost text_host;
  Pacer pacer;
  double last = now_seconds();
  uint64_t drawn = 0;
  size_t clicked = 0;
  bool leave = false;
  while (!leave) {
    const double now = now_seconds();
    if (screen.poll()) pacer.note_input(now);
    if (const auto path = screen.take_dropped()) open_dropped(app, *path);
    if (shell.tick(options.frames > 0 ? 0 : std::min(now - last, 0.1)) || options.frames > 0)
      pacer.note_progress();
    last = now;
    // What was asked by a click comes before the next one.
    while (options.frames > 0 && shell.is_busy() && app.player.motion() != Motion::kPlays)
      shell.tick(0);
    if (drawn / kFramesForClick > clicked && clicked < options.clicks.size()) {
      mirror.post({options.clicks[clicked++], "click", ""});
    }
    if (pacer.take_frame(now)) {
      follow_window(screen, options.scale);
      const auto wish = std::exchange(app.wish, std::nullopt);
      screen.compose(shell, mirror, text_host);
      screen.paint();
      if (wish) grant(app, screen, *wish);
      if (const auto file = std::exchange(app.file_to_save, std::nullopt)) keep_file(app, *file);
      if (screen.has_input_left()) pacer.note_progress();
      ++drawn;
      leave = options.frames > 0 && drawn >= options.frames;
      if (leave && !options.screenshot.empty() &&
          !write_text(options.screenshot, image_bytes(options.screenshot, screen.read()),
                      problem)) {
        break;
      }
      screen.show();
    } else {
      rest(shell, pacer, now);
    }
    leave = leave || screen.wants_to_quit();
  }
  if (problem.empty() && !options.mirror.empty())
    write_text(options.mirror, mirror.json(), problem);
  if (problem.empty()) return 0;
  std::fprintf(stderr, "orrery-desktop: %s\n", problem.c_str());
  return 1;
}

}  // namespace
}  // namespace web::backend

int main(int count, char** words) {
  std::string problem;
  const auto options = web::backend::read_desktop_options(count, words, problem);
  if (!options) {
    std::fprintf(stderr, "orrery-desktop: %s\n%s", problem.c_str(), web::backend::kUsage);
    return 2;
  }
  return web::backend::run(*options);
}
