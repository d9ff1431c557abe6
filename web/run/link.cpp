#include "web/run/link.h"

#include <algorithm>
#include <charconv>

#include "engine/task/run.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/session.h"
#include "sim/text/ascii.h"
#include "sim/yaml/yaml.h"
#include "web/run/packed.h"
#include "web/ui/language.h"

namespace web {
namespace {

bool is_plain(char c) {
  return sim::text::is_letter(c) || sim::text::is_digit(c) ||
         std::string_view("-_./,:").find(c) != std::string_view::npos;
}

std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (is_plain(c)) {
      out += c;
    } else {
      sim::text::append_hex(out += '%', static_cast<uint8_t>(c), sim::text::kUpperHexDigits);
    }
  }
  return out;
}

std::string unescaped(std::string_view text) {
  std::string out;
  for (size_t i = 0; i < text.size(); ++i) {
    const bool has_code = text[i] == '%' && i + 2 < text.size();
    const int high = has_code ? sim::text::hex_value(text[i + 1]) : -1;
    const int low = has_code ? sim::text::hex_value(text[i + 2]) : -1;
    const bool is_code = high >= 0 && low >= 0;
    out += is_code ? static_cast<char>(high * 16 + low) : text[i];
    if (is_code) i += 2;
  }
  return out;
}

std::string quoted(std::string_view text) {
  constexpr size_t kShown = 60;
  std::string out = "\"";
  for (const char c : text.substr(0, kShown)) out += static_cast<unsigned char>(c) < 0x20 ? '?' : c;
  return out + "\"";
}

/// `STEP,NANOSECONDS,TEXT`
std::optional<engine::Input> read_input(std::string_view value, std::string& problem) {
  const size_t first = value.find(',');
  const size_t second = first == std::string_view::npos ? first : value.find(',', first + 1);
  if (second != std::string_view::npos) {
    const auto step = whole_number(value.substr(0, first));
    const auto at = whole_number(value.substr(first + 1, second - first - 1));
    std::string text(value.substr(second + 1));
    std::string expected;
    if (step && at && *at <= INT64_MAX) {
      if (!sim::scenario::understands_input(text, expected)) {
        problem = "the link's input " + quoted(text) + " is not understood: " + expected;
        return {};
      }
      return engine::Input{*step, engine::Instant{static_cast<int64_t>(*at)}, std::move(text)};
    }
  }
  problem = "the link's input " + quoted(value) + " is not of the form STEP,NANOSECONDS,TEXT";
  return {};
}

/// `STEP,WORDS`
std::optional<Bookmark> read_bookmark(std::string_view value) {
  const size_t comma = value.find(',');
  const auto step = whole_number(value.substr(0, comma));
  if (comma == std::string_view::npos || !step) return {};
  return Bookmark{*step, std::string(value.substr(comma + 1))};
}

/// `ENTITY,ORDINAL,KIND,VALUE`
std::optional<engine::ChoiceOverride> read_choice(std::string_view value) {
  uint64_t numbers[4] = {};
  if (std::count(value.begin(), value.end(), ',') != 3) return {};
  for (uint64_t& out : numbers) {
    const auto number = whole_number(ui::cut_off(value, ','));
    if (!number) return {};
    out = *number;
  }
  if (numbers[2] > UINT32_MAX || numbers[3] > UINT32_MAX) return {};
  return engine::ChoiceOverride{numbers[0], numbers[1], static_cast<uint32_t>(numbers[2]),
                                static_cast<uint32_t>(numbers[3])};
}

