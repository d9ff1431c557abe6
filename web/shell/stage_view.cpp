#include "web/shell/stage_view.h"

namespace web::shell {

bool StageView::is_of(const Session& session) const {
  return stage_ != nullptr && serial_ == session.serial() &&
         branch_ == session.timeline().active_branch();
}

void StageView::draw(stages::Scene scene) {
  const std::string_view name = stages::name_for(scene.session);
  if (!is_of(scene.session)) {
    if (serial_ != scene.session.serial()) ImGui::SetScrollY(0);
    serial_ = scene.session.serial();
    branch_ = scene.session.timeline().active_branch();
    stage_.reset();
    for (const stages::Entry& entry : stages::all()) {
      if (entry.name == name) stage_ = entry.make();
    }
  }
  if (stage_ == nullptr) {
    return ui::empty_panel(std::string(scene.prefix) + "none",
                           "There is no stage \"" + std::string(name) + "\".");
  }
  stage_->draw(scene);
}

std::vector<stages::Mark> StageView::marks(const Session& session) const {
  return is_of(session) ? stage_->marks() : std::vector<stages::Mark>();
}

ui::Rect rest_of_window() {
  const ImVec2 at = ImGui::GetCursorScreenPos();
  return {at, at + ImMax(ImGui::GetContentRegionAvail(), ImVec2(1, 1))};
}

}  // namespace web::shell
