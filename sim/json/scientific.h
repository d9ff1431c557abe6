// sim/json/scientific.h: the shortest digits that give a double again.
//
// The text is that of std::to_chars, whose tables for other forms would be 44 KB of the page's
// download.

#pragma once

#include <string>

namespace sim::json {

/// `-1.25e+03`, `0e+00`, `inf`
std::string scientific(double number);

}  // namespace sim::json
