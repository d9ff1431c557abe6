// web/backend/browser.cpp: the playground in a page.
//
// The page's script (page.mjs) gives the module an object `host`; what the program needs from the
// page goes through it, and what the page has to say comes back through the exported functions. The
// browser calls back before each repaint; most of those calls draw nothing.

#include <emscripten.h>
#include <emscripten/html5.h>
#include <imgui.h>

#include <cmath>
#include <cstdlib>
#include <memory>
#include <string>

#include "web/backend/pacer.h"
#include "web/backend/screen.h"

// clang-format off
// Calls that function of the host.
EM_JS(void, host_tell, (const char* what, const char* first, const char* second), {
  Module.host[UTF8ToString(what)](UTF8ToString(first), UTF8ToString(second));
});
EM_JS(char*, host_text, (const char* what, const char* key), {
  return stringToNewUTF8(Module.host[UTF8ToString(what)](UTF8ToString(key)));
});
EM_JS(int, host_number, (const char* what), { return Number(Module.host[UTF8ToString(what)]()); });
EM_JS(void, host_drawn, (double frames, double ms), { Module.host.drawn(frames, ms); });
EM_JS(void, host_edit, (const char* id, const char* label, float x, float y, float width,
                       float height, float zoom, float letters, const char* value, int editor), {
  Module.host.edit(UTF8ToString(id), UTF8ToString(label), {x, y, width, height, zoom, letters},
                   UTF8ToString(value), editor);
});
EM_JS(void, host_font, (const char* name, const void* bytes, int size), {
  Module.host.font(UTF8ToString(name), HEAPU8.slice(bytes, bytes + size));
});
// clang-format on

