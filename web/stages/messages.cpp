// web/stages/messages.cpp: machines side by side, time downwards, packets as slanted lines.
//
// What clients send is blue, what servers send green; orange is sent again, red is lost or tells of
// a failure. The sheet follows the present; the wheel or a drag leads into the past.

#include <algorithm>

#include "web/looks/menus.h"
#include "web/looks/packet_look.h"
#include "web/stages/parts/sheet.h"

namespace web::stages {
namespace messages_stage {
namespace {

/// A packet's line as far as it has come.
struct Stroke {
  const Sequence::Line* line;
  const CapturedPacket* entry;
  const Sheet::Column* sender;
  ImVec2 from;
  ImVec2 to;
  ImU32 color;
  bool flies;
  bool is_lost;
  bool is_selected;

  [[nodiscard]] float way() const { return to.x < from.x ? -1 : 1; }
};

ImU32 color_of(Cargo::Kind kind, Side side) {
  if (kind == Cargo::kFailure) return colors.failed;
  if (kind == Cargo::kAgain) return colors.waiting;
  return side == Side::kClient ? colors.ready : colors.good;
}

std::vector<Stroke> strokes_of(const Sheet& sheet) {
  constexpr float kJustLeft = 0.07F;
  const Session& session = sheet.scene.session;
  const Conversations& talks = session.conversations();
  std::vector<Stroke> strokes;
  for (const Sequence::Line& line : sheet.lines) {
    const CapturedPacket& entry = session.capture().packets()[line.place];
    const sim::net::PacketView& packet = *entry.packet;
    const Sheet::Column* const from = sheet.column(packet.from);
    const Sheet::Column* const to = sheet.column(packet.to);
    if (from == nullptr || (to == nullptr && packet.to != 0)) continue;
    if (sheet.y(line.ended) < sheet.body.Min.y) continue;
    // While time glides on to this step, what has just landed is still on its way.
    const bool glides = !packet.lost && static_cast<double>(packet.due.ns) > sheet.scene.shown_ns;
    const bool flies = entry.in_flight_at(sheet.position) || glides;
    const bool is_lost = !flies && entry.dropped_by(sheet.position);
    const float share = flies     ? static_cast<float>(share_of_way(packet, sheet.scene.shown_ns))
                        : is_lost ? share_when_dropped(entry.reason)
                                  : 1;
    const float goal = to != nullptr ? to->x : from->x + sheet.gap;
    const ImVec2 end(ImLerp(from->x, goal, std::max(share, kJustLeft)),
                     std::min(sheet.y(line.ended), sheet.now_y));
    const auto [flow, index] = talks.seat_of(line.place);
    const ImU32 color =
        is_lost ? colors.failed : color_of(line.kind, talks.flows()[flow].packets[index].side);
    strokes.push_back({&line,
                       &entry,
                       from,
                       {from->x, sheet.y(line.sent)},
                       end,
                       color,
                       flies,
                       is_lost,
                       sheet.scene.selection.packet == line.place});
  }
  return strokes;
}

/// Who has most to say is drawn last and gets room for words first.
constexpr int kRanks = 5;
int rank_of(const Stroke& stroke) {
  if (stroke.is_selected) return 4;
  if (stroke.line->has_row || stroke.line->kind >= Cargo::kAgain) return 3;
  if (stroke.is_lost || stroke.line->kind >= Cargo::kControl) return 2;
  return stroke.line->kind == Cargo::kAck ? 0 : 1;
}

void draw_stroke(const Stroke& stroke, float zoom) {
  const bool is_slight = rank_of(stroke) < 2;
  const bool is_empty = is_slight && stroke.entry->packet->payload_bytes == 0;
  const ImU32 color = ui::faded(stroke.color, is_empty ? 0.35F : is_slight ? 0.7F : 1);
  if (stroke.is_selected) canvas().AddLine(stroke.from, stroke.to, colors.accent, 6 * zoom);
  canvas().AddLine(stroke.from, stroke.to, color, (is_slight ? 1.2F : 2.4F) * zoom);
  if (stroke.is_lost) return draw_drop(stroke.to, 13 * zoom, 1);
  const float size = (is_slight ? 2.5F : 4.5F) * zoom;
  if (!stroke.flies) return canvas().AddCircleFilled(stroke.to, size, color);
  const ImVec2 across(0, (size + 2) * stroke.way());
  canvas().AddTriangleFilled(stroke.to - across, stroke.to + ImVec2(2 * across.y, 0),
                             stroke.to + across, stroke.color);
}

std::string cargo_words(const Session& session, const Stroke& stroke) {
  const auto [number, index] = session.conversations().seat_of(stroke.line->place);
  const Flow& flow = session.conversations().flows()[number];
  return tr_parts(cargo_of(flow, flow.packets[index], *stroke.entry).words);
}

void touch_packet(const Scene& scene, const Stroke& stroke, const std::string& id,
                  const ui::Rect& where) {
  const Session& session = scene.session;
  const sim::net::PacketView& packet = *stroke.entry->packet;
  const std::string words = machine_name(session.network(), packet.from) + kArrow +
                            machine_name(session.network(), packet.to) + ": " +
                            cargo_words(session, stroke) + kDot +
                            fate_words(*stroke.entry, session.position());
  const Touch touch = scene.touch(id + std::to_string(stroke.line->place), words, where);
  const Selection it{.flow = session.conversations().seat_of(stroke.line->place).flow,
                     .packet = stroke.line->place};
  if (touch.is_hovered) canvas().AddLine(stroke.from, stroke.to, colors.text, 2.5F);
  const bool ends_drag = ImGui::IsMouseReleased(0) && !ui::is_tapped();
  if (touch.is_clicked && !ends_drag) scene.select(it, "connections");
  if (!touch.wants_menu) return;
  Menu menu = packet.to == 0 ? Menu{words} : link_menu(session, packet.from, packet.to);
  menu.add("before", "Go back to before it was sent",
           [step = stroke.entry->sent_step - 1](App& app) { app.player.seek(step); });
  scene.app.desk.open_menu(std::move(menu), where);
}

void write_strokes(Sheet& sheet, const std::vector<Stroke>& strokes, int rank) {
  const Stroke* last = nullptr;
  for (const Stroke& stroke : strokes) {
    if (rank_of(stroke) != rank || stroke.from.y < sheet.body.Min.y) continue;
    // What says little is said now and then, and only where it covers no lines.
    if (rank < 2 && (sheet.body.GetWidth() < ui::kPhone ||
                     (last != nullptr && last->sender == stroke.sender &&
                      stroke.from.y - last->from.y < 1.6F * sheet.letters.size))) {
      continue;
    }
    const ImU32 color = stroke.is_selected                                     ? colors.accent
                        : stroke.is_lost || stroke.line->kind >= Cargo::kAgain ? stroke.color
                        : rank < 2                                             ? colors.muted
                                                                               : colors.text;
    const auto box = sheet.write(*stroke.sender, stroke.from.y, -stroke.way(),
                                 cargo_words(sheet.scene.session, stroke), color);
    if (!box) continue;
    touch_packet(sheet.scene, stroke, "packet.", *box);
    last = &stroke;
  }
}

void write_losses(Sheet& sheet, const std::vector<Stroke>& strokes) {
  for (const Stroke& stroke : strokes) {
    if (!stroke.is_lost) continue;
    const auto box = sheet.write(stroke.to + ImVec2(stroke.way() * 15 * sheet.zoom, 0),
                                 stroke.way(), ui::tr_report(drop_text(stroke.entry->reason)),
                                 colors.failed, sheet.gap * 0.6F);
    if (box) touch_packet(sheet.scene, stroke, "lost.", *box);
  }
}

/// Lines are no rectangles: the nearest one can be touched where the pointer is.
void touch_nearest(const Sheet& sheet, const std::vector<Stroke>& strokes) {
  constexpr float kReach = 9;
  const ImVec2 pointer = ImGui::GetIO().MousePos;
  if (!sheet.field.Contains(pointer)) return;
  const Stroke* nearest = nullptr;
  float least = kReach * kReach;
  for (const Stroke& stroke : strokes) {
    const float away = ImLengthSqr(ImLineClosestPoint(stroke.from, stroke.to, pointer) - pointer) -
                       static_cast<float>(rank_of(stroke));
    if (away >= least) continue;
    least = away;
    nearest = &stroke;
  }
  const ImVec2 reach(kReach, kReach);
  if (nearest != nullptr)
    touch_packet(sheet.scene, *nearest, "line.", {pointer - reach, pointer + reach});
}

class Messages final : public Stage {
 public:
  void draw(Scene& scene) override {
    const Session& session = scene.session;
    if (!session.has_network()) return scene.headline("One machine", "no packet leaves it");
    sequence_.catch_up(session.capture(), session.conversations(), session.position());
    count(session);
    if (std::exchange(position_, session.position()) != session.position()) back_ = 0;
    write_headline(scene);
    bring_into_sight(scene);
    Sheet sheet(scene, sequence_, back_);
    draw_heads(sheet);
    canvas().PushClipRect(sheet.body.Min, sheet.body.Max, true);
    draw_lifelines(sheet);
    draw_programs(sheet);
    const std::vector<Stroke> strokes = strokes_of(sheet);
    for (int rank = 0; rank < kRanks; ++rank) {
      for (const Stroke& stroke : strokes) {
        if (rank_of(stroke) == rank) draw_stroke(stroke, sheet.zoom);
      }
    }
    touch_nearest(sheet, strokes);
    write_incidents(sheet, false);
    for (int rank = kRanks - 1; rank >= 0; --rank) {
      if (rank == 2) write_losses(sheet, strokes);
      if (rank == 2) write_incidents(sheet, true);
      write_strokes(sheet, strokes, rank);
    }
    draw_gauge(sheet);
    canvas().PopClipRect();
    hidden_ = session.network().machines.size() - sheet.columns.size();
    scroll(sheet);
  }

