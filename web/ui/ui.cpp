#include "web/ui/ui.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <utility>

namespace web::ui {
namespace {

Mirror* g_mirror = nullptr;

const TextHost* g_text_host = nullptr;

const char* end_of(std::string_view text) {
  return text.data() + text.size();
}

/// How much of [at, end) fits a line. Chinese has no blanks: a line may end after most signs.
const char* end_of_line(ImFont* face, float size, const char* at, const char* end, float width) {
  const char* const by_words = face->CalcWordWrapPosition(size, at, end, width);
  if (by_words == end) return by_words;
  if (language() != "zh") {
    // ImGui also ends a line after a quote or a dot within a word.
    const size_t blank = std::string_view(at, static_cast<size_t>(by_words - at) + 1).rfind(' ');
    return blank == std::string_view::npos || blank == 0 ? by_words : at + blank;
  }
  constexpr std::string_view kNeverFirst[] = {"\xEF\xBC\x8C", "\xE3\x80\x82", "\xEF\xBC\x9A",
                                              "\xEF\xBC\x9B", "\xEF\xBC\x9F", "\xE3\x80\x81",
                                              "\xEF\xBC\x89", "\xE2\x80\x9D", "\xEF\xBC\x81"};
  const char* fits = nullptr;
  face->CalcTextSizeA(size, width, -1.0F, at, end, &fits);
  for (const char* cut = fits; cut > at; --cut) {
    const auto next = static_cast<unsigned char>(*cut);
    const auto last = static_cast<unsigned char>(cut[-1]);
    const bool is_inside_letter = (next & 0xC0U) == 0x80;
    const bool is_inside_word = next < 0x80 && last < 0x80 && *cut != ' ' && cut[-1] != ' ';
    if (is_inside_letter || is_inside_word) continue;
    const std::string_view rest(cut, static_cast<size_t>(end - cut));
    if (std::none_of(std::begin(kNeverFirst), std::end(kNeverFirst),
                     [&](std::string_view sign) { return rest.starts_with(sign); })) {
      return cut;
    }
  }
  return by_words;
}

/// Calls `line(words, y)` for each line that `words` takes at `width`. Returns the height of all.
template <class Line>
float each_line(float width, std::string_view words, Line line) {
  constexpr float kLeading = 1.34F;
  ImFont* const face = ImGui::GetFont();
  const float size = ImGui::GetFontSize();
  const float advance = std::round(size * kLeading);
  const char* at = words.data();
  const char* const end = end_of(words);
  float y = 0;
  while (at < end) {
    const char* const newline = std::find(at, end, '\n');
    const char* rest = end_of_line(face, size, at, newline, std::max(width, 20.0F));
    if (rest == at && rest < newline) ++rest;
    line(std::string_view(at, static_cast<size_t>(rest - at)), y);
    y += advance;
    at = rest;
    while (at < newline && *at == ' ') ++at;
    if (at == newline && at < end) ++at;
  }
  return y;
}

/// Tables of kubectl and docker have three blanks between their columns.
bool has_columns(std::string_view line) {
  const size_t begin = line.find_first_not_of(' ');
  const size_t gap = line.find("   ", begin);
  return begin != std::string_view::npos && gap != std::string_view::npos &&
         line.find_first_not_of(' ', gap) != std::string_view::npos;
}

std::string_view first_line(std::string_view text) {
  return text.substr(0, std::min(text.find('\n'), text.size() - 1) + 1);
}

}  // namespace

void begin_frame(Mirror& mirror_of_frame, const TextHost& host) {
  g_mirror = &mirror_of_frame;
  g_mirror->begin_frame();
  g_text_host = &host;
}

void end_frame() {
  g_mirror = nullptr;
}

Mirror& mirror() {
  assert(g_mirror != nullptr);
  return *g_mirror;
}

const TextHost& text_host() {
  return *g_text_host;
}

bool visible() {
  return !ImGui::GetCurrentWindowRead()->SkipItems;
}

Region::Region(std::string_view id, std::string_view label, Role role) {
  mirror().open({.id = std::string(id), .role = role, .label = std::string(label)});
}

void tell(std::string_view id, std::string_view words, Role role) {
  const Region spoken(id, words, role);
}

Letters::Letters(Style style, ImU32 color) {
  ImGui::PushFont(font(style.face), style.size);
  ImGui::PushStyleColor(ImGuiCol_Text, color);
}

Letters::~Letters() {
  ImGui::PopStyleColor();
  ImGui::PopFont();
}

Overlay::Overlay(const char* name, const OverlayOptions& options) {
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, options.padding);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, options.rounding);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, options.border);
  ImGui::PushStyleColor(ImGuiCol_WindowBg, options.ground);
  ImGui::Begin(name, nullptr,
               options.flags | ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize |
                   ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoDocking |
                   ImGuiWindowFlags_NoSavedSettings |
                   (options.scrolls ? 0 : ImGuiWindowFlags_NoScrollbar));
}

