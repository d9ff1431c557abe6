#include "web/app/notices.h"

#include "web/ui/language.h"

namespace web {

void Notices::say(const std::string& words, bool is_problem) {
  constexpr size_t kNoticesMax = 3;
  constexpr double kNoticeSeconds = 4;
  constexpr double kProblemSeconds = 12;
  const std::string text = ui::tr(words);
  std::erase_if(all_, [&](const Notice& notice) { return notice.text == text; });
  if (all_.size() == kNoticesMax) all_.erase(all_.begin());
  all_.push_back({text, is_problem, is_problem ? kProblemSeconds : kNoticeSeconds});
}

void Notices::forget_problems() {
  std::erase_if(all_, [](const Notice& notice) { return notice.is_problem; });
}

bool Notices::tick(double seconds) {
  for (Notice& notice : all_) notice.seconds_left -= seconds;
  return std::erase_if(all_, [](const Notice& notice) { return notice.seconds_left <= 0; }) > 0;
}

}  // namespace web
