// cmake/own_programs.cpp: makes a project's programs those of its page (own_page.cmake).
//
// A project names its programs in one place, where its main() calls orrery_main(). In the page that
// main() runs once, before any world is made, and this orrery_main() only notes what it is given.

#include <string>
#include <vector>

#include "sim/cli/orrery_main.h"
#include "sim/programs/built_in.h"

int orrery_own_main(int argc, char** argv);

namespace {

std::vector<sim::programs::Program> joined;

[[maybe_unused]] const int kNoted = [] {
  std::string name = "orrery";
  char* words[] = {name.data(), nullptr};
  return orrery_own_main(1, words);
}();

}  // namespace

int orrery_main(int /*argc*/, char** /*argv*/, std::span<const sim::programs::Program> programs) {
  const std::span<const sim::programs::Program> built_in = sim::programs::built_in();
  joined.assign(programs.begin(), programs.end());
  joined.insert(joined.end(), built_in.begin(), built_in.end());
  return 0;
}

std::span<const sim::programs::Program> sim::programs::all() {
  return joined;
}
