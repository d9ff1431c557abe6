#include "web/run/captions.h"

#include "web/run/words.h"
#include "web/ui/language.h"

namespace web {

std::string tr_parts(std::string_view list) {
  constexpr std::string_view kBetween = " · ";
  std::string out;
  while (true) {
    const std::string_view entry = list.substr(0, list.find(kBetween));
    const std::string words = ui::tr(entry);
    out += words == entry ? ui::tr_report(entry) : words;
    if (entry.size() == list.size()) return out;
    out += kBetween;
    list.remove_prefix(entry.size() + kBetween.size());
  }
}

std::string rough_time(engine::Duration length) {
  int64_t unit = 1;
  while (length.ns / unit >= 1000 && unit < engine::kMillisecond.ns) unit *= 10;
  while (length.ns / unit >= 10'000 && unit < engine::kSecond.ns) unit *= 10;
  return clock_text({(length.ns + unit / 2) / unit * unit});
}

}  // namespace web
