// sim/scenario/build_story.h: reads what a scenario tells: its promise, values, result and story.
//
// Promises: every condition and every hole of a text is checked, against the names that are known
// where it stands. Does not: check shapes or names of nodes. It is a part of build().

#pragma once

#include <functional>
#include <string>

#include "sim/scenario/scenario.h"
#include "sim/yaml/yaml.h"

namespace sim::scenario {

using ReportProblem = std::function<void(Place at, std::string message)>;

/// REQUIRES: as build(); `scenario` has its knobs.
void build_story(const yaml::Node& root, Scenario& scenario, const ReportProblem& report);

}  // namespace sim::scenario
