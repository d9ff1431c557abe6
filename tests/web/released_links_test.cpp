// tests/web/released_links_test.cpp: links that people may have kept open in every later release.

#include <catch_amalgamated.hpp>

#include "generated/released_links.h"
#include "web/run/link.h"

TEST_CASE("Links of earlier releases open, and say the same when they are written again") {
  std::string_view rest = generated::released_links()[0].bytes;
  int links = 0;
  while (!rest.empty()) {
    const std::string_view line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    if (!line.starts_with('#')) continue;
    ++links;
    std::string problem;
    const auto link = web::read_link(line, problem);
    INFO(line << ": " << problem);
    CHECK(link);
    if (link) CHECK(web::link_text(*link) == line.substr(1));
  }
  CHECK(links == 8);
}