  [[nodiscard]] std::vector<Mark> marks() const override { return marks_; }

 private:
  /// Losses and repetitions; the first few of each are marked.
  void count(const Session& session) {
    constexpr size_t kMarked = 12;
    const Capture& capture = session.capture();
    for (; counted_ < capture.changes().size(); ++counted_) {
      const Capture::Change& change = capture.changes()[counted_];
      const uint64_t step = capture.step_of(change);
      if (step > session.position()) return;
      const Sequence::Line* const line = sequence_.line_of(change.place);
      if (line == nullptr) continue;
      if (!change.is_end && line->kind == Cargo::kAgain) {
        repeated_.push_back(step);
        if (repeated_.size() <= kMarked) marks_.push_back({step, "sent again"});
      }
      if (capture.packets()[change.place].dropped_by(step)) {
        lost_.push_back(step);
        if (lost_.size() <= kMarked) marks_.push_back({step, "lost", true});
      }
    }
  }

  void write_headline(Scene& scene) const {
    const auto& lines = sequence_.lines();
    const auto sent =
        std::ranges::partition_point(
            lines, [&](const Sequence::Line& line) { return line.sent.step <= position_; }) -
        lines.begin();
    std::string aside;
    const auto tell = [&](const std::vector<uint64_t>& steps, const char* what) {
      const auto so_far = std::ranges::upper_bound(steps, position_) - steps.begin();
      if (so_far > 0) aside += grouped(static_cast<uint64_t>(so_far)) + what + kDot;
    };
    tell(lost_, " lost");
    tell(repeated_, " sent again");
    if (scene.session.capture().full()) aside += "later packets are not kept · ";
    if (hidden_ > 0) aside += grouped(hidden_) + " machines not shown · ";
    aside += sent == 0 ? "time goes down · each packet will be a line" : "time goes down";
    scene.headline(tr_parts(sent == 0 ? counted(scene.session.network().machines.size(), "machine")
                                      : counted(static_cast<uint64_t>(sent), "packet")),
                   tr_parts(aside));
  }