namespace web::backend {
namespace {

constexpr double kPublishSeconds = 0.1;
constexpr double kAddressSeconds = 0.3;

struct Page {
  Screen screen;
  Pacer pacer;
  ui::Mirror mirror;
  ui::TextHost text_host;
  std::unique_ptr<shell::Shell> shell;
  App* app = nullptr;       // the shell's
  std::string run_address;  // as the run was left
  std::string saved_settings;
  double last_tick = 0;
  double published_at = 0;
  double address_due = 0;  // 0: it is right
  double frames = 0;
  bool publish_due = false;
  bool sleeps = false;  // the browser does not call back until something happens
  bool shown_dark = false;
  std::string shown_place;  // a scenario; empty: the gallery
  std::string shown_language = "en";
};
Page* g_page = nullptr;

std::string taken(char* text) {
  std::string out(text);
  std::free(text);
  return out;
}

void tell(const char* what, const std::string& first = {}, const std::string& second = {}) {
  host_tell(what, first.c_str(), second.c_str());
}

double now_seconds() {
  return emscripten_get_now() / 1000;
}

/// Zoom and a move to another monitor change the density without an event, so it is looked at each
/// time.
bool follow_canvas(Page& page) {
  double width = 0;
  double height = 0;
  emscripten_get_element_css_size("#canvas", &width, &height);
  const double density = emscripten_get_device_pixel_ratio();
  if (width < 1 || height < 1) return false;
  if (!page.screen.resize(static_cast<float>(width), static_cast<float>(height),
                          static_cast<float>(density))) {
    return false;
  }
  SDL_SetWindowSize(page.screen.window(), static_cast<int>(width), static_cast<int>(height));
  emscripten_set_canvas_element_size("#canvas", static_cast<int>(std::lround(width * density)),
                                     static_cast<int>(std::lround(height * density)));
  return true;
}

void save(Page& page) {
  ImGuiIO& io = ImGui::GetIO();
  if (io.WantSaveIniSettings) {
    tell("save", "layout", ImGui::SaveIniSettingsToMemory());
    io.WantSaveIniSettings = false;
  }
  const std::string settings = settings_text(page.app->settings);
  if (settings != page.saved_settings) {
    tell("save", "settings", settings);
    page.saved_settings = settings;
  }
}

constexpr std::string_view kStored = "stored=";
constexpr const char* kTooLong =
    "This is too long for a link. It is kept in this browser; to share it, save the run as a file.";

/// What is too long for the address lies in the page's storage, and the address names it.
void write_address(Page& page) {
  std::string address = page.app->link();
  if (!fits_an_address(address)) {
    const std::string key = taken(host_text("store", address.c_str()));
    if (!page.run_address.starts_with(kStored)) {
      page.app->notices.say(key.empty() ? "This is too long for a link and for this browser's "
                                          "storage. Save the run as a file."
                                        : kTooLong,
                            true);
      page.pacer.note_progress();
    }
    address = std::string(kStored) + key;
  }
  if (!address.empty()) page.run_address = address;
  tell("setAddress", address);
}

void follow_address(Page& page, std::string_view address) {
  App& app = *page.app;
  if (address.starts_with('#')) address.remove_prefix(1);
  if (address.empty() || (app.desk.gallery_open && address == page.run_address)) {
    app.desk.gallery_open = address.empty();
    return;
  }
  if (!address.starts_with(kStored)) {
    app.open(address);
    return;
  }
  std::string problem;
  const std::string stored = taken(host_text("load", std::string(address).c_str()));
  const auto link = read_stored_link(stored, problem);
  if (stored.empty() || !link) {
    return app.notices.say("This address names a run that another browser keeps. Ask for its file.",
                           true);
  }
  app.open(*link);
}

void share(Page& page, const char* how, const char* done) {
  const std::string link = page.app->link();
  const bool fits = fits_an_address(link);
  if (fits) tell(how, link);
  page.app->notices.say(fits ? done : kTooLong, !fits);
  page.pacer.note_progress();
}

/// After a frame that no longer shows the menu from which it was asked for.
void grant(Page& page, HostWish wish) {
  switch (wish) {
    case HostWish::kOpenFile:
      return tell("openFile");
    case HostWish::kPicture:
      return tell("keepPicture");
    case HostWish::kCopyLink:
      return share(page, "copyLink", "Link copied. It leads to this very step.");
    case HostWish::kCopyEmbedding:
      return share(page, "copyEmbedding", "HTML copied. Paste it into your page.");
    case HostWish::kWholePage:
      return tell("openWhole", page.app->link());
    case HostWish::kFilm: {
      const int state = host_number("film");
      page.app->notices.say(state > 0    ? "Recording. The same command ends it."
                            : state == 0 ? "The film is among your downloads."
                                         : "This browser cannot record the page.",
                            state < 0);
      page.pacer.note_progress();
      return;
    }
  }
}

void draw(Page& page, double now) {
  const auto wish = std::exchange(page.app->wish, std::nullopt);
  page.screen.compose(*page.shell, page.mirror, page.text_host);
  const double composed = now_seconds();
  page.screen.paint();
  if (wish) grant(page, *wish);
  page.screen.show();
  page.publish_due = true;
  if (page.address_due == 0) page.address_due = now + kAddressSeconds;
  save(page);
  // Back must work at once, also while the new run is still on its way.
  const std::string place =
      page.app->desk.gallery_open ? "" : page.app->session().origin().scenario;
  if (std::exchange(page.shown_place, place) != place) write_address(page);
  if (const auto file = std::exchange(page.app->file_to_save, std::nullopt))
    tell("keepFile", file->name, file->text);
  if (page.app->settings.is_dark() != page.shown_dark) {
    page.shown_dark = page.app->settings.is_dark();
    tell("theme", page.shown_dark ? "dark" : "light");
  }
  if (page.shown_language != ui::language()) {
    page.shown_language = ui::language();
    tell("setLanguage", page.shown_language);
  }
  host_drawn(++page.frames, (composed - now) * 1000);
}

void wake() {
  if (!g_page->sleeps) return;
  g_page->sleeps = false;
  emscripten_resume_main_loop();
}

/// Whether nothing changes until something from outside happens.
bool is_at_rest(const Page& page) {
  return !page.shell->changes_by_itself() && page.pacer.idle() && page.pacer.rest_at() == 0 &&
         !page.publish_due && page.address_due == 0 && !page.mirror.has_posted();
}

void tick() {
  Page& page = *g_page;
  const double now = now_seconds();
  const double elapsed = std::min(now - page.last_tick, 0.1);
  page.last_tick = now;
  if (page.screen.poll() || follow_canvas(page)) page.pacer.note_input(now);
  if (page.mirror.has_posted()) page.pacer.note_progress();
  if (page.shell->tick(elapsed)) page.pacer.note_progress();
  if (page.pacer.take_frame(now)) draw(page, now);
  if (page.screen.has_input_left()) page.pacer.note_progress();

  const bool busy = page.shell->is_busy();
  // While playing, ten times a second is often enough for a reader; at rest the last state counts.
  if (page.publish_due && (!busy || now - page.published_at > kPublishSeconds)) {
    tell("publish", page.mirror.json(page.screen.zoom()));
    page.publish_due = false;
    page.published_at = now;
  }
  if (page.address_due > 0 && now >= page.address_due && !page.app->player.is_moving()) {
    write_address(page);
    page.address_due = 0;
  }
  if (!is_at_rest(page)) return;
  page.sleeps = true;
  emscripten_pause_main_loop();
}

void start() {
  g_page = new Page();
  Page& page = *g_page;
  double width = 0;
  double height = 0;
  emscripten_get_element_css_size("#canvas", &width, &height);
  std::string problem;
  if (!page.screen.open(static_cast<int>(width), static_cast<int>(height), 1, problem)) {
    return tell("failed", problem);
  }
  for (const ui::Face face : {ui::Face::kBody, ui::Face::kMono}) {
    const ImFontConfig& source = *ui::font(face)->Sources[0];
    host_font(face == ui::Face::kBody ? "OrreryBody" : "OrreryMono", source.FontData,
              source.FontDataSize);
  }
  const std::string layout = taken(host_text("load", "layout"));
  page.saved_settings = taken(host_text("load", "settings"));
  if (!layout.empty()) ImGui::LoadIniSettingsFromMemory(layout.c_str(), layout.size());
  page.shell = std::make_unique<shell::Shell>(
      shell::Shell::Start{.settings = page.saved_settings,
                          .system_dark = host_number("prefersDark") != 0,
                          .reduces_motion = host_number("reducesMotion") != 0,
                          .system_language = taken(host_text("language", "")),
                          .is_embedded = host_number("isEmbedded") != 0});
  page.app = &page.shell->app();
  follow_address(page, taken(host_text("address", "")));
  page.shown_dark = !page.app->settings.is_dark();
  page.text_host.edit = [](std::string_view id, std::string_view label, const ui::Rect& rect,
                           std::string_view value, ui::Editor editor) {
    const float zoom = g_page->screen.zoom();
    host_edit(std::string(id).c_str(), std::string(label).c_str(), rect.Min.x, rect.Min.y,
              rect.GetWidth(), rect.GetHeight(), zoom, ImGui::GetFontSize(),
              std::string(value).c_str(), static_cast<int>(editor));
  };
  page.text_host.stop = [] { tell("stopEditing"); };
  page.text_host.advise = [](std::string_view id, const std::string& advice) {
    tell("advise", std::string(id), advice);
  };
  page.last_tick = now_seconds();
  follow_canvas(page);
  emscripten_set_main_loop(tick, 0, false);
}

}  // namespace
}  // namespace web::backend