bool read_part(Link& link, std::string_view key, const std::string& value, std::string& problem) {
  // `what` is wrong unless `is_right`.
  const auto check = [&](bool is_right, const std::string& what) {
    if (!is_right) problem = "the link" + what;
    return is_right;
  };
  const auto number = [&](uint64_t& out) {
    const auto read = whole_number(value);
    out = read.value_or(0);
    return check(read.has_value(),
                 "'s " + std::string(key) + " should be a whole number, not " + quoted(value));
  };
  if (key == "v") {
    return check(value == "1",
                 " is of version " + quoted(value) + "; this program reads version 1");
  }
  if (key == "t") {
    auto text = unpacked(value, sim::yaml::Options().bytes_max);
    link.text = text ? std::move(*text) : std::string();
    return check(text.has_value(), "'s scenario is damaged; was a part of the link lost?");
  }
  if (key == "seed") return number(link.seed);
  if (key == "step") {
    link.has_step = true;
    return number(link.step);
  }
  if (key == "sel") {
    const auto selection = read_selection(value);
    link.selection = selection.value_or(Selection());
    return check(selection.has_value(), "'s selection " + quoted(value) + " is not understood");
  }
  if (key == "door" || key == "stage" || key == "beside") {
    (key == "door" ? link.door : key == "stage" ? link.stage : link.beside) = value;
    return true;
  }
  if (key == "until") {
    uint64_t ns = 0;
    if (!number(ns)) return false;
    link.until = engine::Instant{static_cast<int64_t>(std::min<uint64_t>(ns, INT64_MAX))};
    return true;
  }
  if (key == "policy") {
    link.policy = engine::policy_named(value);
    return check(link.policy.has_value(),
                 "'s policy should be " + sim::scenario::policy_names() + ", not " + quoted(value));
  }
  if (key == "h") {
    link.identity = whole_number(value, 16);
    return check(link.identity.has_value(),
                 "'s h should be a number in hexadecimal, not " + quoted(value));
  }
  if (key == "i") {
    auto input = read_input(value, problem);
    if (input) link.inputs.push_back(std::move(*input));
    return input.has_value();
  }
  if (key == "c") {
    const auto choice = read_choice(value);
    if (choice) link.choices.push_back(*choice);
    return check(choice.has_value(),
                 "'s choice " + quoted(value) + " is not of the form ENTITY,ORDINAL,KIND,VALUE");
  }
  if (key == "b") {
    auto bookmark = read_bookmark(value);
    if (bookmark) link.bookmarks.push_back(std::move(*bookmark));
    return check(bookmark.has_value(),
                 "'s bookmark " + quoted(value) + " is not of the form STEP,WORDS");
  }
  const bool is_knob = key.starts_with("k.") && key.size() > 2;
  if (key == "s") link.scenario = value;
  if (key == "p") link.panels = value;
  if (key == "x") link.stops.push_back(value);
  if (is_knob) link.knobs.emplace_back(key.substr(2), value);
  return check(key == "s" || key == "p" || key == "x" || is_knob,
               " has a part " + quoted(key) + ", which this version does not know");
}

}  // namespace

std::optional<uint64_t> whole_number(std::string_view text, int base) {
  uint64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
  if (error != std::errc() || end != text.data() + text.size() || text.empty()) return {};
  return value;
}

std::string link_text(const Link& link) {
  std::string out = "v=1&s=" + escaped(link.scenario) + "&seed=" + std::to_string(link.seed);
  if (!link.text.empty()) out += "&t=" + packed(link.text);
  if (link.policy) out += "&policy=" + std::string(engine::policy_name(*link.policy));
  if (link.has_step) out += "&step=" + std::to_string(link.step);
  if (link.until) out += "&until=" + std::to_string(link.until->ns);
  for (const auto& [name, value] : link.knobs) out += "&k." + escaped(name) + "=" + escaped(value);
  for (const engine::Input& input : link.inputs) {
    out += "&i=" + std::to_string(input.step) + "," + std::to_string(input.at.ns) + "," +
           escaped(input.text);
  }
  for (const engine::ChoiceOverride& choice : link.choices) {
    out += "&c=" + std::to_string(choice.entity) + "," + std::to_string(choice.ordinal) + "," +
           std::to_string(choice.kind) + "," + std::to_string(choice.value);
  }
  for (const Bookmark& bookmark : link.bookmarks) {
    out += "&b=" + std::to_string(bookmark.step) + "," + escaped(bookmark.words);
  }
  for (const std::string& stop : link.stops) out += "&x=" + escaped(stop);
  if (!link.panels.empty()) out += "&p=" + escaped(link.panels);
  if (!link.door.empty()) out += "&door=" + escaped(link.door);
  if (!link.beside.empty()) out += "&beside=" + escaped(link.beside);
  if (!link.stage.empty()) out += "&stage=" + escaped(link.stage);
  if (link.selection != Selection()) out += "&sel=" + escaped(selection_text(link.selection));
  if (link.identity) out += "&h=" + sim::text::hex(*link.identity, 16);
  return out;
}

bool fits_an_address(std::string_view text) {
  const auto between = static_cast<size_t>(std::count(text.begin(), text.end(), '&'));
  return text.size() <= kLinkBytesMax && between < kLinkPartsMax;
}

std::optional<Link> read_link(std::string_view text, std::string& problem) {
  if (text.starts_with('#')) text.remove_prefix(1);
  if (fits_an_address(text)) return read_stored_link(text, problem);
  problem = text.size() > kLinkBytesMax ? "the link is longer than 64 KiB"
                                        : "the link has more than 2000 parts";
  return {};
}

std::optional<Link> read_stored_link(std::string_view text, std::string& problem) {
  Link link;
  link.has_step = false;
  while (!text.empty()) {
    const std::string_view part = ui::cut_off(text, '&');
    if (part.empty()) continue;
    const size_t equals = part.find('=');
    if (equals == std::string_view::npos) {
      problem = "the link's part " + quoted(part) + " is not of the form NAME=VALUE";
      return {};
    }
    const std::string key = unescaped(part.substr(0, equals));
    if (!read_part(link, key, unescaped(part.substr(equals + 1)), problem)) return {};
  }
  return link;
}

}  // namespace web
