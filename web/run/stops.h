// web/run/stops.h: what playing stops at by itself.
//
// A stop is a query: it is met by what search.h says of a step, and by a change of an
// object in the cluster ("Pod default/web-1 is created").

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "web/run/search.h"
#include "web/run/session.h"

namespace web {

struct Stop {
  std::string words;
  bool is_on = true;
};

/// Looks at each step as it is taken.
class Lookout {
 public:
  Lookout() = default;
  Lookout(const Session& session, std::vector<Query> queries);

  [[nodiscard]] bool empty() const { return queries_.empty(); }
  /// What the step just taken has that is meant, in words; empty: nothing.
  /// REQUIRES: asked after each step since it was made.
  std::string look(const Session& session);
  /// The same, with what it tells of.
  std::optional<Finding> find(const Session& session);

 private:
  [[nodiscard]] bool is_meant(const std::string& sentence) const;

  std::vector<Query> queries_;
  int64_t revision_ = 0;  // of the cluster's store
};

/// Those that are switched on.
std::vector<Query> queries_of(const std::vector<Stop>& stops);

}  // namespace web