Overlay::~Overlay() {
  ImGui::End();
  ImGui::PopStyleColor();
  ImGui::PopStyleVar(3);
}

bool is_clicked_beside() {
  return ImGui::IsMouseClicked(ImGuiMouseButton_Left) &&
         !ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem |
                                 ImGuiHoveredFlags_ChildWindows);
}

void write(std::string_view words, Style style, ImU32 color) {
  const Letters letters(style, color);
  ImGui::TextUnformatted(words.data(), end_of(words));
}

float draw_text(ImVec2 at, std::string_view words, Style style, ImU32 color, float room) {
  const Letters letters(style, color);
  const std::string cut = room != 0 ? fitted(words, room) : std::string(words);
  canvas().AddText(at, color, cut.data(), end_of(cut));
  return at.x + text_size(cut).x;
}

void draw_centered(ImVec2 middle, std::string_view words, Style style, ImU32 color, float room) {
  const Letters letters(style, color);
  const std::string cut = room != 0 ? fitted_middle(words, room) : std::string(words);
  canvas().AddText(ImFloor(middle - text_size(cut) * 0.5F), color, cut.data(), end_of(cut));
}

void draw_dashed(ImVec2 from, ImVec2 to, ImU32 color, float width) {
  constexpr float kPeriod = 10;
  const float count =
      ImClamp(std::round(std::sqrt(ImLengthSqr(to - from)) / kPeriod), 1.0F, 400.0F);
  for (float dash = 0; dash < count; ++dash) {
    canvas().AddLine(ImLerp(from, to, (dash + 0.2F) / count),
                     ImLerp(from, to, (dash + 0.8F) / count), color, width);
  }
}

void draw_dashed(const Rect& frame, ImU32 color, float rounding, float width) {
  Rect inner = frame;
  inner.Expand(-rounding);
  const ImVec2 corners[] = {inner.GetBR(), inner.GetBL(), inner.GetTL(), inner.GetTR()};
  constexpr ImVec2 kOutwards[] = {{0, 1}, {-1, 0}, {0, -1}, {1, 0}};
  for (size_t i = 0; i < 4; ++i) {
    const float angle = static_cast<float>(i) * IM_PI / 2;
    canvas().PathArcTo(corners[i], rounding, angle + 0.25F, angle + IM_PI / 2 - 0.25F);
    canvas().PathStroke(color, width);
    const ImVec2 out = kOutwards[i] * rounding;
    draw_dashed(corners[i] + out, corners[(i + 1) % 4] + out, color, width);
  }
}

ImVec2 text_size(std::string_view words) {
  return ImGui::CalcTextSize(words.data(), end_of(words));
}

ImVec2 text_size(std::string_view words, Style style) {
  const Letters letters(style, 0);
  return text_size(words);
}

void heading(std::string_view id, std::string_view words) {
  tell(id, words, Role::kHeading);
  write(tr(words), kSmallStrong, colors.muted);
}

