// web/panels/output.cpp: what the programs have printed up to this step, as a terminal would show
// it.

#include <algorithm>

#include "sim/scenario/outcome.h"
#include "web/panels/panels.h"

namespace web::panels {
namespace {

/// What is drawn at most; the newest part is kept.
constexpr size_t kBytesShown = 64 * 1024;

struct Piece {
  std::string text;
  engine::Stream stream = engine::Stream::kStdout;
};

std::vector<Piece> pieces_of(const Session& session, size_t& cut) {
  std::vector<Piece> pieces;
  size_t bytes = 0;
  session.world().output().for_each_until(
      session.position(), [&](const engine::OutputLog::Chunk& chunk, std::string_view text) {
        if (!engine::is_terminal(chunk.stream)) return;
        if (pieces.empty() || pieces.back().stream != chunk.stream)
          pieces.push_back({{}, chunk.stream});
        pieces.back().text += text;
        bytes += text.size();
      });
  cut = 0;
  while (bytes - cut > kBytesShown) {
    Piece& oldest = pieces.front();
    const size_t drop = std::min(oldest.text.size(), bytes - cut - kBytesShown);
    oldest.text.erase(0, drop);
    cut += drop;
    if (oldest.text.empty()) pieces.erase(pieces.begin());
  }
  return pieces;
}

void draw_verdict(const Session& session) {
  if (!session.at_end() || session.verdict().reason.empty()) return;
  std::string words = session.verdict().reason;
  if (session.verdict().kind == sim::scenario::VerdictKind::kInvariantFailed) {
    words = ui::tr(outcome_of(session.scenario(), session.timeline().run(), ui::language()).words);
  }
  ui::tell("verdict", words);
  if (!ui::visible()) return;
  ImGui::Dummy({0, 2});
  ui::paragraph(words, ui::kPlain, colors.failed);
}

}  // namespace

void output(App& app) {
  const Session& session = app.session();
  size_t cut = 0;
  const std::vector<Piece> pieces = pieces_of(session, cut);
  std::string whole;
  for (const Piece& piece : pieces) whole += piece.text;
  ui::mirror().add(
      {.id = "output.text", .role = ui::Role::kLog, .label = "Program output", .value = whole});
  if (pieces.empty()) {
    const bool has_verdict = session.at_end() && !session.verdict().reason.empty();
    if (has_verdict) return draw_verdict(session);
    return ui::empty_panel("output.none", "Nothing has been printed yet.");
  }
  // Once: the part that scrolls may be too small to be seen where the panel is not.
  const bool is_visible = ui::visible();
  if (is_visible) {
    ImGui::BeginChild("output.lines", {0, 0}, ImGuiChildFlags_None,
                      ImGuiWindowFlags_HorizontalScrollbar);
    if (cut > 0) ui::note("output.cut", "Earlier output is not shown.");
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, ImVec2(0, 0));
    for (const Piece& piece : pieces) {
      const ui::Letters letters({ui::Face::kMono, 13}, piece.stream == engine::Stream::kStderr
                                                           ? colors.failed
                                                           : colors.text);
      ui::printed(piece.text);
    }
    ImGui::PopStyleVar();
  }
  draw_verdict(session);
  if (is_visible) {
    static uint64_t seen = 0;
    if (seen != session.moves()) ImGui::SetScrollHereY(1.0F);
    seen = session.moves();
    ImGui::EndChild();
  }
}

}  // namespace web::panels
