#include "web/stages/parts/channel_shelf.h"

#include <algorithm>

namespace web::stages::program {
namespace channel_shelf {
namespace {

constexpr size_t kSlotsMax = 6;
constexpr size_t kCardsMax = 24;

struct Card {
  uint32_t id = 0;
  std::string name;
  std::string state;
  const engine::ChanView* chan = nullptr;  // null: a wait group
};

std::string state_of(const engine::ChanView& chan) {
  if (chan.closed) return ui::tr("closed");
  if (chan.capacity == 0) return ui::tr("no buffer");
  if (chan.items.size() == chan.capacity) return ui::tr("full");
  return grouped(chan.items.size()) + "/" + grouped(chan.capacity);
}

/// The first of them; `count` says how many there are.
std::vector<Card> cards_of(const engine::WorldView& view, size_t& count) {
  std::vector<Card> cards;
  for (const bool is_buffered : {true, false}) {
    for (const engine::ChanView& chan : view.chans) {
      if (chan.is_timer || (chan.capacity > 0) != is_buffered || ++count > kCardsMax) continue;
      cards.push_back({chan.id, chan.name, state_of(chan), &chan});
    }
  }
  for (const engine::WaitGroupView& group : view.wait_groups) {
    if (++count > kCardsMax) continue;
    cards.push_back(
        {group.id, group.name, filled_in("{0} to go", {std::to_string(group.counter)})});
  }
  return cards;
}

/// Draws it at the left of `room`, if it fits. Returns its width; 0: it does not.
float draw_card(const Board& board, const Card& card, const ui::Rect& room) {
  const float gap = 8 * board.unit;
  const std::vector<std::string> none;
  const std::vector<std::string>& items = card.chan != nullptr ? card.chan->items : none;
  const size_t slots = card.chan != nullptr ? std::min<size_t>(card.chan->capacity, kSlotsMax) : 0;
  float slot = 28 * board.unit;
  for (size_t i = 0; i < std::min(slots, items.size()); ++i) {
    slot = ImClamp(board.chip_width(items[i]), slot, 64 * board.unit);
  }
  const float width = ui::text_size(card.name, board.strong).x +
                      ui::text_size(card.state, board.little).x +
                      (slot + gap / 2) * static_cast<float>(slots) + 3 * gap;
  if (width > room.GetWidth()) return 0;
  const ui::Rect box(room.Min, {room.Min.x + width, room.Max.y});
  canvas().AddRectFilled(box.Min, box.Max, colors.raised, gap);
  const bool is_meant = board.session.looks_at<sim::scenario::LookAtChannel>(card.name);
  ImVec2 at(box.Min.x + gap, box.GetCenter().y);
  at.x = gap +
         Board::write(at, card.name, board.strong, is_meant ? colors.accent : colors.text, width);
  std::string words = card.name + ": " + card.state;
  for (size_t i = 0; i < slots; ++i, at.x += slot + gap / 2) {
    const ui::Rect place = around(at + ImVec2(slot / 2, 0), {slot, box.GetHeight() - gap});
    if (i < items.size()) {
      board.chip(place, value_label(items[i]), colors.ready, true);
      words += " [" + items[i] + "]";
    } else {
      ui::draw_dashed(place, colors.done, 6, 1.2F);
    }
  }
  Board::write(at, card.state, board.little, colors.muted, width);
  board.touch_object(card.id, words, box, card.chan != nullptr ? "channels" : "locks");
  return width + gap;
}

}  // namespace
}  // namespace channel_shelf

void draw_channel_shelf(Board& board) {
  const float height = 32 * board.unit;
  const float for_rest = 44 * board.unit;
  size_t left = 0;
  const std::vector<channel_shelf::Card> cards = channel_shelf::cards_of(board.view, left);
  ui::Rect line(board.room.Min, {board.room.Max.x - for_rest, board.room.Min.y + height});
  if (cards.empty()) {
    Board::write({line.Min.x, line.GetCenter().y}, ui::tr("Goroutines, and what they pass on"),
                 board.large, colors.text, board.room.GetWidth());
  }
  bool may_wrap = board.room.GetHeight() > 380 * board.unit;
  for (const channel_shelf::Card& card : cards) {
    float width = channel_shelf::draw_card(board, card, line);
    if (width == 0 && std::exchange(may_wrap, false)) {
      line.TranslateY(height + 6);
      line.Min.x = board.room.Min.x;
      width = channel_shelf::draw_card(board, card, line);
    }
    if (width == 0) break;
    line.Min.x += width;
    --left;
  }
  if (left > 0) {
    const ui::Rect box(line.Min, line.Min + ImVec2(for_rest - 8, height));
    ui::draw_centered(box.GetCenter(), "+" + grouped(left), board.plain, colors.muted);
    const std::string words = filled_in("{0} more channels and wait groups", {grouped(left)});
    board.app.later_if(board.touch("objects", words, box, false, false).is_clicked,
                       [](App& a) { a.desk.show("channels"); });
  }
  board.room.Min.y = line.Max.y + 4;
}

}  // namespace web::stages::program
