#include "web/run/stops.h"

#include <algorithm>

namespace web {

Lookout::Lookout(const Session& session, std::vector<Query> queries)
    : queries_(std::move(queries)) {
  sim::k8s::view::changes_since(session.world(), revision_);
}

bool Lookout::is_meant(const std::string& sentence) const {
  return std::any_of(queries_.begin(), queries_.end(),
                     [&](const Query& query) { return query.matches(sentence); });
}

std::string Lookout::look(const Session& session) {
  std::string found;
  bool has_printed = false;
  const bool is_event = session.has_just([&](const engine::TraceLog::Placed& placed) {
    has_printed = has_printed || placed.event.kind == engine::EventKind::kOutput;
    found = engine::event_text(placed.event, session.names());
    return is_meant(found);
  });
  if (!is_event) found.clear();
  if (!is_event && has_printed) {
    const uint64_t step = session.position();
    session.world().output().for_each_of(
        step, [&](const engine::OutputLog::Chunk& chunk, std::string_view text) {
          if (!found.empty() || !engine::is_terminal(chunk.stream)) return;
          std::string sentence = session.names().process(chunk.process) + " prints ";
          sentence += text.substr(0, text.find_last_not_of('\n') + 1);
          if (is_meant(sentence)) found = std::move(sentence);
        });
  }
  if (!session.has_cluster()) return found;
  for (std::string& sentence : sim::k8s::view::changes_since(session.world(), revision_)) {
    if (found.empty() && is_meant(sentence)) found = std::move(sentence);
  }
  return found;
}

std::vector<Query> queries_of(const std::vector<Stop>& stops) {
  std::vector<Query> queries;
  for (const Stop& stop : stops) {
    Query query(stop.words);
    if (stop.is_on && !query.empty()) queries.push_back(std::move(query));
  }
  return queries;
}

}  // namespace web
