#include "web/ui/code.h"

#include <misc/cpp/imgui_stdlib.h>

#include <algorithm>
#include <charconv>
#include <cmath>

#include "sim/json/print.h"
#include "sim/text/ascii.h"

namespace web::ui {
namespace {

constexpr ImVec2 kPadding(12, 9);

struct Colours {
  std::string_view key;  // with its colon, and what stands before it
  std::string_view value;
  bool is_comment = false;
};

Colours parts_of(std::string_view line) {
  size_t begin = line.find_first_not_of(' ');
  if (begin == std::string_view::npos) return {{}, line};
  if (line[begin] == '#') return {{}, line, true};
  while (line.substr(begin).starts_with("- ")) begin += 2;
  size_t colon = line.find(": ", begin);
  if (colon == std::string_view::npos && line.ends_with(':')) colon = line.size() - 1;
  const bool has_key =
      colon != std::string_view::npos && line.find_first_of("\"'{[ ", begin) >= colon;
  if (!has_key) return {{}, line};
  return {line.substr(0, colon + 1), line.substr(colon + 1)};
}

void draw_line(ImVec2 at, std::string_view line) {
  const Colours parts = parts_of(line);
  const auto draw = [&](std::string_view text, ImU32 color) {
    if (text.empty()) return;
    canvas().AddText(at, color, text.data(), text.data() + text.size());
    at.x += text_size(text).x;
  };
  draw(parts.key, colors.ready);
  draw(parts.value, parts.is_comment ? colors.muted : colors.text);
}

void draw_lines(ImVec2 at, const Rect& sight, std::string_view text,
                std::span<const CodeMark> marks) {
  const Letters letters({Face::kMono, kCodeSize}, colors.text);
  uint32_t number = 0;
  for (size_t begin = 0; begin <= text.size(); at.y += kCodeLine) {
    const size_t end = std::min(text.find('\n', begin), text.size());
    ++number;
    if (at.y > sight.Max.y) return;
    if (at.y + kCodeLine >= sight.Min.y) {
      for (const CodeMark& mark : marks) {
        if (mark.line != number) continue;
        canvas().AddRectFilled({sight.Min.x, at.y - 1}, {sight.Max.x, at.y + kCodeLine - 1},
                               faded(colors.failed, 0.18F));
      }
      draw_line(at, text.substr(begin, end - begin));
    }
    begin = end + 1;
  }
}

size_t lines_in(std::string_view text) {
  return static_cast<size_t>(std::count(text.begin(), text.end(), '\n')) + 1;
}

std::string advice(size_t caret, std::span<const CodeMark> marks, const CodeOffers& offers) {
  using sim::json::quoted;
  std::string out = "{\"caret\":" + std::to_string(caret) + ",\"marks\":[";
  const auto add = [&](const std::string& fields) {
    out += (out.back() == '}' ? ",{" : "{") + fields + "}";
  };
  for (const CodeMark& mark : marks) {
    add("\"line\":" + std::to_string(mark.line) + ",\"message\":" + quoted(mark.message));
  }
  out += "],\"replaced\":" + std::to_string(offers.replaced) + ",\"offers\":[";
  for (const CodeOffers::Offer& offer : offers.all) {
    add("\"text\":" + quoted(offer.text) + ",\"about\":" + quoted(offer.about));
  }
  return out + "]}";
}

/// Tells the platform's editor what it has asked for with its caret's place. Of a text that has
/// just changed the marks are known in the next frame.
void advise_editor(std::string_view id, const std::string& value, bool has_changed,
                   std::span<const CodeMark> marks, const Advise& advise) {
  struct Caret {
    std::string id;
    size_t offset = 0;
    bool is_due = false;
  };
  static Caret caret;
  if (const auto place = mirror().take(id, "caret")) {
    caret = {std::string(id), 0, true};
    std::from_chars(place->data(), place->data() + place->size(), caret.offset);
  }
  const TextHost& host = text_host();
  if (!caret.is_due || caret.id != id || has_changed || !host.advise) return;
  caret.is_due = false;
  const size_t offset = std::min(caret.offset, value.size());
  host.advise(id, advice(caret.offset, marks, advise ? advise(value, offset) : CodeOffers()));
}

}  // namespace

void draw_cpp_line(ImVec2 at, std::string_view line) {
  constexpr std::string_view kKeywords[] = {
      "co_await", "co_return", "co_yield", "const",  "constexpr", "auto", "for",
      "while",    "if",        "else",     "return", "switch",    "case", "break",
      "struct",   "class",     "using",    "void",   "bool",      "int",  "int64_t",
      "uint64_t", "double",    "true",     "false",  "namespace"};
  const auto is_word = [](char c) {
    return sim::text::is_letter(c) || sim::text::is_digit(c) || c == '_';
  };
  while (!line.empty()) {
    size_t end = 1;
    ImU32 color = colors.text;
    if (line.starts_with("//") || line.front() == '#') {
      end = line.size();
      color = colors.muted;
    } else if (line.front() == '"' || line.front() == '\'') {
      while (end < line.size() && line[end] != line.front()) end += line[end] == '\\' ? 2 : 1;
      end = std::min(end + 1, line.size());
      color = colors.good;
    } else if (is_word(line.front())) {
      while (end < line.size() && is_word(line[end])) ++end;
      const bool is_keyword = std::find(std::begin(kKeywords), std::end(kKeywords),
                                        line.substr(0, end)) != std::end(kKeywords);
      if (is_keyword) color = colors.ready;
    } else {
      while (end < line.size() && !is_word(line[end]) && line[end] != '"' && line[end] != '\'' &&
             line[end] != '/') {
        ++end;
      }
    }
    canvas().AddText(at, color, line.data(), line.data() + end);
    at.x += ImGui::CalcTextSize(line.data(), line.data() + end).x;
    line.remove_prefix(end);
  }
}

void code_lines(std::string_view text, std::span<const CodeMark> marks) {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  draw_lines(at, ImGui::GetCurrentWindow()->InnerClipRect, text, marks);
  size_t longest = 0;
  for (size_t begin = 0; begin < text.size();) {
    const size_t end = std::min(text.find('\n', begin), text.size());
    longest = std::max(longest, end - begin);
    begin = end + 1;
  }
  const Letters letters({Face::kMono, kCodeSize}, colors.text);
  ImGui::Dummy({static_cast<float>(longest) * ImGui::CalcTextSize("m").x,
                static_cast<float>(lines_in(text)) * kCodeLine});
}

bool code_area(std::string_view id, std::string_view label, std::string& value, ImVec2 size,
               std::span<const CodeMark> marks, const Advise& advise) {
  mirror().add({.id = std::string(id),
                .role = Role::kTextarea,
                .label = std::string(label),
                .value = value});
  const std::string before = value;
  if (const auto set = mirror().take(id, "set")) value = *set;
  if (const auto typed = mirror().take(id, "input")) value = *typed;
  advise_editor(id, value, value != before, marks, advise);
  if (!visible()) return value != before;
  const std::string imgui_id(id);
  if (!text_host().edit) {
    const Letters letters({Face::kMono, kCodeSize}, colors.text);
    ImGui::InputTextMultiline(("##" + imgui_id).c_str(), &value, size);
    return value != before;
  }
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, kPadding);
  ImGui::PushStyleColor(ImGuiCol_ChildBg, colors.panel);
  ImGui::BeginChild(imgui_id.c_str(), size, ImGuiChildFlags_Borders,
                    ImGuiWindowFlags_HorizontalScrollbar);
  ImGui::PopStyleColor();
  ImGui::PopStyleVar();
  const Rect rect = ImGui::GetCurrentWindow()->Rect();
  code_lines(value, marks);
  const bool is_hovered = ImGui::IsWindowHovered();
  const bool is_pressed = is_hovered && ImGui::IsMouseClicked(ImGuiMouseButton_Left);
  if (is_hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_TextInput);
  ImGui::EndChild();
  focus_ring(id, rect, 6);
  if (is_pressed) text_host().edit(id, label, rect, value, Editor::kCode);
  return value != before;
}

}  // namespace web::ui
