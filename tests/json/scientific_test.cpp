#include "sim/json/scientific.h"

#include <bit>
#include <catch_amalgamated.hpp>
#include <charconv>
#include <cstdint>

TEST_CASE("the shortest digits of a double are those of the standard library") {
  const auto check = [](double number) {
    char text[40];
    char* const end =
        std::to_chars(text, text + sizeof text, number, std::chars_format::scientific).ptr;
    REQUIRE(sim::json::scientific(number) == std::string(text, end));
  };
  for (const double number : {0.0, -0.0, 1.0, 0.1, 1e-4, 1e-5, 1e15, 1e16, 1e21, 5e-324, -1200.5})
    check(number);
  uint64_t bits = 1;
  for (int i = 0; i < 20'000; ++i) {
    bits = bits * 6364136223846793005U + 1442695040888963407U;
    if ((bits >> 52 & 0x7FF) != 0x7FF) check(std::bit_cast<double>(bits));
    check(static_cast<double>(bits >> (i % 64)) / 1000);
  }
}
