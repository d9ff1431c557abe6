#include "web/shell/layout.h"

#include <cfloat>
#include <cstdlib>
#include <string>
#include <utility>

#include "web/shell/frame.h"

namespace web::shell {
namespace {

/// Where the panels are, for windows narrower than `below`. A name is raised when its plan changes,
/// so that old settings do not keep the old one.
///
/// A plan is a space's regions, by their letters, whose panels share a tab bar, or how it is cut:
/// "<280 A B" has A on the left, 280 wide, and B in the rest; ">" has it on the right, and "^"
/// above. A part below 1 is a share of the space.
struct Plan {
  const char* name;
  bool has_cluster;
  float below;
  const char* words;
};
constexpr float kAnyWidth = FLT_MAX;
constexpr const char* kPhonePlan = "^0.46 p srwdbclte";
constexpr Plan kPlans[] = {
    {"phone-1", false, ui::kPhone, kPhonePlan},
    {"phone-1", true, ui::kPhone, kPhonePlan},
    {"narrow-4", false, 1000, "^0.5 <0.4 sr p <0.56 dcl te"},
    {"cluster-narrow-4", true, 1000, "^0.5 <0.32 sr p <0.5 wd bclte"},
    {"wide-5", false, 1500, "<280 ^0.6 s r >340 ^0.3 cl ^0.46 t e ^0.46 p d"},
    // The cluster is in the middle, why things are as they are below it, its objects on the right.
    {"cluster-wide-4", true, 1500, "<250 ^0.62 s r >380 ^0.7 bcl te ^0.54 p wd"},
    {"very-wide-4", false, kAnyWidth, "<340 ^0.6 s r >430 ^0.36 t e ^0.46 p <0.56 d ^0.42 c l"},
    {"cluster-very-wide-4", true, kAnyWidth, "<300 ^0.62 s r >500 ^0.7 bcl te ^0.54 p <0.5 w d"},
};

/// Stored layouts know the space by this window and this name in it.
constexpr const char* kSpaceWindow = "##dock";
ImGuiID space_id() {
  return ImHashStr("panels", 0, ImHashStr(kSpaceWindow));
}

std::string window_name(const panels::Panel& panel) {
  return ui::tr(panel.title) + "###" + panel.id;
}

/// Takes what `plan` says of `node`, which is `width` wide, off its words.
void arrange(ImGuiID node, float width, std::string_view& plan) {
  const std::string words(ui::cut_off(plan, ' '));
  const size_t side = std::string_view("<>^").find(words.front());
  if (side == std::string_view::npos) {
    for (const panels::Panel& panel : panels::all()) {
      if (words.find(static_cast<char>(panel.region)) == std::string::npos) continue;
      ImGui::DockBuilderDockWindow(window_name(panel).c_str(), node);
    }
    return;
  }
  constexpr ImGuiDir kSides[] = {ImGuiDir_Left, ImGuiDir_Right, ImGuiDir_Up};
  const float size = std::strtof(words.c_str() + 1, nullptr);
  const float part = size < 1 ? size : size / width;
  const float left = kSides[side] == ImGuiDir_Up ? width : width * (1 - part);
  ImGuiID first = 0;
  ImGuiID rest = 0;
  ImGui::DockBuilderSplitNode(node, kSides[side], part, &first, &rest);
  arrange(first, kSides[side] == ImGuiDir_Up ? width : width * part, plan);
  arrange(rest, left, plan);
}

/// Brings a panel before those that share its tab bar. Setting the focus would do it too, but would
/// end a drag along the scrubber.
void show_tab(const char* name) {
  const ImGuiWindow* const window = ImGui::FindWindowByName(name);
  if (window == nullptr || window->DockNode == nullptr || window->DockNode->TabBar == nullptr)
    return;
  window->DockNode->TabBar->NextSelectedTabId = window->TabId;
}

enum class Standing : uint8_t { kAlone, kInFront, kHidden };

Standing standing_of(const std::string& name) {
  const ImGuiWindow* const window = ImGui::FindWindowByName(name.c_str());
  if (window == nullptr || window->DockNode == nullptr) return Standing::kAlone;
  const ImGuiTabBar* const tabs = window->DockNode->TabBar;
  if (tabs == nullptr || tabs->Tabs.Size <= 1) return Standing::kAlone;
  return tabs->SelectedTabId == window->TabId ? Standing::kInFront : Standing::kHidden;
}

/// ImGui brings the tab of a panel that appears to the front; what was chosen comes back.
class Tabs {
 public:
  void choose(App& app, bool is_arranged) {
    constexpr int kFramesToSettle = 3;  // tab bars come a frame after their windows
    const Session& session = app.session();
    const bool is_other =
        std::exchange(scenario_, session.origin().scenario) != session.origin().scenario;
    if (is_other || is_arranged) {
      want(session.uses_channels() ? "channels" : "locks");
      want(session.has_network() ? "topology,connections" : "lanes,goroutines");
      want(session.has_cluster() ? "output,cluster,why,objects,setup,story" : "output,setup,story");
    } else if (frames_ == 0 &&
               std::any_of(panels::all().begin(), panels::all().end(),
                           [&](const auto& panel) { return appears(panel, session); })) {
      want(app.desk.in_front);
    }
    for (const std::string& panel : std::exchange(app.desk.to_front, {})) want(panel);
    if (wanted_.empty()) return;
    for (std::string_view rest = wanted_; !rest.empty();)
      show_tab(("###" + std::string(ui::cut_off(rest, ','))).c_str());
    if (++frames_ <= kFramesToSettle) return app.later([](App&) {});  // asks for another frame
    wanted_.clear();
    frames_ = 0;
  }

