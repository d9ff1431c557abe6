// sim/programs/built_in.h: the programs of this folder alone.

#pragma once

#include <span>

#include "sim/programs/program.h"

namespace sim::programs {

/// What all() gives, unless the page of another project is linked with an all() that has more.
std::span<const Program> built_in();

}  // namespace sim::programs
