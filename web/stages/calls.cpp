// web/stages/calls.cpp: one request with all that it caused, and a strip of all to pick it from.
//
// Blue is under way, green went well, orange failed or was cancelled, red met its deadline, violet
// is work that nobody waits for. While none is picked, it shows the recent request that most has
// happened to.

#include <algorithm>

#include "sim/text/ascii.h"
#include "web/looks/menus.h"
#include "web/looks/packet_look.h"
#include "web/stages/parts/call_chart.h"

namespace web::stages {
namespace calls_stage {
namespace {

/// A tree as it stands now.
struct Standing {
  const Call* root = nullptr;  // its latest attempt
  size_t calls = 0;
  size_t retries = 0;
  engine::Duration in_vain;  // the longest
  engine::Instant begun;
  engine::Instant last;  // when something was under way
  std::string status;
  ImU32 color = 0;
};

Standing standing_of(const Session& session, size_t tree) {
  const Calls& all = session.calls();
  const uint64_t position = session.position();
  Standing it;
  it.root = &all.calls()[all.trees()[tree].calls.front()];
  it.begun = it.root->begun.at;
  for (const size_t place : all.trees()[tree].calls) {
    const Call& call = all.calls()[place];
    if (!call.begun.by(position)) continue;
    ++it.calls;
    if (call.attempt > 1) ++it.retries;
    // Of hedged attempts the one that was answered counts.
    const bool has_won = it.root->ended.by(position) && it.root->outcome == Call::Outcome::kGood;
    if (call.level == 0 && !has_won) it.root = &call;
    const engine::Duration in_vain = call.in_vain(position, session.now());
    it.in_vain = std::max(it.in_vain, in_vain);
    it.last = std::max(it.last, call.ended.by(position) ? call.ended.at + in_vain : session.now());
  }
  const bool is_given_up = it.root->given_up.by(position);
  it.status = is_given_up                   ? it.root->last_status
              : it.root->ended.by(position) ? it.root->status
                                            : "under way";
  it.color = is_given_up ? colors.failed : call_color(*it.root, position);
  return it;
}

/// The tree of what is selected, `tree.6` or `call.31`; SIZE_MAX: none.
size_t picked_tree(const Scene& scene) {
  std::string_view rest = scene.selection.thing;
  const std::string_view kind = ui::cut_off(rest, '.');
  const auto place = static_cast<size_t>(sim::text::whole_number(rest).value_or(-1));
  const auto& all = scene.session.calls().calls();
  if (kind == "call" && place < all.size()) return all[place].tree;
  return kind == "tree" ? place : SIZE_MAX;
}

size_t most_telling(const Session& session, size_t begun) {
  constexpr size_t kLookedAt = 100;
  const Standing newest = standing_of(session, begun - 1);
  // One that begins in this instant would hide how the one before has ended.
  if (newest.root->is_context) return begun - (begun > 1 && newest.begun == session.now() ? 2 : 1);
  size_t best = begun - 1;
  size_t best_weight = 0;
  for (size_t tree = begun - std::min(begun, kLookedAt); tree < begun; ++tree) {
    const Standing it = standing_of(session, tree);
    const engine::Duration length = it.last - it.begun;
    if (it.last + length < newest.begun) continue;
    const size_t weight = it.calls * (it.in_vain * 20 > length ? 3 : 1);
    if (weight < best_weight) continue;
    best_weight = weight;
    best = tree;
  }
  return best;
}

/// As many as fit, around the one that is shown. Takes its height off the room.
void draw_strip(Scene& scene, size_t begun, size_t shown, bool is_picked) {
  const float zoom = ImClamp(scene.room.GetWidth() / 1230, 1.0F, 1.45F);
  const ImVec2 size = ImFloor(ImVec2(begun < 100 ? 26 : 38, 24) * zoom);
  const size_t count =
      std::min(begun, static_cast<size_t>(std::max(scene.room.GetWidth() / (size.x + 4), 1.0F)));
  const size_t first = std::min(shown - std::min(shown, count / 2), begun - count);
  ImVec2 at = scene.room.Min;
  for (size_t tree = first; tree < first + count; ++tree, at.x += size.x + 4) {
    const Standing it = standing_of(scene.session, tree);
    const std::string& name = scene.session.calls().trees()[tree].name;
    const std::string id = "tree." + std::to_string(tree);
    const bool is_held = is_picked && tree == shown;
    const Touch touch =
        scene.touch(id, tr_parts(name + kDot + it.status), {at, at + size}, is_held, false);
    const float opacity = tree == shown ? 1 : touch.is_hovered ? 0.45F : 0.28F;
    canvas().AddRectFilled(at, at + size, ui::faded(it.color, opacity), 7);
    ui::draw_centered(at + size / 2, name.substr(name.rfind(' ') + 1),
                      {ui::Face::kStrong, ImFloor(14 * zoom)},
                      tree == shown ? colors.panel : colors.text);
    if (touch.is_clicked) scene.select({.thing = is_held ? "" : id});
  }
  scene.room.Min.y += size.y + 10;
}

void draw_card(const ui::Rect& box, const std::string& name, const std::string& below,
               bool is_there) {
  if (is_there) {
    canvas().AddRectFilled(box.Min, box.Max, colors.raised, 12);
  } else {
    ui::draw_dashed(box, colors.muted, 12, 1.5F);
  }
  const float room = box.GetWidth() - 12;
  ui::draw_centered(box.GetCenter() - ImVec2(0, 11), name, kHeadline,
                    is_there ? colors.text : colors.muted, room);
  ui::draw_centered(box.GetCenter() + ImVec2(0, 13), below, kAside, colors.muted, room);
}

/// Before the first call: the machines that may call each other, or the root of all contexts.
void draw_cast(Scene& scene) {
  constexpr uint32_t kCardsMax = 6;
  const sim::net::NetView& view = scene.session.network();
  const bool has_machines = scene.session.has_network();
  scene.headline(has_machines ? "Who calls whom" : "A tree of contexts",
                 has_machines ? "each gRPC call will be a bar, below the one that it serves"
                              : "each context will be a bar, below the one it is derived from");
  std::vector<uint32_t> ids = view.row();
  const bool is_row = !ids.empty() || !has_machines;
  while (ids.size() < view.machines.size()) ids.push_back(view.machines[ids.size()].id);
  const size_t count = has_machines ? std::min<size_t>(ids.size(), kCardsMax) : 2;
  const ImVec2 way = scene.room.GetWidth() < ui::kPhone ? ImVec2(0, 1) : ImVec2(1, 0);
  const float pitch =
      std::min(ImDot(scene.room.GetSize(), way) / static_cast<float>(count), 380.0F);
  const ImVec2 half =
      way.x > 0 ? ImVec2(pitch * 0.36F, 52) : ImVec2(130, ImClamp(pitch * 0.36F, 24.0F, 44.0F));
  ImVec2 middle = scene.room.GetCenter() - way * (pitch * static_cast<float>(count - 1) / 2);
  for (size_t i = 0; i < count; ++i, middle += way * pitch) {
    const ui::Rect box(middle - half, middle + half);
    if (i > 0 && is_row)
      canvas().AddLine(middle - way * pitch + way * half, middle - way * half, colors.muted, 2);
    if (!has_machines) {
      const std::string name = i == 0 ? "context.Background()" : "WithTimeout, WithCancel";
      const std::string below =
          ui::tr(i == 0 ? "never ends" : "ends at the latest with its parent");
      draw_card(box, name, below, i == 0);
      scene.tell("cast." + std::to_string(i), name + kDot + below);
      continue;
    }
    const sim::net::MachineView& machine = *view.machine(ids[i]);
    const std::string below = machine.is_up ? joined(machine.processes) : ui::tr("no power");
    draw_card(box, machine.name, below, machine.is_up);
    const Touch touch = scene.touch("machine." + machine.name, machine.name + kDot + below, box);
    if (touch.is_clicked || touch.wants_menu)
      scene.app.desk.open_menu(machine_menu(scene.session, machine.id), box);
  }
}

class Requests final : public Stage {
 public:
  void draw(Scene& scene) override {
    const Session& session = scene.session;
    const Calls& all = session.calls();
    find_marks(all);
    const auto after = std::ranges::partition_point(all.trees(), [&](const CallTree& tree) {
      return all.calls()[tree.calls.front()].begun.by(session.position());
    });
    const auto begun = static_cast<size_t>(after - all.trees().begin());
    if (begun == 0) return draw_cast(scene);
    const size_t picked = picked_tree(scene);
    const size_t shown = picked < begun ? picked : most_telling(session, begun);
    const Standing it = standing_of(session, shown);
    std::string aside =
        it.status + kDot + counted(it.calls, it.root->is_context ? "context" : "call");
    if (it.retries > 0) aside += kDot + grouped(it.retries) + " of them tried again";
    if (it.in_vain.ns > 0) aside += kDot + rough_time(it.in_vain) + " of work in vain";
    scene.headline(tr_parts(all.trees()[shown].name), tr_parts(aside));
    draw_strip(scene, begun, shown, picked < begun);
    draw_call_chart(scene, all.trees()[shown]);
  }

