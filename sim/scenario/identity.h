// sim/scenario/identity.h: what a link carries to notice that a scenario runs otherwise by now.

#pragma once

#include <cstdint>

#include "sim/yaml/yaml.h"

namespace sim::scenario {

/// Scenario::identity of a file's tree. Links depend on it: it may never be computed otherwise.
[[nodiscard]] std::uint64_t identity_of(const yaml::Node& root);

}  // namespace sim::scenario
