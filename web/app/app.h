// web/app/app.h: the state of the playground: the player, the selection and the desk.
//
// Stages and panels read the session of this frame and ask for changes with later(); changes are
// made between frames, as views expire with each move. Its own functions are those that concern
// several parts at once. Does not: draw, or know SDL, Emscripten, files or the address bar.

#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/k8s/view/object_reader.h"
#include "web/app/console.h"
#include "web/app/desk.h"
#include "web/app/experiments.h"
#include "web/app/player.h"
#include "web/run/draft.h"
#include "web/run/files.h"

namespace web {

/// What only the program around the app can do.
enum class HostWish : uint8_t {
  kOpenFile,  // let the user choose one, and call open_file()
  kPicture,   // keep a picture of what is shown
  kFilm,      // begin to record what is shown, or end it
  kCopyLink,
  kCopyEmbedding,  // the line of HTML that shows this place in another page
  kWholePage,      // leave that other page for the playground
};

class App {
 public:
  App() = default;
  App(const App&) = delete;
  App& operator=(const App&) = delete;

  Settings settings;
  Notices notices;
  Player player{settings, notices};
  Selection selection;
  Desk desk;
  Console console{player, notices};
  Experiments experiments;
  Draft draft;
  sim::k8s::view::ObjectReader object_reader;
  /// For the backend to take.
  std::optional<HostWish> wish;
  std::optional<File> file_to_save;

  [[nodiscard]] const Session& session() const { return player.session(); }
  /// The address of this place; stable while nothing moves, and empty in the gallery.
  [[nodiscard]] std::string link() const;

  /// Runs after this frame.
  void later(Change change) { later_.push_back(std::move(change)); }
  /// So, too, if something was clicked or entered. `change` must not hold what that has changed.
  template <class Function>
  void later_if(bool happened, Function&& change) {
    if (happened) later(std::forward<Function>(change));
  }
  /// Makes those changes. False: there were none.
  bool make_changes();

  /// Points that out everywhere, and shows `panel` if one is named.
  void select(Selection what, std::string panel = {});
  /// Opens another run. On a mistake the present one stays, and a notice says why.
  bool open(const Link& link);
  bool open(std::string_view link_words);
  /// Opens a scenario of the gallery, as it comes.
  bool open_scenario(std::string name);
  /// A run file is run; a scenario goes into the editor if it has mistakes, and runs else.
  void open_file(const std::string& name, const std::string& text);
  /// Starts this run afresh with `change` made to it. What was done by hand belongs to the history
  /// that it was done in, which stays beside the new one.
  void rerun(const std::function<void(Link&)>& change);
  /// Starts the changed text. With mistakes in it, says so and changes nothing.
  void run_draft();
  /// Puts that run beside the watched one.
  void open_beside(const Link& link);
  /// REQUIRES: a run is beside.
  void swap_worlds();
  /// Whether the run has ended only because its time is up; prolong() gives it ten minutes more.
  [[nodiscard]] bool can_prolong() const;
  void prolong();

 private:
  /// At its start. Null and a notice on a mistake.
  std::unique_ptr<Session> start(Link link);
  /// Returns the run that was watched before.
  std::unique_ptr<Session> watch(std::unique_ptr<Session> run, const Link& link);
  /// Watches that run; the present one stays beside it.
  void experiment(const Link& link);

  std::vector<Change> later_;
};

}  // namespace web
