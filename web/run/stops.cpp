#include "web/run/stops.h"

#include <algorithm>

#include "web/run/captions.h"

namespace web {

Lookout::Lookout(const Session& session, std::vector<Query> queries)
    : queries_(std::move(queries)) {
  sim::k8s::view::changes_since(session.world(), revision_);
}

bool Lookout::is_meant(const std::string& sentence) const {
  return std::any_of(queries_.begin(), queries_.end(),
                     [&](const Query& query) { return query.matches(sentence); });
}

std::optional<Finding> Lookout::find(const Session& session) {
  const uint64_t step = session.position();
  std::optional<Finding> found;
  for (size_t i = 0; i < queries_.size() && !found; ++i) {
    for (Finding& finding : search(session, queries_[i], step, step)) found = std::move(finding);
  }
  if (!session.has_cluster()) return found;
  for (std::string& sentence : sim::k8s::view::changes_since(session.world(), revision_)) {
    if (!found && is_meant(sentence)) found = Finding{step, std::move(sentence)};
  }
  return found;
}

std::string Lookout::look(const Session& session) {
  return tr_parts(find(session).value_or(Finding()).sentence);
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
