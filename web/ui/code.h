// web/ui/code.h: YAML with colours, to read and to edit, and C++ to read.
//
// In a page the platform's editor lies over the field while somebody types; it is told of mistakes
// and of what may be written. Does not: know what the text is for.

#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "web/ui/ui.h"

namespace web::ui {

/// A mistake at a place that counts from 1.
struct CodeMark {
  uint32_t line = 1;
  uint32_t column = 1;
  std::string message;
};

/// What may be written where the caret is.
struct CodeOffers {
  struct Offer {
    std::string text;
    std::string about;
  };
  std::vector<Offer> all;
  size_t replaced = 0;  // how many bytes before the caret they replace
};

/// Asked while somebody types. `caret` is an offset in bytes.
using Advise = std::function<CodeOffers(std::string_view text, size_t caret)>;

/// The lines in sight of a text, keys in one colour and values in another.
void code_lines(std::string_view text, std::span<const CodeMark> marks = {});

/// Letters and the distance between lines of all code.
inline constexpr float kCodeSize = 16.0F;
inline constexpr float kCodeLine = 17.0F;  // as page.css has it

/// One line of C++ in the current letters.
void draw_cpp_line(ImVec2 at, std::string_view line);

/// A field of several lines; each change is told at once. Marks are those of the text as it was
/// before this call.
bool code_area(std::string_view id, std::string_view label, std::string& value, ImVec2 size,
               std::span<const CodeMark> marks, const Advise& advise = {});

}  // namespace web::ui
