// web/app/completion.h: what may stand where the last word of a command is.

#pragma once

#include <string>
#include <string_view>
#include <vector>
#include "web/run/session.h"

namespace web {

/// The whole words that begin so, each once; of a large cluster only the first.
std::vector<std::string> completions(const Session& session, std::string_view line);
/// `line` with as much of its last word as all `words` share, and a blank if there is but one.
std::string completed(std::string_view line, const std::vector<std::string>& words);

}  // namespace web
