// web/stages/parts/container_card.h: one of Docker's containers, with what it uses and has written.

#pragma once

#include "sim/container/docker/view.h"
#include "web/stages/stage.h"

namespace web::stages {

/// The height that a card needs.
inline constexpr float kContainerCardLeast = 140;

/// REQUIRES: the container was made by the session's position.
void draw_container(const Scene& scene, const sim::container::docker::Logbook::Entry& entry,
                    const ui::Rect& box, float scale);

/// Runs `docker ARGUMENTS` on that machine.
Change docker_command(const std::string& machine, const std::string& arguments, bool shows_answer);

}  // namespace web::stages
