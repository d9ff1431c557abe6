# The programs' own texts, to be read beside their goroutines.
file(GLOB program_texts CONFIGURE_DEPENDS "${orrery_SOURCE_DIR}/sim/programs/*.cpp" "${orrery_SOURCE_DIR}/sim/programs/*.h")
orrery_embed(program_sources BASE "${orrery_SOURCE_DIR}" FILES ${program_texts})

orrery_room(COLD PRECOMPILED <imgui_internal.h> DEPS web/looks program_sources)