  [[nodiscard]] std::vector<Mark> marks() const override { return marks_; }

 private:
  /// The first retry, and the first few ends that did not come down from above.
  void find_marks(const Calls& all) {
    constexpr size_t kMarksMax = 12;
    for (; read_ < all.news().size() && marks_.size() < kMarksMax; ++read_) {
      const Calls::News& news = all.news()[read_];
      const Call& call = all.calls()[news.call];
      if (news.kind == Calls::News::kBegun) {
        if (call.attempt > 1 && !std::exchange(has_retried_, true))
          marks_.push_back({news.step, "retry"});
        continue;
      }
      if (call.parent != Call::kNone && all.calls()[call.parent].ended.by(news.step)) continue;
      const bool is_given_up = news.kind == Calls::News::kGivenUp;
      if (is_given_up ? call.given_up.at >= call.deadline
                      : call.outcome == Call::Outcome::kTooLate) {
        marks_.push_back({news.step, "deadline", true});
      } else if (is_given_up || call.outcome == Call::Outcome::kCancelled) {
        marks_.push_back({news.step, "cancelled", true});
      }
    }
  }

  std::vector<Mark> marks_;
  size_t read_ = 0;
  bool has_retried_ = false;
};

}  // namespace
}  // namespace calls_stage

std::unique_ptr<Stage> calls() {
  return std::make_unique<calls_stage::Requests>();
}

}  // namespace web::stages
