// web/stages/parts/channel_shelf.h: channels with what is in them, and wait groups, side by side.
//
// Channels with a buffer come first; those of timers are left out.

#pragma once

#include "web/stages/parts/program_stage.h"

namespace web::stages::program {

/// Draws them at the top of the board's room, and takes their height off it.
void draw_channel_shelf(Board& board);

}  // namespace web::stages::program
