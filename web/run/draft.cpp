#include "web/run/draft.h"

#include <utility>

#include "sim/scenario/gallery.h"
#include "sim/scenario/session.h"

namespace web {

void Draft::begin(const Link& link) {
  const auto entry = sim::scenario::find_in_gallery(link.scenario);
  original_ = entry ? std::string(entry->text) : std::string();
  file_ = entry ? std::string(entry->file) : "scenario.yaml";
  running_ = link.text.empty() ? original_ : link.text;
  text_ = running_;
  problems_.clear();
}

void Draft::write(std::string text) {
  if (text == text_) return;
  text_ = std::move(text);
  const sim::scenario::Parsed parsed = sim::scenario::parse(file_, text_);
  problems_ = parsed ? sim::scenario::problems_of(parsed.value()) : parsed.error();
}

}  // namespace web
