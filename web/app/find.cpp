#include "web/app/find.h"

#include <algorithm>
#include <optional>

#include "web/run/captions.h"

namespace web {
namespace {

/// Looks back in stretches, so that what is near is found at once.
std::optional<Finding> last_finding(const Session& session, const Query& query, uint64_t last) {
  constexpr uint64_t kStretch = 2'000;
  constexpr int kStretchesMax = 50;
  for (int i = 0; i < kStretchesMax && last > 0; ++i) {
    const uint64_t before = last - std::min(last, kStretch);
    const std::vector<Finding> found = search(session, query, before + 1, last);
    if (!found.empty()) return found.back();
    last = before;
  }
  return {};
}

}  // namespace

void go_to(App& app, const Finding& finding) {
  app.player.seek(finding.step);
  app.notices.say("Found: " + tr_parts(finding.sentence));
  if (finding.call != SIZE_MAX) app.select({.thing = "call." + std::to_string(finding.call)});
  if (finding.packet == SIZE_MAX) return;
  app.select({.flow = app.session().conversations().seat_of(finding.packet).flow,
              .packet = finding.packet});
  // Who searches from a door goes on there.
  if (app.desk.door.empty() && !app.desk.more_open) app.desk.show("connections");
}

void find_words(App& app, std::string_view words) {
  const Query query(words);
  if (query.empty()) return;
  const Player::Goal is_there =
      [&app, query, from = app.session().position(),
       lookout = Lookout(app.session(), {query})](const Session& session) mutable {
        std::optional<Finding> found = lookout.find(session);
        if (!found && session.at_end()) found = last_finding(session, query, from);
        if (found) app.later([it = *found](App& a) { go_to(a, it); });
        return found.has_value();
      };
  if (app.session().at_end()) return find_words_before(app, words);
  app.player.find(is_there, "Nothing like that follows in this run.");
}

void find_words_before(App& app, std::string_view words) {
  const Query query(words);
  if (query.empty()) return;
  const uint64_t position = app.session().position();
  auto found = last_finding(app.session(), query, std::max<uint64_t>(position, 1) - 1);
  if (!found) {
    for (Finding& here : search(app.session(), query, position, position)) found = std::move(here);
  }
  if (!found) return app.notices.say("Nothing like that has happened before.");
  go_to(app, *found);
}

}  // namespace web
