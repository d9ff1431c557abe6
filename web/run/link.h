// web/run/link.h: a place in a run, as the part of an address after `#`.
//
//   v=1&s=go/mutex&seed=7&policy=fifo&step=12&k.GOROUTINES=3&i=40,0,run-next%204&h=<scenario's
//   hash>
//
// A scenario that was edited travels with it: `t` is its whole text, packed. `c` is a choice of the
// run that was laid down, as `orrery explore` leaves them in run files; `b` a bookmark,
// `x` what playing stops at, `p` the panels in front under More, `door` the one beside the stage,
// `sel` what is selected.
//
// What is missing has its default. A link that this version cannot honour says why; nothing of it
// is applied then. Does not: know which scenarios exist.

#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/task/scheduler.h"
#include "engine/timeline/timeline.h"
#include "web/run/selection.h"

namespace web {

struct Bookmark {
  uint64_t step = 0;
  std::string words;
};

struct Link {
  std::string scenario;
  std::string text;  // of the scenario, if it is another one than the gallery's
  uint64_t seed = 1;
  std::optional<engine::Policy> policy;
  uint64_t step = 0;
  bool has_step = true;                  // false: where there is first something to see
  std::optional<engine::Instant> until;  // if the run ends at another time than the scenario says
  std::vector<std::pair<std::string, std::string>> knobs;
  std::vector<engine::Input> inputs;  // of step 0: when their time comes
  std::vector<engine::ChoiceOverride> choices;
  std::vector<Bookmark> bookmarks;
  std::vector<std::string> stops;
  std::string panels;  // "source,charts": brought before those that share their tab bars
  std::string door;    // the panel beside the stage
  std::string stage;   // if it is another one than the scenario's
  std::string beside;  // the link of the run beside this one
  Selection selection;
  std::optional<uint64_t> identity;  // of the scenario's text when the link was made
};

/// What is longer is not read from an address.
inline constexpr size_t kLinkBytesMax = 64 * 1024;
inline constexpr size_t kLinkPartsMax = 2000;
bool fits_an_address(std::string_view text);

std::string link_text(const Link& link);

/// `text` may begin with `#`. On a mistake, `problem` says what was expected.
std::optional<Link> read_link(std::string_view text, std::string& problem);
/// The same without limits, for what the page itself has stored.
std::optional<Link> read_stored_link(std::string_view text, std::string& problem);

/// A whole number, all of `text`.
std::optional<uint64_t> whole_number(std::string_view text, int base = 10);

}  // namespace web
