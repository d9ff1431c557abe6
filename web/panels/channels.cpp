// web/panels/channels.cpp: each channel with what is in its buffer and who waits at either end.

#include <algorithm>

#include "web/looks/goroutine_look.h"
#include "web/panels/panels.h"

namespace web::panels {
namespace {

constexpr float kSlotHeight = 24.0F;
constexpr float kSlotMin = 30.0F;
constexpr size_t kSlotsShown = 16;

void waiters_line(const char* label, const std::vector<uint32_t>& tasks,
                  const engine::EventNames& names, ImU32 color) {
  if (tasks.empty() || !ui::visible()) return;
  constexpr size_t kShown = 8;
  ImGui::SetCursorPosY(ImGui::GetCursorPosY() + 3);
  ui::write(ui::tr_report(label), ui::kSmall, colors.muted);
  bool beside_label = true;
  for (size_t i = 0; i < std::min(tasks.size(), kShown + 1); ++i) {
    ImGui::SameLine(0, 6);
    const std::string name =
        i < kShown ? names.task(tasks[i]) : "+" + grouped(tasks.size() - kShown);
    if (ui::text_size(name).x + 20 > ImGui::GetContentRegionAvail().x) {
      ImGui::NewLine();
      beside_label = false;
    }
    if (beside_label) ImGui::SetCursorPosY(ImGui::GetCursorPosY() - 3);
    ui::badge(name, color);
  }
}

/// The buffer as a row of slots, the oldest value first.
void buffer(const engine::ChanView& chan) {
  if (!ui::visible()) return;
  const ImVec2 at = ImGui::GetCursorScreenPos();
  const size_t slots =
      std::min<size_t>(std::max<size_t>(chan.capacity, chan.items.size()), kSlotsShown);
  const float room = ImGui::GetContentRegionAvail().x;
  const float width =
      ImClamp((room - 8) / static_cast<float>(std::max<size_t>(slots, 1)), kSlotMin, 64.0F);
  const ui::Letters letters({ui::Face::kMono, 12}, colors.text);
  for (size_t i = 0; i < slots; ++i) {
    const float x = at.x + static_cast<float>(i) * width;
    const ui::Rect slot({x + 1, at.y}, {x + width - 2, at.y + kSlotHeight});
    if (i >= chan.items.size()) {
      canvas().AddRect(slot.Min, slot.Max, colors.line, 5, 1.2F);
      continue;
    }
    canvas().AddRectFilled(slot.Min, slot.Max, ui::faded(colors.ready, 0.2F), 5);
    const std::string words = ui::fitted(chan.items[i], width - 8);
    canvas().AddText(slot.GetCenter() - ui::text_size(words) * 0.5F, colors.text, words.c_str());
  }
  ImGui::Dummy({static_cast<float>(slots) * width, kSlotHeight});
}

void channel(const Session& session, const engine::ChanView& chan, bool is_selected) {
  const std::string id = "chan." + std::to_string(chan.id);
  const std::string fill = chan.capacity == 0 ? std::string("unbuffered")
                                              : std::to_string(chan.items.size()) +
                                                    ui::tr(" of " + std::to_string(chan.capacity));
  const std::string items = joined(chan.items);
  ui::tell(
      id,
      ui::tr_report(chan.name + ": " + (chan.closed ? "closed, " : "") + fill +
                    (items.empty() ? "" : ", holds " + items) +
                    "; waiting to send: " + names_of(chan.senders, session.names(), "nobody") +
                    "; waiting to receive: " + names_of(chan.receivers, session.names(), "nobody")),
      ui::Role::kItem);
  if (!ui::visible()) return;
  const bool looked_at = is_selected || session.looks_at<sim::scenario::LookAtChannel>(chan.name);
  ui::write(chan.name, ui::kStrong, looked_at ? colors.accent : colors.text);
  ImGui::SameLine(0, 8);
  ImGui::SetCursorPosY(ImGui::GetCursorPosY() + 2);
  ui::write(ui::tr_report(fill), ui::kSmall, colors.muted);
  if (chan.closed) {
    ImGui::SameLine(0, 8);
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() - 2);
    ui::badge("closed", colors.muted);
  }
  if (chan.capacity > 0) buffer(chan);
  waiters_line("send", chan.senders, session.names(), colors.waiting);
  waiters_line("receive", chan.receivers, session.names(), colors.waiting);
  ImGui::Dummy({0, 4});
}

}  // namespace

void channels(App& app) {
  const Session& session = app.session();
  if (session.living_view().chans.empty()) {
    return ui::empty_panel("channels.none", "No channel exists at this step.");
  }
  note_last_life(session, "channels.last");
  const ui::Region list("channels.list", "Channels", ui::Role::kList);
  for (const engine::ChanView& chan : session.living_view().chans) {
    channel(session, chan, app.selection.thing == object_thing(chan.id));
  }
}

}  // namespace web::panels
