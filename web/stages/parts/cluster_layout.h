// web/stages/parts/cluster_layout.h: where the cards of nodes go, and the pods on them.
//
// Promises: cards depend on the room and on how many there are, never on pods, so none jumps; a pod
// keeps its seat while others come and go. Does not: draw.

#pragma once

#include <map>
#include <optional>
#include <string>

#include "sim/k8s/view/cluster_view.h"
#include "web/ui/ui.h"

namespace web::stages::cluster_parts {

inline constexpr float kGap = 12;
/// In less width than this, cards lie one below the other.
inline constexpr float kNarrow = 480;
/// Of a card's words, at a scale of 1: beneath its pods, or beside them.
inline constexpr float kWordsHeight = 62;
inline constexpr float kWordsWidth = 170;

/// Cells of one size, row by row.
struct Grid {
  size_t columns = 1;
  ImVec2 cell = {};
  float gap = 0;
  [[nodiscard]] ui::Rect at(ImVec2 corner, size_t place) const;
};
/// The largest squares, up to a side of `most`, of which `count` fit into `room`.
Grid squares(size_t count, ImVec2 room, float most);

struct Cards : Grid {
  bool has_words_beside = false;
};
/// Nothing: they are too many. A few always get cards, which may reach below `room`.
std::optional<Cards> cards_for(size_t count, ImVec2 room, float scale);

/// Which pod sits where on a node.
class Seats {
 public:
  struct Seat {
    sim::k8s::view::PodView pod;             // as it was last seen; without a key: free
    std::optional<engine::Instant> gone_at;  // it has been removed, and is shown for a moment more
    double taken_at = 0;                     // by the clock that follow() was given
  };
  /// `pods` are those that are there at `now`.
  void follow(const std::vector<const sim::k8s::view::PodView*>& pods, engine::Instant now,
              double clock);
  [[nodiscard]] const std::vector<Seat>& all() const { return seats_; }

 private:
  std::vector<Seat> seats_;
  std::optional<engine::Instant> seen_at_;
};

}  // namespace web::stages::cluster_parts
