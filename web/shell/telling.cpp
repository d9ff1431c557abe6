#include "web/shell/telling.h"

#include <algorithm>

#include "sim/scenario/outcome.h"
#include "web/run/happenings.h"
#include "web/run/words.h"
#include "web/shell/catalogue.h"

namespace web::shell::telling {
namespace {

using sim::scenario::Experiment;
using sim::scenario::StoryPlace;
using Tone = Telling::Tone;

std::string said(const std::vector<sim::scenario::Saying>& text) {
  return std::string(sim::scenario::in_language(text, ui::language()));
}

void offer(Telling& out, std::string id, std::string_view label, Change change) {
  out.actions.push_back({std::move(id), ui::tr(label), std::move(change)});
}

void carry_out(App& app, const Experiment& experiment) {
  if (experiment.seeds > 0) {
    app.experiments.sweep.include(app.session(), experiment);
    app.experiments.sweep_is_stopped = false;
    return app.desk.show("seeds");
  }
  const Link before = app.session().link();
  app.rerun([&](Link& link) {
    for (const auto& knob : experiment.knobs) {
      std::erase_if(link.knobs, [&](const auto& set) { return set.first == knob.first; });
      link.knobs.push_back(knob);
    }
    if (experiment.policy) link.policy = experiment.policy;
    link.seed = experiment.seed.value_or(link.seed);
    link.choices.clear();
  });
  // The two worlds are to differ in the knobs alone.
  Link control = app.session().link();
  if (experiment.knobs.empty() || (control.seed == before.seed && control.policy == before.policy))
    return;
  control.knobs = before.knobs;
  app.open_beside(control);
}

void offer_endings(const App& app, Telling& out) {
  offer(out, "again", "Begin again", [](App& a) { a.player.begin_again(); });
  if (app.can_prolong() && app.session().has_cluster()) {
    offer(out, "prolong", "Let it run on", [](App& a) { a.prolong(); });
  }
}

void open_next_story(App& app) {
  const std::vector<Offer>& all = offers();
  const auto here = std::ranges::find(all, app.session().origin().scenario, &Offer::name);
  if (all.end() - here > 1) {
    app.open_scenario((here + 1)->name);
  } else {
    app.desk.gallery_open = true;
  }
}

void tell_problem(const App& app, Telling& out) {
  out.was = ui::tr("Something is wrong.");
  out.tone = Tone::kFailure;
  out.text = problem_of(app);
  if (!app.draft.problems().empty()) {
    const uint64_t line = app.draft.problems().front().line;
    out.was = ui::tr("A mistake in line " + grouped(line) + ". The old run stays.");
    if (app.desk.door != "editor") {
      offer(out, "mend", "Open the editor", [](App& a) { a.desk.show("editor"); });
    }
  }
  offer(out, "dismiss", "Back to the run", [](App& a) { a.notices.forget_problems(); });
}

void tell_end(const App& app, Telling& out) {
  const Session& session = app.session();
  const sim::scenario::Outcome outcome =
      outcome_of(session.scenario(), session.timeline().run(), ui::language());
  // That no rule was broken says little of a run in which the visitor broke things.
  const bool is_telling = outcome.has_failed || outcome.number || last_deed(session) == nullptr;
  out.text = ui::tr(is_telling ? "The run has ended. " + outcome.words : "The run has ended.");
  offer_endings(app, out);
}

/// Without a story.
void tell_run(const App& app, Telling& out) {
  const Session& session = app.session();
  const engine::Input* const deed = last_deed(session);
  out.was = deed != nullptr ? deed_text(deed->text) : changes_text(session);
  if (session.at_end()) {
    tell_end(app, out);
  } else {
    out.text = happening_text(session);
    if (session.position() == 0) out.text = ui::tr(session.scenario().about);
    if (out.text.empty()) out.text = ui::tr("Go on to see what happens next.");
    offer(out, "on", "Go on", [](App& a) {
      if (a.player.motion() == Motion::kFollows) return a.player.hurry(next_happening(a.session()));
      a.player.play_until(next_happening(a.session()), {});
    });
  }
  if (deed == nullptr || session.scenario().story.empty()) return;
  offer(out, "back", "Back to the story", [](App& a) {
    std::vector<engine::Input> inputs = a.session().timeline().inputs();
    const auto first =
        std::ranges::find_if(inputs, sim::scenario::disturbs_story, &engine::Input::text);
    if (first == inputs.end()) return;
    const uint64_t before = first->step - 1;
    inputs.erase(first, inputs.end());
    a.player.seek(before);
    a.player.change_inputs(std::move(inputs), "back to the story");
    a.player.seek(before);
  });
}

/// Comes back to the last guess: with what has become of it, or as a reminder while it is open.
void tell_guess(std::span<const StoryPlace> reached, const Guesses& guesses, Telling& out) {
  const auto& solution = reached.back().solution;
  size_t at = solution ? solution->asked_at : reached.size() - 1;
  while (at > 0 && reached[at].answers.empty() && !reached[at].solution) --at;
  const StoryPlace& asked = reached[at];
  const auto guess = guesses.find(asked.position);
  if (guess == guesses.end() || guess->second >= asked.answers.size()) return;
  const std::string yours = "You said “" + said(asked.answers[guess->second]) + "”";
  if (!solution) {
    out.was = ui::tr(yours + ". We shall see.");
    return;
  }
  const bool is_right = guess->second == solution->right;
  out.tone = is_right ? Tone::kRight : Tone::kSurprise;
  if (!solution->truth.empty()) {
    out.was = yours + (is_right ? ", rightly: it was " : ": it was ") + said(solution->truth);
  } else if (is_right) {
    out.was = yours + ", and so it was.";
  } else {
    out.was = yours + ": the answer is “" + said(asked.answers[solution->right]) + "”.";
  }
  out.was = ui::tr(out.was);
}

void tell_step(const App& app, const Guesses& guesses, Telling& out) {
  const Session& session = app.session();
  const auto reached = std::span(session.story()).first(out.places_reached);
  const StoryPlace& place = reached.back();
  const bool follows = app.player.is_moving() && app.player.motion() != Motion::kPlays;
  // The first step tells how things are set up, which stays so.
  out.is_past = place.position > 0 && place.position < session.position();
  out.text = said(place.say);
  if (out.is_past && !follows) {
    out.text = ui::tr("Earlier: " + out.text);
    out.was = session.at_end() ? ui::tr("The run has ended.") : happening_text(session);
  } else {
    out.was = changes_text(session);
    if (out.was.empty() && place.position == 0) out.was = said(session.scenario().promise);
    if (out.was.empty() && !out.is_past) out.was = happening_text(session);
    if (out.was.empty()) out.was = said(session.scenario().story[place.story_step].mark);
    tell_guess(reached, guesses, out);
  }
  out.question = said(place.ask);
  out.asked_at = place.position;
  for (const auto& answer : place.answers) out.answers.push_back(said(answer));
  for (const Experiment& experiment : place.experiments) {
    if (experiment.seeds > 0 && app.desk.door == "seeds") continue;
    offer(out, "try." + std::to_string(out.actions.size()), said(experiment.say),
          [experiment](App& a) { carry_out(a, experiment); });
  }

  // Steps that may come are no reason to go on past the one that sums the story up.
  const auto rest = std::span(session.scenario().story).subspan(place.story_step + 1);
  const bool sums_up = !session.scenario().story[place.story_step].experiments.empty();
  const bool is_over = std::ranges::all_of(rest, [&](const sim::scenario::StoryStep& step) {
    return sums_up && !step.condition.empty();
  });
  if (session.at_end() && !is_over && place.position < session.position()) {
    out = {};
    out.places_reached = reached.size();
    tell_run(app, out);
  } else if (session.at_end() || is_over) {
    offer_endings(app, out);
    offer(out, "another", "Next story", open_next_story);
  } else {
    const bool is_known = session.timeline().run_end() != engine::RunEnd::kNotYet;
    out.places_to_come = is_known ? session.story().size() - reached.size() : rest.size();
    offer(out, "on", out.question.empty() ? "Go on" : "See what happens",
          [](App& a) { a.player.follow_story(); });
  }
}

}  // namespace
}  // namespace web::shell::telling

namespace web::shell {

std::string_view problem_of(const App& app) {
  std::string_view newest;
  for (const Notices::Notice& notice : app.notices.all()) {
    if (notice.is_problem) newest = notice.text;
  }
  return newest;
}

Telling telling_of(const App& app, const Guesses& guesses) {
  const Session& session = app.session();
  Telling out;
  for (const sim::scenario::StoryPlace& place : session.story()) {
    if (place.position <= session.position()) ++out.places_reached;
  }
  if (!problem_of(app).empty()) {
    telling::tell_problem(app, out);
  } else if (out.places_reached == 0 || last_deed(session) != nullptr) {
    telling::tell_run(app, out);
  } else {
    telling::tell_step(app, guesses, out);
  }
  return out;
}

}  // namespace web::shell
