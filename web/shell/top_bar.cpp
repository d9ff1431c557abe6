#include "web/shell/top_bar.h"

#include "web/shell/catalogue.h"
#include "web/shell/commands.h"
#include "web/shell/frame.h"

namespace web::shell {
namespace top_bar {
namespace {

constexpr float kTop = 7;
constexpr float kHeight = 34;
constexpr float kButton = 40;
constexpr float kFinder = 280;
constexpr ui::Style kPlace{ui::Face::kBody, 18};
constexpr ui::Style kTitle{ui::Face::kStrong, 18};

/// Logo and subject lead back to the gallery.
void draw_place(App& app, bool is_wide, float right) {
  const bool is_home = app.desk.gallery_open;
  const std::string name = is_wide || is_home ? "Orrery" : "";
  const std::string subject =
      is_wide && !is_home ? ui::tr(subject_of(app.session().origin().scenario).title) + " ›" : "";
  const float width = 42 + ui::text_size(name, kTitle).x +
                      (subject.empty() ? 0 : ui::text_size(subject, kPlace).x + 14);
  ui::tell("title", is_home ? "Orrery" : app.session().scenario().title, ui::Role::kHeading);
  if (!is_home) {
    const bool asked = ui::mirrored_button("home", "All scenarios");
    ImGui::SetCursorPos({kMargin, kTop});
    app.later_if(ui::spot("home", {width, kHeight}, {.hover = 0.6F}).is_clicked || asked,
                 command("home").run);
    ui::hint("All scenarios");
    ui::draw_text({kMargin + width + 2, 15}, ui::tr(app.session().scenario().title), kTitle,
                  colors.text, right - width - 2 * kMargin);
  }
  ui::draw_logo({kMargin + 18, 24}, 24);
  const float end = ui::draw_text({kMargin + 38, 15}, name, kTitle, colors.text);
  ui::draw_text({end + 14, 15}, subject, kPlace, colors.muted);
}

void draw_finder(App& app) {
  const Command& find = command("palette");
  const bool asked = ui::mirrored_button(find.id, find.label);
  const ui::Spot spot = ui::spot(find.id, {kFinder - 8, kHeight});
  canvas().AddRectFilled(spot.at, spot.to, spot.is_hovered ? colors.raised : colors.panel, 8);
  ui::draw_text(spot.at + ImVec2(12, 8), ui::tr(find.label), {ui::Face::kBody, 17}, colors.muted);
  ui::draw_text({spot.to.x - 50, spot.at.y + 10}, find.shortcut, ui::kPlain, colors.faint);
  app.later_if(asked || spot.is_clicked, find.run);
}

void word_button(App& app, const char* id, const char* word, bool is_on) {
  const Command& what = command(id);
  const bool asked = ui::mirrored_button(id, what.label, is_on);
  const ui::Spot spot =
      ui::spot(id, {kButton - 2, kHeight}, {.chosen = is_on ? 0.1F : 0, .hover = 1});
  ui::hint(what.label);
  ui::draw_centered((spot.at + spot.to) / 2, word, {ui::Face::kBody, 17},
                    is_on ? colors.accent : colors.muted);
  app.later_if(asked || spot.is_clicked, what.run);
}

/// What a narrow bar has no room for.
void draw_rest(App& app) {
  if (!ui::icon_button("rest", ui::Icon::kDots, "Settings and more", {kHeight, kHeight})) return;
  Menu menu{"Settings and more"};
  for (const char* const id : {"more", "share", "large", "theme"}) {
    const Command& what = command(id);
    if (what.is_global || !app.desk.gallery_open) menu.add(id, what.label, what.run);
  }
  app.desk.open_menu(std::move(menu), {ImGui::GetItemRectMin(), ImGui::GetItemRectMax()});
}

}  // namespace
}  // namespace top_bar

void draw_top_bar(App& app, const ui::Rect& room) {
  using top_bar::kButton;
  const auto window = part_window("##top", room, {.ground = colors.ground});
  const ui::Region region("top", "Scenario and settings");
  const bool is_wide = room.GetWidth() >= 940;
  const bool has_all = room.GetWidth() >= ui::kPhone && ImGui::GetMainViewport()->Size.y >= kLow;
  const bool shares = has_all && !app.desk.gallery_open;
  const float finder = is_wide ? top_bar::kFinder : kButton;
  float x = room.Max.x - kMargin - finder - kButton * (shares ? 4.0F : has_all ? 3.0F : 2.0F);
  top_bar::draw_place(app, is_wide, x);
  const auto place = [&x](float width) {
    ImGui::SetCursorPos({std::exchange(x, x + width), top_bar::kTop});
  };
  place(finder);
  if (is_wide) {
    top_bar::draw_finder(app);
  } else {
    command_button(app, "palette");
  }
  if (shares) {
    place(kButton);
    command_button(app, "share");
  }
  place(kButton);
  top_bar::word_button(app, "language", ui::language() == "zh" ? "EN" : "中文", false);
  place(kButton);
  if (!has_all) return top_bar::draw_rest(app);
  top_bar::word_button(app, "large", "Aa", app.settings.has_large_type);
  place(kButton);
  const bool is_dark = app.settings.is_dark();
  app.later_if(
      ui::icon_button("theme", is_dark ? ui::Icon::kSun : ui::Icon::kMoon,
                      is_dark ? "Light theme" : "Dark theme", {top_bar::kHeight, top_bar::kHeight}),
      command("theme").run);
}

}  // namespace web::shell