 private:
  static bool appears(const panels::Panel& panel, const Session& session) {
    const ImGuiWindow* const window = ImGui::FindWindowByName(window_name(panel).c_str());
    return panels::is_shown(panel, session) && (window == nullptr || !window->WasActive);
  }
  void want(std::string_view panels) {
    wanted_.append(panels) += ',';
    frames_ = 0;
  }

  std::string scenario_;
  std::string wanted_;  // the later ones count
  int frames_ = 0;
};

void draw_space(App& app, const ui::Rect& room) {
  static Tabs tabs;
  const auto window = part_window(kSpaceWindow, room, {.ground = colors.ground});
  const ImGuiID root = space_id();
  const Plan* plan = kPlans;
  const float width = ImGui::GetMainViewport()->Size.x;
  while (plan->has_cluster != app.session().has_cluster() || width >= plan->below) ++plan;
  const bool is_new =
      app.settings.layout != plan->name || ImGui::DockBuilderGetNode(root) == nullptr;
  if (is_new) {
    app.settings.layout = plan->name;
    ImGui::DockBuilderRemoveNode(root);
    ImGui::DockBuilderAddNode(root, ImGuiDockNodeFlags_DockSpace);
    ImGui::DockBuilderSetNodeSize(root, room.GetSize());
    std::string_view words = plan->words;
    arrange(root, room.GetWidth(), words);
    ImGui::DockBuilderFinish(root);
  }
  tabs.choose(app, is_new);
  ImGui::PushFont(ui::font(ui::Face::kStrong), ui::kSmallSize + 0.5F);
  ImGui::PushStyleColor(ImGuiCol_Border, ui::colors.ground);
  ImGui::DockSpace(root, {0, 0},
                   ImGuiDockNodeFlags_NoWindowMenuButton | ImGuiDockNodeFlags_NoCloseButton |
                       ImGuiDockNodeFlags_NoUndocking);
  ImGui::PopStyleColor();
  ImGui::PopFont();
}

}  // namespace

void keep_panels() {
  if (ImGuiDockNode* const root = ImGui::DockBuilderGetNode(space_id()))
    root->LastFrameAlive = ImGui::GetFrameCount();
}

void draw_all_panels(App& app, const ui::Rect& room,
                     const std::function<void(const panels::Panel&)>& draw_own) {
  // Of more machines, the mirror holds only what can be seen.
  constexpr size_t kAllMirroredUpTo = 50;
  const bool is_big = app.session().scenario().topology.nodes.size() > kAllMirroredUpTo;
  draw_space(app, room);
  std::vector<std::string> in_front;
  ImGuiID last_place = 0;
  for (const panels::Panel& panel : panels::all()) {
    if (!panels::is_shown(panel, app.session())) continue;
    const std::string name = window_name(panel);
    const Standing standing = standing_of(name);
    if (standing == Standing::kInFront) in_front.emplace_back(panel.id);
    // One that a stored layout does not know joins the one before it.
    if (last_place != 0) ImGui::SetNextWindowDockID(last_place, ImGuiCond_FirstUseEver);
    // The window hands its colour of text to its tab.
    ImGui::PushStyleColor(ImGuiCol_Text,
                          standing == Standing::kHidden ? colors.faint : colors.text);
    ImGui::Begin(name.c_str(), nullptr,
                 ImGuiWindowFlags_NoCollapse | ImGuiWindowFlags_NoFocusOnAppearing);
    ImGui::PopStyleColor();
    last_place = ImGui::GetWindowDockID();
    if (standing != Standing::kAlone &&
        ui::mirrored_button(std::string("tab.") + panel.id, std::string("Show: ") + panel.title,
                            standing == Standing::kInFront)) {
      app.desk.show(panel.id);
    }
    const ui::Region region(panel.id, panel.title);
    ui::mirror().hide(!ui::visible() || app.desk.palette_open);
    if (panel.draw == nullptr) {
      draw_own(panel);
    } else if (!is_big || !panel.tells_all || ui::visible()) {
      panel.draw(app);
    }
    ui::mirror().hide(app.desk.palette_open);
    ImGui::End();
  }
  app.desk.in_front = joined(in_front, ",");
}

}  // namespace web::shell
