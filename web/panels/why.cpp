// web/panels/why.cpp: why the selected object is as it is: causes from last to first, down to what
// somebody did. With nothing selected, the questions that are worth asking.
//
// A cause's time leads to that moment, its words to its object; what the visitor did can be undone.

#include <fmt/format.h>

#include <algorithm>

#include "web/panels/panels.h"
#include "web/run/causes.h"

namespace web::panels::why_panel {
namespace {

constexpr size_t kChangesMost = 30;
/// Of the whole cluster, while nothing is selected.
constexpr size_t kLatestMost = 12;
/// Of a long chain, until all of it is asked for.
constexpr size_t kFirstShown = 2;
constexpr size_t kLastShown = 2;
constexpr float kTimeWidth = 62;

/// What is shown; read anew when the world or the question is another one.
struct Reading {
  uint64_t hash = 0;
  Selection selection;
  bool is_unfolded = false;
  std::vector<Cause> causes = {};
  std::vector<Cause> changes = {};  // of the object; if there are no causes, of all
  std::vector<std::string> questions = {};
};

Reading& read(App& app) {
  static Reading reading;
  const Session& session = app.session();
  const bool is_same = reading.selection == app.selection;
  if (is_same && reading.hash == session.hash()) return reading;
  reading = {session.hash(), app.selection, is_same && reading.is_unfolded};
  const std::string& key = app.selection.object;
  if (!key.empty()) reading.causes = causes_of(session, key, app.selection.revision);
  const bool has_answer = !reading.causes.empty();
  if (!has_answer) reading.questions = worth_asking(session);
  for (const auto& change : has_answer
                                ? sim::k8s::view::changes_of(session.world(), key, kChangesMost)
                                : sim::k8s::view::latest_changes(session.world(), kLatestMost)) {
    reading.changes.push_back(cause_from(change));
  }
  return reading;
}

float width_left() {
  return ui::visible() ? ImGui::GetContentRegionAvail().x : 300;
}

/// "0:48.6"
std::string short_time(engine::Instant at) {
  const int64_t tenths = at.ns / (100 * engine::kMillisecond.ns);
  return fmt::format("{}:{:02}.{}", tenths / 600, tenths / 10 % 60, tenths % 10);
}

void change_choice(App& app, const Reading& reading) {
  std::vector<std::string> titles{"Ask about one of its changes"};
  size_t selected = 0;
  for (const Cause& change : reading.changes) {
    if (change.revision == app.selection.revision) selected = titles.size();
    // Two changes may read the same; the list tells its options apart by their words.
    titles.push_back(fmt::format("{}  {}  #{}", change.step == 0 ? "" : short_time(change.at),
                                 ui::tr_report(change.words), change.revision));
  }
  if (!ui::choice("why.change", "Changes of this object, the latest first", titles, selected,
                  width_left()))
    return;
  app.later([revision = selected == 0 ? 0 : reading.changes[selected - 1].revision](App& a) {
    a.selection.revision = revision;
  });
}

/// True if they were clicked.
bool draw_words(const std::string& id, const Cause& cause, const std::string& words, float width) {
  constexpr size_t kLinesMost = 4;
  struct Part {
    std::string words;
    ui::Style style;
    ImU32 color;
  };
  const Part parts[] = {{words,
                         {cause.input ? ui::Face::kStrong : ui::Face::kBody, 16},
                         cause.input ? colors.accent : colors.text},
                        {cause.quoted, {ui::Face::kMono, 14}, colors.ready},
                        {ui::tr_report(cause.detail), ui::kPlain, colors.muted}};
  const ImVec2 at = ImGui::GetCursorScreenPos();
  float height = 0;
  for (const Part& part : parts) {
    if (part.words.empty()) continue;
    const ui::Letters letters(part.style, part.color);
    height += ui::draw_paragraph(at + ImVec2(0, height), width,
                                 ui::fitted_lines(part.words, width, kLinesMost), part.color);
  }
  return ui::spot(id, {width, height}, {.hover = 0.3F, .enabled = !cause.key.empty()}).is_clicked;
}

void draw_cause(App& app, const Cause& cause, size_t place) {
  constexpr float kUndoWidth = 66;
  const std::string id = "why." + std::to_string(place);
  const std::string words = ui::tr_report((cause.explains_last ? "because " : "") + cause.words);
  const ui::Region region(id + ".item", "", ui::Role::kItem);
  if (cause.step != 0) {
    app.later_if(ui::button(id + ".go", {.label = short_time(cause.at),
                                         .tooltip = "Go to this moment: " + clock_text(cause.at) +
                                                    ", step " + grouped(cause.step),
                                         .width = kTimeWidth,
                                         .height = 22}),
                 [step = cause.step](App& a) { a.player.seek(step); });
  } else if (ui::visible()) {
    ImGui::Dummy({kTimeWidth, 1});
  }
  bool is_clicked = !cause.key.empty() && ui::mirrored_button(id, words);
  if (cause.key.empty()) ui::tell(id, words);
  ui::tell(id + ".who",
           cause.quoted + (cause.quoted.empty() ? "" : "\n") + ui::tr_report(cause.detail));
  if (ui::visible()) {
    ImGui::SameLine(0, 10);
    is_clicked = draw_words(id, cause, words,
                            std::max(width_left() - (cause.input ? kUndoWidth : 0), kTimeWidth)) ||
                 is_clicked;
    if (cause.input) ImGui::SameLine(0, 0);
  }
  app.later_if(is_clicked, [key = cause.key, revision = cause.revision](App& a) {
    a.select({.object = key, .revision = revision});
  });
  if (!cause.input ||
      !ui::button(id + ".undo", {.label = "Undo it", .width = kUndoWidth, .height = 26}))
    return;
  app.later([input = *cause.input](App& a) {
    std::vector<engine::Input> inputs = a.session().timeline().all_inputs();
    const std::string text = inputs[input].text;
    inputs.erase(inputs.begin() + static_cast<std::ptrdiff_t>(input));
    a.player.change_inputs(std::move(inputs), "Without: " + text.substr(0, text.find('\n')));
  });
}

void draw_questions(App& app, const Reading& reading) {
  if (!app.selection.object.empty())
    ui::note("why.unknown", "Nothing has changed this object lately.");
  ui::note("why.none", "Touch a pod, a node or a Service to ask what led to it.");
  for (size_t i = 0; i < reading.questions.size(); ++i) {
    const std::string& key = reading.questions[i];
    app.later_if(ui::button("why.ask." + std::to_string(i),
                            {.label = question_about(app.session(), key), .width = width_left()}),
                 [key](App& a) { a.select({.object = key}); });
  }
  if (reading.changes.empty()) return offer_running_cluster(app, "why.run");
  ui::title("why.latest.title", ui::tr("The latest changes"), 16);
  const ui::Region list("why.latest", "The latest changes", ui::Role::kList);
  for (size_t i = 0; i < reading.changes.size(); ++i) draw_cause(app, reading.changes[i], i);
}

void draw_causes(App& app, Reading& reading) {
  const ui::Region list("why.chain", "What led to it, the latest first", ui::Role::kList);
  const size_t count = reading.causes.size();
  const bool is_folded = !reading.is_unfolded && count > kFirstShown + kLastShown + 1;
  for (size_t i = 0; i < count; ++i) {
    if (!is_folded || i < kFirstShown || i + kLastShown >= count) {
      draw_cause(app, reading.causes[i], i);
    } else if (i == kFirstShown) {
      const ui::Region item("why.between.item", "", ui::Role::kItem);
      reading.is_unfolded = ui::button(
          "why.between",
          {.label = fmt::format("Show the {} causes between", count - kFirstShown - kLastShown),
           .width = width_left(),
           .height = 24});
    }
  }
}

}  // namespace
}  // namespace web::panels::why_panel

void web::panels::offer_running_cluster(App& app, const char* id) {
  app.later_if(ui::button(id, {.label = "Go to where the cluster runs", .primary = true}),
               [](App& a) { a.player.begin_again(); });
}

void web::panels::why(App& app) {
  using namespace why_panel;
  Reading& reading = read(app);
  if (reading.causes.empty()) return draw_questions(app, reading);
  const bool is_of_change =
      app.selection.revision != 0 && reading.causes.front().revision == app.selection.revision;
  const std::string question = is_of_change ? "What has led to this change?"
                                            : question_about(app.session(), app.selection.object);
  ui::tell("why.question", question, ui::Role::kHeading);
  ui::paragraph(ui::tr(question), {ui::Face::kStrong, 17}, colors.text);
  draw_causes(app, reading);
  if (reading.changes.size() > 1) change_choice(app, reading);
  app.later_if(ui::button("why.other",
                          {.label = "Ask something else", .quiet = true, .width = width_left()}),
               [](App& a) { a.select({}); });
}
