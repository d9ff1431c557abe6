#include "web/shell/poster.h"

namespace web::shell {

Poster::Poster(std::string_view link_words) {
  std::string problem;
  link_ = read_link(link_words, problem).value_or(Link());
}

void Poster::prepare() {
  constexpr double kSliceMs = 40;
  constexpr size_t kArenaBytes = size_t{32} << 20;
  if (session_ != nullptr) {
    is_ready_ = !session_->forward(UINT64_MAX, kSliceMs);
    return;
  }
  std::string problem;
  session_ = Session::open(link_, problem, kArenaBytes);
  is_ready_ = session_ == nullptr || (link_.has_step && session_->position() == link_.step);
}

void Poster::draw(App& app, const ui::Rect& room) {
  constexpr float kDrawnWidth = 720;
  if (!is_ready_ || session_ == nullptr) return;
  ImGui::SetCursorScreenPos(room.Min);
  if (ImGui::BeginChild(link_.scenario.c_str(), room.GetSize(), 0,
                        ImGuiWindowFlags_NoInputs | ImGuiWindowFlags_NoScrollbar)) {
    // It is drawn large, then its triangles shrink.
    const float scale = room.GetWidth() / kDrawnWidth;
    const ui::Rect large(room.Min, room.Min + room.GetSize() / scale);
    const ui::Rect seen = ImGui::GetCurrentWindow()->ClipRect;
    ImDrawList& list = canvas();
    const size_t told = ui::mirror().nodes().size();
    ImGui::PushClipRect(large.Min, large.Max, false);
    view_.draw({.app = app,
                .session = *session_,
                .selection = link_.selection,
                .room = large,
                .shown_ns = static_cast<double>(session_->now().ns),
                .prefix = "poster.",
                .is_live = false});
    ImGui::PopClipRect();
    ui::mirror().forget_from(told);
    const auto shrunk = [&](ImVec2 at) { return room.Min + (at - room.Min) * scale; };
    for (ImDrawVert& corner : list.VtxBuffer) corner.pos = shrunk(corner.pos);
    for (ImDrawCmd& piece : list.CmdBuffer) {
      ui::Rect clip(piece.ClipRect);
      clip = {shrunk(clip.Min), shrunk(clip.Max)};
      clip.ClipWithFull(seen);
      piece.ClipRect = clip.ToVec4();
    }
  }
  ImGui::EndChild();
}

}  // namespace web::shell
