#include "web/shell/story.h"

#include <algorithm>

namespace web::shell::story_view {
namespace {

using sim::scenario::Saying;
using Labels = std::vector<std::string>;

constexpr float kGap = 8;
constexpr float kDotsHeight = 24;
/// Below this there is room for the text and the button only.
constexpr float kFullHeight = 100;

struct Sizes {
  explicit Sizes(float width, bool is_low = false) : is_stacked(width < ui::kPhone && !is_low) {
    constexpr float kWide = 1700;
    const float scale = width >= kWide && !is_low ? 1.25F : 1;
    margin = is_low ? ImVec2(12, 10) : is_stacked ? ImVec2(16, 12) : ImVec2(20, 12) * scale;
    button = {std::min(208 * scale, width * 0.4F), 44 * scale};
    if (is_stacked) button.x = width - 2 * margin.x;
    text_width = is_stacked ? button.x : std::min(width - button.x - 3 * margin.x, 1100 * scale);
    was.size = 16 * scale;
    text.size = strong.size = is_low ? 16 : ImFloor(18 * scale);
    pill.size = ImFloor(17 * scale);
    pill_height = is_stacked ? 34 : ImFloor(30 * scale);
    least = ImFloor(138 * scale);
  }

  bool is_stacked;  // the button lies under the text, not beside it
  ImVec2 margin;
  ImVec2 button;
  float text_width;
  float pill_height;
  float least;
  ui::Style was;
  ui::Style text;
  ui::Style strong{ui::Face::kStrong};
  ui::Style pill;
};

float height_of(std::string_view words, ui::Style style, const Sizes& sizes) {
  const ui::Letters letters(style, colors.text);
  return words.empty() ? 0 : ui::paragraph_height(sizes.text_width, words);
}

/// Where a question and the pills after it lie, from their corner.
struct Choices {
  float question_y = 0;
  std::vector<ui::Rect> pills;
  float height = 0;
};

/// The pills go under the question, or beside it if that takes more than `room` and they fit there.
Choices arrange(std::string_view question, const Labels& labels, const Sizes& sizes, float room) {
  Choices out;
  const float asked = out.height = height_of(question, sizes.strong, sizes);
  ImVec2 at(0, asked + kGap);
  for (const std::string& label : labels) {
    const float width = std::min(ui::text_size(label, sizes.pill).x + 28, sizes.text_width);
    if (at.x + width > sizes.text_width) at = {0, out.height + kGap};
    out.height = out.pills.emplace_back(at, at + ImVec2(width, sizes.pill_height)).Max.y;
    at.x += width + kGap;
  }
  if (out.height <= room || labels.empty() || question.empty()) return out;
  const float indent = ui::text_size(question, sizes.strong).x + 2 * kGap;
  if (at.y > asked + kGap || indent + at.x > sizes.text_width) return out;
  for (ui::Rect& pill : out.pills) pill.Translate({indent, -asked});
  out.height -= asked;
  out.question_y = ImFloor(kGap + (sizes.pill_height - asked) / 2);
  return out;
}

/// The longest version in the reader's language, with something in each hole.
std::string longest(const std::vector<Saying>& versions) {
  const bool has_own = std::ranges::count(versions, ui::language(), &Saying::language) > 0;
  std::string most;
  for (const Saying& saying : versions) {
    if (saying.language != (has_own ? ui::language() : "en")) continue;
    std::string text = saying.text;
    for (size_t at = text.find("${"); at != std::string::npos; at = text.find("${")) {
      const bool is_name = text.compare(at, 5, "${who") == 0;
      text.replace(at, text.find('}', at) - at + 1, is_name ? "goroutine-10" : "1000");
    }
    if (text.size() > most.size()) most = std::move(text);
  }
  return most;
}

float height_of(const sim::scenario::StoryStep& step, bool is_last, const Sizes& sizes) {
  Labels labels;
  for (const auto& answer : step.answers) labels.push_back(longest(answer));
  for (size_t i = 1; i < step.experiments.size(); ++i) {
    labels.push_back(longest(step.experiments[i].say));
  }
  if (is_last || !step.experiments.empty()) {
    labels.insert(labels.end(), {ui::tr("Begin again"), ui::tr("Next story")});
  }
  return height_of(longest(step.say), sizes.text, sizes) +
         arrange(longest(step.ask), labels, sizes, 0).height;
}

/// How a guess came out is said in full; all else keeps to one line.
std::string was_line(const Telling& telling, const Sizes& sizes) {
  const ui::Letters letters(sizes.was, colors.muted);
  if (telling.tone != Telling::Tone::kPlain) return telling.was;
  return telling.was.empty() ? " " : ui::fitted(telling.was, sizes.text_width);
}

void draw_text(const Telling& telling, const std::string& was, const Sizes& sizes,
               const ui::Rect& room, bool is_new) {
  const ImU32 tones[] = {colors.muted, colors.good, colors.accent, colors.failed};
  ImGui::SetCursorScreenPos(room.Min);
  if (is_new) ImGui::SetNextWindowScroll({0, 0});
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {0, 0});
  if (ImGui::BeginChild("text", room.GetSize(), 0, ImGuiWindowFlags_NoBackground)) {
    // The bar that scrolls lies in the margin, so the lines are the same with and without it.
    const auto write = [&](std::string_view words, ui::Style style, ImU32 color) {
      const ui::Letters letters(style, color);
      const ImVec2 at = ImGui::GetCursorScreenPos();
      ImGui::Dummy({1, ui::draw_paragraph(at, sizes.text_width, words, color)});
    };
    if (!was.empty()) write(was, sizes.was, tones[static_cast<size_t>(telling.tone)]);
    write(telling.text, sizes.text, telling.is_past ? colors.muted : colors.text);
  }
  ImGui::EndChild();
  ImGui::PopStyleVar();
}

/// A button for the caller to draw.
ui::Spot press(ui::Node node, const ui::Rect& where, float rounding) {
  const std::string id = node.id;
  ui::mirror().add(std::move(node));
  ui::Spot spot;
  if (ui::visible()) {
    ImGui::SetCursorScreenPos(where.Min);
    spot = ui::spot(id, where.GetSize(), {.rounding = rounding});
  }
  spot.is_clicked = ui::mirror().take_click(id) || spot.is_clicked;
  return spot;
}

bool draw_pill(const ui::Node& node, const ui::Rect& where, const Sizes& sizes) {
  const float rounding = node.role == ui::Role::kToggle ? sizes.pill_height / 2 : kGap;
  const ui::Spot spot = press(node, where, rounding);
  if (!ui::visible()) return spot.is_clicked;
  canvas().AddRectFilled(spot.at, spot.to, spot.is_hovered ? colors.hover : colors.raised,
                         rounding);
  canvas().AddRect(spot.at, spot.to, node.on ? colors.accent : colors.line, rounding, 1.5F);
  ui::draw_centered(where.GetCenter(), node.label, sizes.pill,
                    node.on ? colors.accent : colors.text, where.GetWidth() - kGap);
  return spot.is_clicked;
}

void draw_choices(App& app, const Telling& telling, const Choices& choices, ImVec2 corner,
                  const Sizes& sizes, Guesses& guesses) {
  if (!telling.question.empty()) ui::tell("story.question", telling.question, ui::Role::kStatus);
  if (ui::visible()) {
    const ui::Letters letters(sizes.strong, colors.text);
    ui::draw_paragraph(corner + ImVec2(0, choices.question_y), sizes.text_width, telling.question,
                       colors.text);
  }
  const auto guess = guesses.find(telling.asked_at);
  for (size_t i = 0; i < choices.pills.size(); ++i) {
    ui::Rect where = choices.pills[i];
    where.Translate(corner);
    if (i < telling.answers.size()) {
      const ui::Node node{.id = "story.answer." + std::to_string(i),
                          .role = ui::Role::kToggle,
                          .label = telling.answers[i],
                          .on = guess != guesses.end() && guess->second == i};
      app.later_if(draw_pill(node, where, sizes),
                   [&guesses, at = telling.asked_at, i](App&) { guesses[at] = i; });
    } else {
      const Telling::Action& action = telling.actions[i - telling.answers.size() + 1];
      const ui::Node node{"story." + action.id, ui::Role::kButton, action.label};
      app.later_if(draw_pill(node, where, sizes), action.change);
    }
  }
}

bool draw_button(const std::string& label, const ui::Rect& where, const Sizes& sizes) {
  constexpr float kRound = 10;
  constexpr float kSign = 20;  // of the key Enter
  const ui::Spot spot = press({"story.next", ui::Role::kButton, label, "", "Enter"}, where, kRound);
  if (!ui::visible()) return spot.is_clicked;
  canvas().AddRectFilled(spot.at, spot.to, ui::faded(colors.accent, spot.is_hovered ? 0.9F : 1),
                         kRound);
  const float width = ui::text_size(label, sizes.strong).x;
  const bool has_sign = !sizes.is_stacked && width + 2 * kSign <= where.GetWidth();
  const ImVec2 middle = where.GetCenter() - ImVec2(has_sign ? kSign / 2 : 0, 0);
  ui::draw_centered(middle, label, sizes.strong, colors.on_accent, where.GetWidth() - kGap);
  if (has_sign) {
    const ImVec2 tip = ImFloor(middle + ImVec2(width / 2 + kGap, 2));
    canvas().AddTriangleFilled(tip, tip + ImVec2(5, -4), tip + ImVec2(5, 4), colors.on_accent);
    canvas().AddRectFilled(tip + ImVec2(4, -1), tip + ImVec2(12, 1), colors.on_accent);
    canvas().AddRectFilled(tip + ImVec2(10, -7), tip + ImVec2(12, 0), colors.on_accent);
  }
  return spot.is_clicked;
}

/// Above the button. Those of steps that were reached lead back there.
void draw_dots(App& app, const Telling& telling, const ui::Rect& button) {
  constexpr size_t kDotsMax = 9;
  constexpr float kCell = 22;
  constexpr float kRadius = 4;
  const size_t reached = telling.places_reached;
  const size_t first = reached - std::min(reached, kDotsMax - 1);
  const size_t end = std::min(reached + telling.places_to_come, first + kDotsMax);
  ImVec2 at(ImFloor(button.GetCenter().x - kCell * static_cast<float>(end - first) / 2),
            button.Min.y - kDotsHeight);
  for (size_t i = first; i < end; ++i, at.x += kCell) {
    const ui::Rect cell(at, at + ImVec2(kCell, kDotsHeight));
    ImU32 color = colors.pressed;
    if (i < reached) {
      const sim::scenario::StoryPlace& place = app.session().story()[i];
      const auto& mark = app.session().scenario().story[place.story_step].mark;
      const std::string name =
          mark.empty() ? std::to_string(i + 1) : std::string(in_language(mark, ui::language()));
      const ui::Node node{.id = "story." + std::to_string(i),
                          .role = ui::Role::kButton,
                          .label = ui::tr("Back to “" + name + "”"),
                          .on = i + 1 == reached};
      const ui::Spot spot = press(node, cell, kRadius);
      if (spot.is_hovered) ui::hint(node.label);
      color = spot.is_hovered ? colors.text : colors.accent;
      app.later_if(spot.is_clicked, [to = place.position](App& a) {
        to == 0 ? a.player.begin_again() : a.player.seek(to);
      });
    }
    if (!ui::visible()) continue;
    const ImVec2 half(i + 1 == reached ? 10 : kRadius, kRadius);
    if (half.x == kRadius) {
      canvas().AddCircleFilled(cell.GetCenter(), kRadius, color);
    } else {
      canvas().AddRectFilled(cell.GetCenter() - half, cell.GetCenter() + half, color, kRadius);
    }
  }
}

}  // namespace
}  // namespace web::shell::story_view

