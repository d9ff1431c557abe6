// web/stages/parts/call_chart.h: one tree of calls or contexts, as bars over its time.
//
// Calls that follow each other from one caller to one callee share a row, each below the call that
// it serves: three tries of three tries of three tries are three rows.

#pragma once

#include "web/run/calls.h"
#include "web/stages/stage.h"

namespace web::stages {

/// As it stands at `position`.
ImU32 call_color(const Call& call, uint64_t position);

/// Into the scene's room. A selected call is the thing `call.PLACE`.
/// REQUIRES: the tree has begun by the session's position.
void draw_call_chart(const Scene& scene, const CallTree& tree);

}  // namespace web::stages
