#include "web/shell/gallery.h"

#include <algorithm>

#include "web/shell/commands.h"
#include "web/shell/frame.h"

namespace web::shell {
namespace gallery {
namespace {

constexpr float kWidthMost = 1500;
constexpr float kColumnLeast = 340;
constexpr float kGap = 16;
constexpr float kRow = 50;
constexpr float kHeading = 34;

/// The stories to begin with, each at its best moment.
constexpr std::string_view kFirst[] = {
    "s=go/mutex&seed=8&policy=random&k.LOCKED=false&k.GOROUTINES=2",
    "s=k8s/self-healing&until=42000000000",
    "s=grpc/deadlines&until=1000000000",
};

std::string promise_of(const Offer& offer) {
  return std::string(sim::scenario::in_language(offer.promise, ui::language()));
}

std::string effort_of(const Offer& offer) {
  const std::string minutes = ui::tr(std::to_string(offer.minutes) + " min");
  return offer.level.empty() ? minutes : ui::tr(offer.level) + " · " + minutes;
}

/// Makes `where` the way into a scenario. True while the pointer is there.
bool entrance(App& app, const std::string& id, const Offer& offer, const ui::Rect& where) {
  const bool asked = ui::mirrored_button(
      id, ui::tr(offer.title) + ". " + promise_of(offer) + " " + effort_of(offer));
  ImGui::SetCursorScreenPos(where.Min);
  const ui::Spot spot = ui::spot(id, where.GetSize(), {.hover = 0.6F, .rounding = kRounding});
  app.later_if(asked || spot.is_clicked, [&offer](App& a) { a.open_scenario(offer.name); });
  return spot.is_hovered;
}

void draw_row(App& app, const Offer& offer, ImVec2 at, float width) {
  entrance(app, "gallery." + offer.name, offer, {at - ImVec2(8, 0), at + ImVec2(width + 8, kRow)});
  ui::hint(promise_of(offer));
  const std::string effort = effort_of(offer);
  const float aside = ui::text_size(effort).x;
  ui::draw_text(at + ImVec2(0, 7), ui::tr(offer.title), {ui::Face::kStrong, 17}, colors.text,
                width - aside - 10);
  ui::draw_text(at + ImVec2(width - aside, 9), effort, ui::kPlain, colors.faint);
  ui::draw_text(at + ImVec2(0, 28), promise_of(offer), stages::kAside, colors.muted, width);
}

/// Beside the last control if that much room is left there.
void flow(float width) {
  ImGui::SameLine(0, 8);
  if (ImGui::GetContentRegionAvail().x < width) ImGui::NewLine();
}

}  // namespace
}  // namespace gallery

Gallery::Gallery() {
  for (const std::string_view link : gallery::kFirst) posters_.emplace_back(link);
}

void Gallery::prepare() {
  for (Poster& poster : posters_) {
    if (!poster.is_ready()) return poster.prepare();
  }
}

void Gallery::draw_welcome(App& app, bool has_run) {
  constexpr const char* kTitle = "Run a distributed system. Break it. Go back and see why.";
  constexpr const char* kAbout =
      "Real programs on simulated machines. Every run can be repeated, stepped back and shared.";
  const float width = ImGui::GetContentRegionAvail().x;
  ui::tell("gallery.title", kTitle, ui::Role::kHeading);
  ui::paragraph(ui::tr(kTitle), {ui::Face::kStrong, width < ui::kPhone ? 26.0F : 34.0F},
                colors.text);
  const ui::Letters letters(stages::kWords, colors.text);
  ui::tell("gallery.about", kAbout);
  ui::paragraph(ui::tr(kAbout), stages::kWords, colors.muted);
  ImGui::Dummy({0, 2});
  app.later_if(ui::button("gallery.tour",
                          {.label = "Take the tour", .icon = ui::Icon::kPlay, .primary = true}),
               command("tour").run);
  gallery::flow(140);
  app.later_if(ui::button("gallery.new", {.label = "Write a scenario"}), command("new").run);
  if (has_run) {
    gallery::flow(140);
    app.later_if(ui::button("gallery.close", {.label = "Back to the run", .shortcut = "H"}),
                 command("home").run);
  }
  gallery::flow(280);
  ui::search_field("gallery.find", "Find: deadlock, retry, rolling update", query_,
                   std::min(ImGui::GetContentRegionAvail().x, 360.0F));
  ImGui::Dummy({0, 4});
}

void Gallery::draw_cards(App& app) {
  constexpr float kText = 104;
  const ui::Rect room = rest_of_window();
  const bool is_row = room.GetWidth() > 700;
  const auto count = static_cast<float>(posters_.size());
  const float width =
      is_row ? ImFloor((room.GetWidth() + gallery::kGap) / count) - gallery::kGap : room.GetWidth();
  const ImVec2 size(width, ImFloor(width * 0.42F) + kText);
  ImVec2 at = room.Min;
  for (Poster& poster : posters_) {
    const auto offer = std::find_if(offers().begin(), offers().end(), [&](const Offer& each) {
      return each.name == poster.scenario();
    });
    if (offer == offers().end()) continue;
    const bool is_hovered =
        gallery::entrance(app, "gallery.first." + offer->name, *offer, {at, at + size});
    canvas().AddRectFilled(at, at + size, colors.panel, kRounding);
    canvas().AddRect(at, at + size, is_hovered ? colors.accent : colors.line, kRounding, 1.2F);
    poster.draw(app, {at + ImVec2(16, 12), at + size - ImVec2(16, kText)});
    const ImVec2 text = at + ImVec2(16, size.y - kText + 12);
    const char* const kind =
        &poster == &posters_.front() ? "Start here" : subject_of(offer->name).title;
    ui::draw_text(text, ui::tr(kind) + " · " + gallery::effort_of(*offer), ui::kStrong,
                  colors.accent);
    ui::draw_text(text + ImVec2(0, 20), ui::tr(offer->title), stages::kHeadline, colors.text,
                  width - 32);
    const ui::Letters letters({ui::Face::kBody, 16}, colors.muted);
    ui::draw_paragraph(text + ImVec2(0, 43), width - 32,
                       ui::fitted_lines(gallery::promise_of(*offer), width - 32, 2), colors.muted);
    ImGui::SetCursorScreenPos({room.Min.x, at.y + size.y});
    ImGui::Dummy({0, 8});
    at += is_row ? ImVec2(size.x + gallery::kGap, 0) : ImVec2(0, size.y + gallery::kGap);
  }
}

void Gallery::draw_subjects(App& app) const {
  constexpr float kBetween = 40;
  const ui::Rect room = rest_of_window();
  const float columns = ImClamp(
      ImFloor((room.GetWidth() + kBetween) / (gallery::kColumnLeast + kBetween)), 1.0F, 3.0F);
  const float pitch = ImFloor((room.GetWidth() + kBetween) / columns);
  std::vector<float> feet(static_cast<size_t>(columns), room.Min.y);
  const Query query(query_);
  for (const Subject& subject : subjects()) {
    std::vector<const Offer*> found;
    for (const Offer& offer : offers()) {
      if (&subject_of(offer.name) != &subject) continue;
      if (query.empty() || query.matches(offer.words + ui::tr(offer.title)))
        found.push_back(&offer);
    }
    if (found.empty()) continue;
    const auto foot = std::min_element(feet.begin(), feet.end());
    const float x = room.Min.x + static_cast<float>(foot - feet.begin()) * pitch;
    ui::tell(std::string("gallery.") + subject.title, subject.title, ui::Role::kHeading);
    ui::draw_text({x, *foot + 6}, ui::tr(subject.title), stages::kHeadline, colors.accent);
    *foot += gallery::kHeading;
    for (const Offer* offer : found) {
      gallery::draw_row(app, *offer, {x, *foot}, pitch - kBetween);
      *foot += gallery::kRow;
    }
    *foot += gallery::kGap;
  }
  if (feet.front() == room.Min.y) ui::note("gallery.none", "Nothing has these words.");
}

void Gallery::draw(App& app, const ui::Rect& room, bool has_run) {
  const float least = room.GetWidth() < ui::kPhone ? 16 : 32;
  const float side = std::max(ImFloor((room.GetWidth() - gallery::kWidthMost) / 2), least);
  const auto window = part_window(
      "##gallery", room, {.padding = {side, 12}, .ground = colors.ground, .scrolls = true});
  const ui::Region region("gallery", "All scenarios");
  draw_welcome(app, has_run);
  if (query_.empty()) draw_cards(app);
  draw_subjects(app);
}

}  // namespace web::shell