using web::backend::g_page;
using web::backend::wake;

extern "C" {

/// An action on a control of the mirror.
EMSCRIPTEN_KEEPALIVE void orrery_post(const char* id, const char* kind, const char* value) {
  g_page->mirror.post({id, kind, value});
  wake();
}

/// Something has happened to the page, or may have.
EMSCRIPTEN_KEEPALIVE void orrery_wake() {
  wake();
}

/// The address was changed by hand, or by the browser's back button.
EMSCRIPTEN_KEEPALIVE void orrery_open(const char* link) {
  web::backend::follow_address(*g_page, link);
  g_page->pacer.note_progress();
  wake();
}

/// The user has chosen a file, or dropped it on the page. Frees `text`.
EMSCRIPTEN_KEEPALIVE void orrery_open_file(const char* name, char* text) {
  g_page->app->open_file(name, web::backend::taken(text));
  g_page->pacer.note_progress();
  wake();
}

EMSCRIPTEN_KEEPALIVE void orrery_system_dark(int dark) {
  g_page->app->settings.system_dark = dark != 0;
  g_page->pacer.note_progress();
  wake();
}

EMSCRIPTEN_KEEPALIVE void orrery_reduces_motion(int reduces) {
  g_page->app->settings.reduces_motion = reduces != 0;
}

/// Compares the arena's pages before and after the next frame, which draws every panel.
EMSCRIPTEN_KEEPALIVE void orrery_check_frame() {
  g_page->shell->check_next_frame();
  g_page->pacer.note_progress();
  wake();
}
EMSCRIPTEN_KEEPALIVE const char* orrery_check_result() {
  return g_page->shell->check_result();
}

/// Whether everything that happened so far has been drawn, published and put into the address. Who
/// asks does not wait for the address's turn.
EMSCRIPTEN_KEEPALIVE int orrery_idle() {
  const bool busy = g_page->shell->is_busy();
  const bool shown = g_page->pacer.idle() && !g_page->publish_due;
  const bool done = shown && g_page->address_due == 0;
  if (shown && !done) g_page->address_due = web::backend::now_seconds();
  return done && !busy && !g_page->mirror.has_posted() &&
         SDL_HasEvents(SDL_FIRSTEVENT, SDL_LASTEVENT) == SDL_FALSE;
}

EMSCRIPTEN_KEEPALIVE void orrery_stop() {
  emscripten_cancel_main_loop();
}

}  // extern "C"

int main() {
  web::backend::start();
  return 0;
}
