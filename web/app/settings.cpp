#include "web/app/settings.h"

#include "web/run/link.h"
#include "web/ui/language.h"

namespace web {

namespace {

constexpr std::string_view kByTime = " by time";

std::string tempo_text(const Tempo& tempo) {
  return std::to_string(tempo.speed) + std::string(tempo.by_time ? kByTime : "") + "\n";
}

void read_tempo(std::string_view text, std::optional<Tempo>& tempo) {
  const bool by_time = text.ends_with(kByTime);
  if (by_time) text.remove_suffix(kByTime.size());
  const auto index = whole_number(text);
  if (index && *index < kSpeeds.size()) tempo = {static_cast<size_t>(*index), by_time};
}

}  // namespace

std::string settings_text(const Settings& settings) {
  std::string out;
  if (settings.programs) out += "programs=" + tempo_text(*settings.programs);
  if (settings.clusters) out += "clusters=" + tempo_text(*settings.clusters);
  if (settings.has_large_type) out += "type=large\n";
  if (settings.dark) out += *settings.dark ? "theme=dark\n" : "theme=light\n";
  if (!settings.language.empty()) out += "language=" + settings.language + "\n";
  if (!settings.layout.empty()) out += "layout=" + settings.layout + "\n";
  return out;
}

Settings read_settings(std::string_view text) {
  Settings settings;
  while (!text.empty()) {
    std::string_view value = ui::cut_off(text, '\n');
    const std::string_view key = ui::cut_off(value, '=');
    if (key == "theme" && (value == "dark" || value == "light")) settings.dark = value == "dark";
    if (key == "programs") read_tempo(value, settings.programs);
    if (key == "clusters") read_tempo(value, settings.clusters);
    if (key == "language") settings.language = value;
    if (key == "type") settings.has_large_type = value == "large";
    if (key == "layout") settings.layout = value;
  }
  return settings;
}

}  // namespace web