void title(std::string_view id, std::string_view words, float size) {
  tell(id, words, Role::kHeading);
  if (!visible()) return;
  const Letters letters({Face::kStrong, size}, colors.text);
  ImGui::TextUnformatted(fitted(tr(words), ImGui::GetContentRegionAvail().x).c_str());
}

void note(std::string_view id, std::string_view words) {
  tell(id, words);
  paragraph(tr(words), kPlain, colors.muted);
}

float draw_paragraph(ImVec2 at, float width, std::string_view words, ImU32 color) {
  const float gap = std::round(ImGui::GetFontSize() * 0.17F);
  return each_line(width, words, [&](std::string_view line, float y) {
    canvas().AddText({at.x, at.y + y + gap}, color, line.data(), end_of(line));
  });
}

float paragraph_height(float width, std::string_view words) {
  return each_line(width, words, [](std::string_view, float) {});
}

void paragraph(std::string_view words) {
  if (!visible()) return;
  const float width = ImGui::GetContentRegionAvail().x;
  const float height =
      draw_paragraph(ImGui::GetCursorScreenPos(), width, words, ImGui::GetColorU32(ImGuiCol_Text));
  ImGui::Dummy({std::max(width, 1.0F), height});
}

void paragraph(std::string_view words, Style style, ImU32 color) {
  const Letters letters(style, color);
  paragraph(words);
}

void printed(std::string_view text) {
  if (!visible()) return;
  const ImGuiWindow& window = *ImGui::GetCurrentWindow();
  const float room = window.InnerRect.GetWidth() - (2 * window.WindowPadding.x);
  while (!text.empty()) {
    const bool is_table = has_columns(first_line(text));
    size_t size = 0;
    while (size < text.size() && has_columns(first_line(text.substr(size))) == is_table) {
      size += first_line(text.substr(size)).size();
    }
    const std::string_view lines = text.substr(0, size);
    const float width = is_table ? text_size(lines).x + 1 : room;
    const float height = draw_paragraph(ImGui::GetCursorScreenPos(), width, lines,
                                        ImGui::GetColorU32(ImGuiCol_Text));
    ImGui::Dummy({std::max(width, 1.0F), height});
    text.remove_prefix(size);
  }
}

void badge(std::string_view english, ImU32 color) {
  if (!visible()) return;
  const std::string words = tr(english);
  const Letters letters(kSmallStrong, color);
  const ImVec2 size = text_size(words);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const ImVec2 box(size.x + 16, size.y + 6);
  canvas().AddRectFilled(at, at + box, faded(color, 0.16F), box.y * 0.5F);
  canvas().AddText(at + ImVec2(8, 3), color, words.c_str());
  ImGui::Dummy(box);
}

void legend(std::string_view words, ImU32 color, ImVec2 gaps,
            const std::function<void(ImVec2 middle)>& draw) {
  draw(ImGui::GetCursorScreenPos() + ImVec2(6, 8));
  ImGui::Dummy({gaps.x, 16});
  ImGui::SameLine(0, 0);
  write(words, kSmall, color);
  ImGui::SameLine(0, gaps.y);
}

void empty_panel(std::string_view id, std::string_view english) {
  mirror().add({.id = std::string(id), .label = std::string(english), .value = "empty"});
  if (!visible()) return;
  const std::string words = tr(english);
  const Letters letters(kPlain, colors.faint);
  const ImVec2 room = ImGui::GetContentRegionAvail();
  const float wrap = room.x - 24 < 80 ? 80 : room.x - 24;
  const float width = ImMin(wrap, text_size(words).x + 1);
  const float height = paragraph_height(wrap, words);
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const ImVec2 aside(ImMax(0.0F, (room.x - width) * 0.5F), ImMax(0.0F, (room.y - height) * 0.42F));
  draw_paragraph(at + aside, wrap, words, colors.faint);
  ImGui::Dummy({1, height});
}

