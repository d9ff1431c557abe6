#include "web/ui/mirror.h"

#include <cassert>
#include <cstdio>
#include <utility>

#include "sim/json/print.h"
#include "web/ui/language.h"

namespace web::ui {
namespace {

/// By Role.
constexpr std::string_view kRoles[] = {"region",     "heading", "text",   "status", "log",
                                       "code",       "button",  "toggle", "slider", "textbox",
                                       "textarea",   "choice",  "option", "table",  "row",
                                       "headercell", "cell",    "list",   "item",   "dialog"};

void append_text(std::string& out, std::string_view key, std::string_view text) {
  if (text.empty()) return;
  out += ",\"";
  out += key;
  out += "\":";
  sim::json::append_quoted(out, text, false);
}

}  // namespace

void Mirror::begin_frame() {
  assert(depth_ == 0);
  nodes_.clear();
  current_ = std::exchange(posted_, {});
  for (const Action& action : current_) {
    if (action.kind == "focus") focused_ = action.id;
    if (action.kind == "blur" && focused_ == action.id) focused_.clear();
  }
}

void Mirror::open(Node node) {
  node.label = tr(node.label);
  node.depth = depth_++;
  node.is_hidden = hides_;
  nodes_.push_back(std::move(node));
}

void Mirror::place(std::string_view id, float x, float y) {
  // It is the last one, but for its parts.
  for (size_t i = nodes_.size(); i-- > 0;) {
    if (nodes_[i].id != id) continue;
    nodes_[i].x = static_cast<int16_t>(x);
    nodes_[i].y = static_cast<int16_t>(y);
    return;
  }
}

std::optional<std::string> Mirror::take(std::string_view id, std::string_view kind) {
  std::optional<std::string> taken;
  for (Action& action : current_) {
    if (action.id == id && action.kind == kind) {
      taken = std::move(action.value);
      action.kind.clear();
    }
  }
  return taken;
}

std::string Mirror::json(float zoom) const {
  const auto pixels = [zoom](int16_t at) { return std::to_string(static_cast<int>(at * zoom)); };
  std::string out = "[";
  for (const Node& node : nodes_) {
    if (out.size() > 1) out += ",\n";
    out += "{\"id\":";
    sim::json::append_quoted(out, node.id, false);
    out += ",\"depth\":" + std::to_string(node.depth);
    append_text(out, "role", kRoles[static_cast<size_t>(node.role)]);
    append_text(out, "label", node.label);
    append_text(out, "value", node.value);
    append_text(out, "shortcut", node.shortcut);
    if (node.x >= 0) {
      out += ",\"at\":\"" + pixels(node.x) + "," + pixels(node.y) + "\"";
    }
    if (node.disabled) out += ",\"disabled\":true";
    if (node.is_hidden) out += ",\"hidden\":true";
    if (node.on) out += ",\"on\":true";
    if (node.role == Role::kSlider) {
      char range[96];
      std::snprintf(range, sizeof range, ",\"min\":%.17g,\"max\":%.17g", node.min, node.max);
      out += range;
    }
    out += '}';
  }
  return out + "]\n";
}

}  // namespace web::ui
