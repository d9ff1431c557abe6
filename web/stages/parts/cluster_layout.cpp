#include "web/stages/parts/cluster_layout.h"

#include <algorithm>
#include <cmath>

namespace web::stages::cluster_parts {

ui::Rect Grid::at(ImVec2 corner, size_t place) const {
  const size_t row = place / columns;
  const ImVec2 steps(static_cast<float>(place % columns), static_cast<float>(row));
  const ImVec2 from = ImFloor(corner + steps * (cell + ImVec2(gap, gap)));
  return {from, from + cell};
}

Grid squares(size_t count, ImVec2 room, float most) {
  constexpr float kGapShare = 0.125F;
  for (int side = std::max(static_cast<int>(most), 1);; --side) {
    const auto size = static_cast<float>(side);
    const float gap = side > 1 ? std::ceil(size * kGapShare) : 0;
    const auto fit = [&](float length) {
      return static_cast<size_t>(std::max(length + gap, 0.0F) / (size + gap));
    };
    if (side == 1 || fit(room.x) * fit(room.y) >= count) {
      return {std::max<size_t>(fit(room.x), 1), {size, size}, gap};
    }
  }
}

std::optional<Cards> cards_for(size_t count, ImVec2 room, float scale) {
  constexpr size_t kFew = 6;
  constexpr size_t kMost = 40;
  constexpr ImVec2 kUprightLeast(140, 128);
  constexpr ImVec2 kLyingLeast(290, 84);
  constexpr float kLyingMost = 132;
  if (count == 0 || count > kMost) return {};
  const auto in_rows = [&](size_t rows, bool has_words_beside) {
    const size_t columns = (count + rows - 1) / rows;
    const ImVec2 gap(kGap, kGap);
    const ImVec2 parts(static_cast<float>(columns), static_cast<float>(rows));
    return Cards{{columns, ImFloor((room + gap) / parts - gap), kGap}, has_words_beside};
  };
  const bool is_narrow = room.x < 3 * kUprightLeast.x && room.y > kLyingLeast.y * 2;
  for (size_t rows = is_narrow ? count : 1; rows <= count; ++rows) {
    const Cards cards = in_rows(rows, false);
    if (cards.cell.x >= kUprightLeast.x * scale && cards.cell.y >= kUprightLeast.y * scale)
      return cards;
  }
  if (count > kFew) return {};
  const auto columns = static_cast<size_t>(std::max(room.x / kLyingLeast.x, 1.0F));
  Cards cards = in_rows((count + columns - 1) / columns, true);
  cards.cell.y = std::clamp(cards.cell.y, kLyingLeast.y, kLyingMost);
  return cards;
}

void Seats::follow(const std::vector<const sim::k8s::view::PodView*>& pods, engine::Instant now,
                   double clock) {
  constexpr engine::Duration kLingers = engine::kSecond;
  // After a leap in time nothing arrives or lingers; going back, what is missing is yet to come.
  const bool goes_on = seen_at_ && now > *seen_at_ && now - *seen_at_ < kLingers;
  const bool stands = seen_at_ == now;
  seen_at_ = now;
  std::vector<const sim::k8s::view::PodView*> waiting = pods;
  for (Seat& seat : seats_) {
    const auto found = std::ranges::find(waiting, seat.pod.key, &sim::k8s::view::PodView::key);
    if (found != waiting.end()) {
      seat.pod = **found;
      seat.gone_at.reset();
      waiting.erase(found);
      continue;
    }
    if (goes_on && !seat.gone_at) seat.gone_at = now;
    if (!seat.gone_at || now < *seat.gone_at || now - *seat.gone_at > kLingers) seat = {};
  }
  const auto is_free = [](const Seat& seat) { return seat.pod.key.empty(); };
  for (const sim::k8s::view::PodView* pod : waiting) {
    const auto free = std::ranges::find_if(seats_, is_free);
    (free == seats_.end() ? seats_.emplace_back() : *free) = {
        *pod, {}, goes_on || stands ? clock : -1};
  }
  while (!seats_.empty() && is_free(seats_.back())) seats_.pop_back();
}

}  // namespace web::stages::cluster_parts