  /// A packet that was selected elsewhere.
  void bring_into_sight(const Scene& scene) {
    if (std::exchange(selected_, scene.selection.packet) == scene.selection.packet) return;
    const Sequence::Line* const line = sequence_.line_of(selected_);
    if (line == nullptr || line->sent.step > position_) return;
    const Sheet sheet(scene, sequence_, back_);
    if (sheet.y(line->ended) > sheet.body.Min.y && sheet.y(line->sent) < sheet.body.Max.y) return;
    back_ += (sheet.body.GetCenter().y - sheet.y(line->sent)) / sheet.zoom;
  }

  void scroll(const Sheet& sheet) {
    const ImGuiIO& io = ImGui::GetIO();
    const std::string prefix(sheet.scene.prefix);
    const double page = sheet.body.GetHeight() / sheet.zoom * 0.8F;
    if (sheet.top > 0 && ui::mirrored_button(prefix + "earlier", "Earlier packets")) back_ += page;
    if (back_ > 0) {
      constexpr float kButton = 150;
      ImGui::SetCursorScreenPos(
          {sheet.field.GetCenter().x - kButton / 2, sheet.body.Max.y - ui::kControlHeight - 4});
      if (ui::button(prefix + "present", {.label = "Down to the present", .width = kButton}))
        back_ = 0;
    }
    if (!ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem)) return;
    back_ += io.MouseWheel * 3 * Sequence::kRow;
    if (ImGui::IsMouseDragging(0) && sheet.body.Contains(io.MouseClickedPos[0])) {
      back_ += io.MouseDelta.y / sheet.zoom;
    }
  }

  Sequence sequence_;
  std::vector<Mark> marks_;
  std::vector<uint64_t> lost_;  // steps
  std::vector<uint64_t> repeated_;
  size_t counted_ = 0;  // changes of the capture
  size_t hidden_ = 0;   // machines
  uint64_t position_ = 0;
  size_t selected_ = SIZE_MAX;
  double back_ = 0;
};

}  // namespace
}  // namespace messages_stage

std::unique_ptr<Stage> messages() {
  return std::make_unique<messages_stage::Messages>();
}

}  // namespace web::stages
