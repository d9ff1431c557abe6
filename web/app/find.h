// web/app/find.h: going to where the run says some words; web/run/search.h has what it says.
//
// A notice shows the sentence that matched, and its packet or call is selected. All of these move
// time: call them between frames.

#pragma once

#include <string_view>

#include "web/app/app.h"
#include "web/run/search.h"

namespace web {

/// Plays on to the next place; if none follows, goes back to the last one.
void find_words(App& app, std::string_view words);
void find_words_before(App& app, std::string_view words);
void go_to(App& app, const Finding& finding);

}  // namespace web
