#include "web/run/selection.h"

#include <utility>

#include "web/run/link.h"
#include "web/ui/language.h"

namespace web {

std::string selection_text(const Selection& selection) {
  std::string out;
  const auto add = [&](bool is_set, const char* key, const std::string& value) {
    if (is_set) out.append(out.empty() ? "" : ",").append(key).append(":").append(value);
  };
  add(selection.task != 0, "goroutine", std::to_string(selection.task));
  add(selection.machine != 0, "machine", std::to_string(selection.machine));
  add(!selection.object.empty(), "object", selection.object);
  add(selection.revision != 0, "revision", std::to_string(selection.revision));
  add(selection.flow != SIZE_MAX, "flow", std::to_string(selection.flow));
  add(selection.packet != SIZE_MAX, "packet", std::to_string(selection.packet));
  add(!selection.thing.empty(), "thing", selection.thing);
  return out;
}

std::optional<Selection> read_selection(std::string_view text) {
  Selection selection;
  while (!text.empty()) {
    const std::string_view key = ui::cut_off(text, ':');
    // The last one may have commas of its own.
    const std::string_view value =
        key == "thing" ? std::exchange(text, {}) : ui::cut_off(text, ',');
    if (key == "object" || key == "thing") {
      (key == "object" ? selection.object : selection.thing) = value;
      continue;
    }
    const uint64_t read = whole_number(value).value_or(UINT64_MAX);
    if (read >= UINT32_MAX) return {};
    const auto number = static_cast<uint32_t>(read);
    if (key == "goroutine") {
      selection.task = number;
    } else if (key == "machine") {
      selection.machine = number;
    } else if (key == "revision") {
      selection.revision = number;
    } else if (key == "flow" || key == "packet") {
      (key == "flow" ? selection.flow : selection.packet) = number;
    } else {
      return {};
    }
  }
  return selection;
}

}  // namespace web
