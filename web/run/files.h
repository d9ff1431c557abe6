// web/run/files.h: what people save from the playground, and open in it.
//
// Does not: touch files; the backend downloads, writes and reads them.

#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "web/run/session.h"

namespace web {

struct File {
  std::string name;
  std::string text;
};

/// The run up to its end as it is known, for `orrery replay` and for read_run().
File run_as_file(const Session& session, const std::string& scenario_text);
File scenario_as_file(const Session& session, const std::string& scenario_text);
/// What is known of this branch, for Perfetto and for ShiViz.
File perfetto_file(const Session& session);
File shiviz_file(const Session& session);

/// Whether `text` is a run file; else it is a scenario.
bool is_run_file(std::string_view text);
/// The run that a file describes, at its start. On a mistake, `problem` says where and what.
std::optional<Link> read_run(std::string_view name, std::string_view text, std::string& problem);

}  // namespace web
