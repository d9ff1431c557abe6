// web/run/search.h: all that can be said of a step, for finding it by words.
//
// A step's sentences tell of calls and contexts, of what its packets carry (frames, header fields,
// statuses), of what was printed, and of its events, in this order: what people name comes first.

#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "web/run/query.h"
#include "web/run/session.h"

namespace web {

struct Finding {
  uint64_t step = 0;
  std::string sentence;
  size_t packet = SIZE_MAX;  // that it tells of, by its place in the capture
  size_t call = SIZE_MAX;    // ... among the calls
};

/// Of each recorded step from `first` to `last` the first sentence that `query` means, in order.
std::vector<Finding> search(const Session& session, const Query& query, uint64_t first,
                            uint64_t last);

}  // namespace web