namespace web::shell {

float Story::height(const App& app, float width, float most) {
  const decltype(measured_) now(app.session().serial(), width, ui::language());
  if (std::exchange(measured_, now) != now) {
    const story_view::Sizes sizes(width);
    const auto& story = app.session().scenario().story;
    float body = 2 * height_of(" ", sizes.text, sizes) + story_view::kGap + sizes.pill_height;
    for (const auto& step : story) {
      body = std::max(body, height_of(step, &step == &story.back(), sizes));
    }
    const float foot = sizes.is_stacked ? sizes.button.y + story_view::kDotsHeight : 0;
    height_ = 2 * sizes.margin.y + height_of(" ", sizes.was, sizes) + body + foot;
    height_ = std::max(height_, sizes.least);
  }
  return std::min(height_, most);
}

bool Story::catch_up(const App& app) {
  const Session& session = app.session();
  if (std::get<0>(told_) != session.serial()) guesses_.clear();
  decltype(told_) now(session.serial(), session.moves(), app.player.motion(), ui::language(),
                      problem_of(app), app.desk.door, guesses_);
  if (now == told_) return false;
  told_ = std::move(now);
  const Telling before = std::exchange(telling_, telling_of(app, guesses_));
  return before.text != telling_.text;
}

void Story::draw(App& app, const ui::Rect& room) {
  const bool is_new = catch_up(app);
  const bool is_low = room.GetHeight() < story_view::kFullHeight;
  const story_view::Sizes sizes(room.GetWidth(), is_low);
  const ui::Rect button(room.Max - sizes.margin - sizes.button, room.Max - sizes.margin);
  const ImVec2 corner = room.Min + sizes.margin;
  const float foot = sizes.is_stacked ? button.Min.y - story_view::kDotsHeight : button.Max.y;

  float above = height_of(telling_.text, sizes.text, sizes);
  const bool has_was = !is_low || 2 * above <= sizes.button.y;
  const std::string was = has_was ? was_line(telling_, sizes) : "";
  above += height_of(was, sizes.was, sizes);
  story_view::Labels labels = telling_.answers;
  for (size_t i = 1; i < telling_.actions.size(); ++i) labels.push_back(telling_.actions[i].label);
  story_view::Choices choices;
  if (!is_low) choices = arrange(telling_.question, labels, sizes, foot - corner.y - above);
  above = std::max(std::min(above, foot - corner.y - choices.height), sizes.text.size);

  // Only what has come to rest is announced, and of the first line only what became of a guess.
  const bool is_plain = telling_.tone == Telling::Tone::kPlain;
  ui::tell("story.was", is_plain ? telling_.was : "");
  ui::tell("story.solution", is_plain ? "" : telling_.was, ui::Role::kStatus);
  if (!app.player.is_moving()) announced_ = telling_.text;
  ui::tell("story.text", announced_, ui::Role::kStatus);
  if (ui::visible()) {
    const ImVec2 at(corner.x, is_low ? ImFloor(room.GetCenter().y - above / 2) : corner.y);
    const ImVec2 size(sizes.text_width + sizes.margin.x, above);
    draw_text(telling_, was, sizes, {at, at + size}, is_new);
  }
  if (!is_low) draw_choices(app, telling_, choices, corner + ImVec2(0, above), sizes, guesses_);
  app.later_if(draw_button(telling_.actions[0].label, button, sizes), go_on);
  if (!is_low) story_view::draw_dots(app, telling_, button);
}

void go_on(App& app) {
  if (app.player.motion() != Motion::kTravels) telling_of(app, {}).actions[0].change(app);
}

}  // namespace web::shell
