#include "sim/json/scientific.h"

#include <fmt/format.h>

#include <algorithm>

namespace sim::json {

std::string scientific(double number) {
  std::string digits = fmt::format("{}", number);
  if (digits.find_first_of("en") != std::string::npos) return digits;
  const char* const sign = digits.front() == '-' ? "-" : "";
  std::erase(digits, '-');
  const size_t point = std::min(digits.find('.'), digits.size());
  std::erase(digits, '.');
  const size_t first = digits.find_first_not_of('0');
  if (first == std::string::npos) return std::string(sign) + "0e+00";
  digits = digits.substr(first, digits.find_last_not_of('0') + 1 - first);
  if (digits.size() > 1) digits.insert(1, ".");
  return fmt::format("{}{}e{:+03}", sign, digits,
                     static_cast<int>(point) - static_cast<int>(first) - 1);
}

}  // namespace sim::json
