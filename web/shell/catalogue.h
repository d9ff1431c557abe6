// web/shell/catalogue.h: the scenarios that come with the page, by subject, the best ones first.

#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "sim/scenario/scenario.h"

namespace web::shell {

struct Subject {
  const char* title;
  const char* other_words;  // that it is found by
  std::string_view groups;  // of scenarios, each between blanks; empty: all that are left
};
std::span<const Subject> subjects();
const Subject& subject_of(std::string_view scenario);

struct Offer {
  std::string name;
  std::string title;
  std::vector<sim::scenario::Saying> promise;
  std::string level;
  int rank = 0;
  int minutes = 1;    // that reading its story takes
  std::string words;  // all that it is found by
};
const std::vector<Offer>& offers();

}  // namespace web::shell