void focus_ring(std::string_view id, const Rect& rect, float rounding) {
  if (!visible()) return;
  const ImVec2 middle = rect.GetCenter();
  if (ImGui::GetCurrentWindow()->ClipRect.Contains(middle)) mirror().place(id, middle.x, middle.y);
  if (!mirror().is_focused(id)) return;
  if (mirror().take(id, "focus")) ImGui::ScrollToRect(ImGui::GetCurrentWindow(), rect);
  const ImVec2 gap(2, 2);
  ImGui::GetForegroundDrawList()->AddRect(rect.Min - gap, rect.Max + gap, colors.accent,
                                          rounding + gap.x, 2.0F);
}

void hint(std::string_view words) {
  if (ImGui::IsItemHovered(ImGuiHoveredFlags_DelayNormal)) tooltip(words);
}

void tooltip(std::string_view english, std::string_view shortcut) {
  // A finger does not hover: the words would stay where it was lifted.
  if (ImGui::GetIO().MouseSource == ImGuiMouseSource_TouchScreen) return;
  const std::string words = tr(english);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(10, 7));
  ImGui::PushStyleVar(ImGuiStyleVar_WindowRounding, 6);
  // Near the lower edge it goes above the pointer, where it covers no controls.
  constexpr float kLowerEdge = 130.0F;
  const ImVec2 screen = ImGui::GetMainViewport()->Size;
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  if (pointer.y > screen.y - kLowerEdge) {
    const float side = pointer.x > screen.x * 0.7F ? 1.0F : 0.0F;
    ImGui::SetNextWindowPos({pointer.x, pointer.y - 16}, ImGuiCond_Always, {side, 1});
  }
  if (ImGui::BeginTooltip()) {
    ImGui::PushTextWrapPos(340);
    ImGui::TextUnformatted(words.data(), end_of(words));
    ImGui::PopTextWrapPos();
    if (!shortcut.empty()) {
      ImGui::SameLine(0, 14);
      write(shortcut, kSmallMono, colors.muted);
    }
    ImGui::EndTooltip();
  }
  ImGui::PopStyleVar(2);
}

void draw_aside(std::string_view words, ImVec2 at, float right) {
  constexpr float kLeast = 34.0F;
  const float left = at.x + 7;
  if (words.empty() || right - left < kLeast) return;
  draw_text({left, at.y}, words, {Face::kBody, kSmallSize - 1}, colors.faint, right - left);
}

std::string fitted(std::string_view words, float width) {
  if (text_size(words).x <= width) return std::string(words);
  constexpr std::string_view kEllipsis = "\xE2\x80\xA6";
  const float room = width - text_size(kEllipsis).x;
  const char* rest = nullptr;
  ImGui::GetFont()->CalcTextSizeA(ImGui::GetFontSize(), ImMax(room, 0.0F), -1.0F, words.data(),
                                  end_of(words), &rest);
  std::string cut(words.data(), rest);
  while (!cut.empty() && cut.back() == ' ') cut.pop_back();
  return cut + std::string(kEllipsis);
}

std::string fitted_lines(std::string_view words, float width, size_t lines) {
  const char* last = end_of(words);
  size_t count = 0;
  each_line(width, words, [&](std::string_view line, float) {
    if (++count == lines) last = line.data();
  });
  if (count <= lines) return std::string(words);
  const auto kept = static_cast<size_t>(last - words.data());
  return std::string(words.substr(0, kept)) + fitted(words.substr(kept), width);
}

std::string fitted_middle(std::string_view words, float width) {
  const float whole = text_size(words).x;
  if (whole <= width) return std::string(words);
  const char* tail = nullptr;
  ImGui::GetFont()->CalcTextSizeA(ImGui::GetFontSize(), whole - width * 0.4F, -1.0F, words.data(),
                                  end_of(words), &tail);
  const std::string end(tail, end_of(words));
  return fitted(words, width - text_size(end).x) + end;
}

std::string fitted_end(std::string_view words, float width) {
  std::string cut(words);
  while (cut.size() > 4 && text_size(cut).x > width)
    cut = "\xE2\x80\xA6" + cut.substr(cut[0] == '\xE2' ? 4 : 1);
  return cut;
}

}  // namespace web::ui
