// web/run/selection.h: the one thing that stage, panels and link agree on.
//
// It is replaced as a whole: `{.task = 3}`. It may come from a link or another moment, so whoever
// reads it checks that the thing is there.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace web {

struct Selection {
  uint32_t task = 0;
  uint32_t machine = 0;
  std::string object = {};   // its key in the cluster's store
  int64_t revision = 0;      // the change of it whose reasons are shown; 0: the latest
  size_t flow = SIZE_MAX;    // a place among the conversations
  size_t packet = SIZE_MAX;  // a place in the capture; none: the newest of the flow
  std::string thing = {};    // what only a stage knows, by the name that it gives

  bool operator==(const Selection&) const = default;
};

/// `flow:2,packet:31`
std::string selection_text(const Selection& selection);
std::optional<Selection> read_selection(std::string_view text);

}  // namespace web
