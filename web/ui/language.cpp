#include "web/ui/language.h"

#include <algorithm>
#include <map>
#include <optional>
#include <unordered_map>
#include <vector>

#include "generated/texts.h"

namespace web::ui {
namespace {

constexpr std::string_view kHole = "{}";

struct Pattern {
  std::string_view english;
  std::string_view other;
};

struct Catalogue {
  std::map<std::string_view, std::string_view> whole;
  std::vector<Pattern> patterns;
  const Catalogue* general = nullptr;  // whose whole lines count as well
  std::unordered_map<std::string, std::string> recent;
};

std::string_view g_language = "en";

void read_catalogue(std::string_view text, Catalogue& catalogue) {
  std::string_view english;
  while (!text.empty()) {
    const std::string_view line = cut_off(text, '\n');
    if (line.starts_with('#')) continue;
    if (!line.starts_with("  ")) {
      english = line;
    } else if (english.find(kHole) != std::string_view::npos) {
      catalogue.patterns.push_back({english, line.substr(2)});
    } else {
      catalogue.whole.emplace(english, line.substr(2));
    }
  }
}

/// What a language has in its files with that `ending`. Null: English.
Catalogue* catalogue(std::string_view ending) {
  static std::map<std::string, Catalogue> all;
  if (g_language == "en") return nullptr;
  std::string name = std::string(g_language) + std::string(ending);
  const auto known = all.find(name);
  if (known != all.end()) return &known->second;
  for (const generated::EmbeddedFile& file : generated::texts()) {
    const std::string_view path = file.path;
    if (path.starts_with(g_language) && path.substr(path.find('.')) == ending) {
      read_catalogue(file.bytes, all[name]);
    }
  }
  // Of two that fit, the one with more words of its own is meant.
  std::vector<Pattern>& patterns = all[name].patterns;
  if (ending == ".txt") {
    std::stable_sort(patterns.begin(), patterns.end(), [](const Pattern& a, const Pattern& b) {
      return a.english.size() > b.english.size();
    });
  }
  return &all[name];
}

/// What stands in the pattern's holes, if `words` are such.
std::optional<std::vector<std::string_view>> fillings(std::string_view pattern,
                                                      std::string_view words) {
  std::vector<std::string_view> found;
  while (true) {
    const size_t hole = pattern.find(kHole);
    const std::string_view before = pattern.substr(0, hole);
    if (!words.starts_with(before)) return {};
    words.remove_prefix(before.size());
    if (hole == std::string_view::npos) {
      if (!words.empty()) return {};
      return found;
    }
    pattern.remove_prefix(hole + kHole.size());
    const std::string_view next = pattern.substr(0, pattern.find(kHole));
    const size_t end = next.empty() ? words.size() : words.find(next);
    if (end == std::string_view::npos) return {};
    found.push_back(words.substr(0, end));
    words.remove_prefix(end);
  }
}

std::string look_up(const Catalogue& catalogue, std::string_view words) {
  const auto whole = catalogue.whole.find(words);
  if (whole != catalogue.whole.end()) return std::string(whole->second);
  if (catalogue.general != nullptr) {
    const auto general = catalogue.general->whole.find(words);
    if (general != catalogue.general->whole.end()) return std::string(general->second);
  }
  if (const size_t end = words.find('\n'); end != std::string_view::npos) {
    return look_up(catalogue, words.substr(0, end)) + "\n" +
           look_up(catalogue, words.substr(end + 1));
  }
  for (const Pattern& pattern : catalogue.patterns) {
    const auto found = fillings(pattern.english, words);
    if (!found) continue;
    std::string out;
    std::string_view rest = pattern.other;
    for (const std::string_view filling : *found) {
      const size_t hole = rest.find(kHole);
      if (hole == std::string_view::npos) break;
      out.append(rest.substr(0, hole)).append(look_up(catalogue, filling));
      rest.remove_prefix(hole + kHole.size());
    }
    return out.append(rest);
  }
  return std::string(words);
}

std::string translated(std::string_view words, Catalogue* texts) {
  constexpr size_t kRecentMax = 4000;
  if (texts == nullptr || words.empty()) return std::string(words);
  const auto [known, is_new] = texts->recent.try_emplace(std::string(words));
  if (is_new) known->second = look_up(*texts, words);
  std::string out = known->second;
  if (texts->recent.size() > kRecentMax) texts->recent.clear();
  return out;
}

}  // namespace

std::string_view cut_off(std::string_view& rest, char sign) {
  const std::string_view first = rest.substr(0, rest.find(sign));
  rest.remove_prefix(std::min(first.size() + 1, rest.size()));
  return first;
}

void set_language(std::string_view code) {
  g_language = code.starts_with("zh") ? "zh" : "en";
}

std::string_view language() {
  return g_language;
}

std::string tr(std::string_view words) {
  return translated(words, catalogue(".txt"));
}

std::string tr_report(std::string_view words) {
  Catalogue* const reports = catalogue(".reports.txt");
  if (reports != nullptr) reports->general = catalogue(".txt");
  return translated(words, reports);
}

}  // namespace web::ui
