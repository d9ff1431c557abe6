// tests/web/app_parts_test.cpp: what the page knows without a screen: queries, drafts, previews.

#include <catch_amalgamated.hpp>
#include <set>

#include "generated/texts.h"
#include "sim/scenario/gallery.h"
#include "web/run/draft.h"
#include "web/run/query.h"
#include "web/ui/ui.h"

using namespace web;

TEST_CASE("A query means events by the words of their sentences") {
  const Query query("Takes -adder \"the lock\"");
  CHECK(query.matches("main takes the lock"));
  CHECK_FALSE(query.matches("main takes a lock"));
  CHECK_FALSE(query.matches("adder-1 takes the lock"));
  CHECK(Query("  ").empty());
  CHECK(Query("-").matches("a - b"));
}

TEST_CASE("A draft says what keeps it from running") {
  Link link;
  link.scenario = "go/mutex";
  Draft draft;
  draft.begin(link);
  CHECK_FALSE(draft.has_changed());
  draft.write("title: x\nworkloads: [{image: \"orrery/go-mutx:1\"}]\n");
  CHECK(draft.has_changed());
  CHECK(draft.is_own());
  REQUIRE(draft.problems().size() == 1);
  CHECK(draft.problems()[0].line == 2);
  draft.write("title: [");
  CHECK(draft.problems().size() == 1);
  draft.write(draft.running());
  CHECK(draft.problems().empty());
  CHECK_FALSE(draft.has_changed());
}

namespace {

size_t holes(std::string_view line) {
  size_t count = 0;
  for (size_t at = 0; (at = line.find("{}", at)) != std::string_view::npos; at += 2) ++count;
  return count;
}

}  // namespace

TEST_CASE("A catalogue has each line once, and as many holes in its translation") {
  for (const generated::EmbeddedFile& file : generated::texts()) {
    std::set<std::string_view> known;
    std::string_view english;
    std::string_view rest = file.bytes;
    while (!rest.empty()) {
      const size_t end = std::min(rest.find('\n'), rest.size() - 1);
      const std::string_view line = rest.substr(0, end);
      rest.remove_prefix(end + 1);
      if (line.empty() || line[0] == '#') continue;
      INFO(file.path << ": " << line);
      if (line.starts_with("  ")) {
        CHECK(holes(line) == holes(english));
      } else {
        CHECK(known.insert(line).second);
        english = line;
      }
    }
    CHECK_FALSE(known.empty());
  }
}

TEST_CASE("What a run reports is translated part by part, but never what a user wrote") {
  ui::set_language("zh-CN");
  CHECK(ui::tr_report("main of shop parks: chan receive on jobs") ==
        "main\xEF\xBC\x88shop\xEF\xBC\x89 \xE5\x81\x9C\xE4\xB8\x8B\xEF\xBC\x9A"
        "\xE7\xAD\x89\xE5\xBE\x85\xE4\xBB\x8E jobs \xE6\x8E\xA5\xE6\x94\xB6");
  CHECK(ui::tr("What a server runs") == "What a server runs");
  CHECK(ui::tr("Step 7\nnothing else") == "\xE7\xAC\xAC 7 \xE6\xAD\xA5\nnothing else");
  ui::set_language("en");
  CHECK(ui::tr_report("main runs") == "main runs");
}

TEST_CASE("What a page's own editor writes arrives in the field under it") {
  ImGui::CreateContext();
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.DisplaySize = {800, 600};
  io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures;
  ui::load_fonts();
  ui::Mirror mirror;
  std::string edited;
  ui::TextHost host;
  host.edit = [&](std::string_view id, std::string_view label, const ui::Rect& rect,
                  std::string_view value, ui::Editor editor) {
    CHECK(rect.GetWidth() == 200);
    CHECK(editor == ui::Editor::kLine);
    edited = std::string(id) + ": " + std::string(label) + ": " + std::string(value);
  };
  std::string words = "lock";
  std::string seed = "7";
  bool is_entered = false;
  const auto frame = [&](bool opening) {
    ImGui::NewFrame();
    ui::begin_frame(mirror, host);
    ImGui::Begin("panel");
    bool changed = ui::search_field("search", "Find", words, 200, opening);
    is_entered = ui::is_entered("search");
    changed = ui::text_field("seed", "Seed", seed, 200) || changed;
    ImGui::End();
    ui::end_frame();
    ImGui::EndFrame();
    return changed;
  };
  CHECK_FALSE(frame(true));
  CHECK(edited == "search: Find: lock");
  mirror.post({"search", "input", "lock main"});
  mirror.post({"search", "key", "Enter"});
  CHECK(frame(false));
  CHECK(words == "lock main");
  CHECK(is_entered);
  mirror.post({"seed", "set", "8"});
  CHECK(frame(false));
  CHECK(seed == "8");
  CHECK_FALSE(frame(false));
  ImGui::DestroyContext();
}
