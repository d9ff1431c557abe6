#include "tests/web/headless.h"

#include <catch_amalgamated.hpp>
#include <set>

#include "web/shell/shell.h"

namespace web {

Headless::Headless(std::string_view link, ImVec2 size, const char* language) {
  // A constructor that failed has left its own.
  if (ImGui::GetCurrentContext() != nullptr) ImGui::DestroyContext();
  ImGui::CreateContext();
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.ConfigFlags |= ImGuiConfigFlags_DockingEnable;
  io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures | ImGuiBackendFlags_RendererHasVtxOffset;
  ui::load_fonts();
  shell_ = std::make_unique<shell::Shell>(
      shell::Shell::Start{.reduces_motion = true, .system_language = language});
  if (!link.empty() && !app().open(link)) FAIL(app().notices.all().back().text);
  resize(size);
}

Headless::~Headless() {
  shell_.reset();
  ImGui::DestroyContext();
  ui::set_language("en");
}

App& Headless::app() {
  return shell_->app();
}

const ui::Node* Headless::find(std::string_view id) const {
  for (const ui::Node& node : nodes()) {
    if (node.id == id) return &node;
  }
  return nullptr;
}

std::string Headless::words(std::string_view prefix) const {
  std::string out;
  for (const ui::Node& node : nodes()) {
    if (node.id.starts_with(prefix))
      out += node.label + (node.value.empty() ? "" : " ") + node.value + "\n";
  }
  return out;
}

void Headless::post(std::string_view id, std::string_view kind, std::string_view value) {
  if (find(id) == nullptr) FAIL("there is no " << id);
  mirror_.post({std::string(id), std::string(kind), std::string(value)});
  settle();
}

void Headless::press(std::string_view id, ImGuiMouseButton button) {
  const ui::Node* const node = find(id);
  if (node == nullptr || node->x < 0) FAIL(id << " is not in sight");
  ImGui::GetIO().AddMousePosEvent(node->x, node->y);
  frame();
  ImGui::GetIO().AddMouseButtonEvent(button, true);
  frame();
  ImGui::GetIO().AddMouseButtonEvent(button, false);
  settle();
}

void Headless::key(ImGuiKey key) {
  ImGui::GetIO().AddKeyEvent(key, true);
  ImGui::GetIO().AddKeyEvent(key, false);
  settle();
}

void Headless::resize(ImVec2 size) {
  ImGui::GetIO().DisplaySize = size;
  settle();
}

void Headless::frame() {
  while (shell_->is_busy()) shell_->tick(0.01);
  shell_->tick(0);
  ImGui::NewFrame();
  ui::TextHost host;
  host.edit = [](auto...) {};  // as in a browser, texts come by post()
  shell_->draw(mirror_, host);
  ImGui::EndFrame();
}

void Headless::settle() {
  for (int i = 0; i < 4; ++i) frame();
  std::set<std::string_view> ids;
  for (const ui::Node& node : nodes()) {
    if (!ids.insert(node.id).second) FAIL("two nodes are called " << node.id);
  }
}

}  // namespace web
