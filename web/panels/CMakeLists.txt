# The programs' own texts, to be read beside their goroutines.
file(GLOB program_texts CONFIGURE_DEPENDS "${orrery_SOURCE_DIR}/sim/programs/*.cpp" "${orrery_SOURCE_DIR}/sim/programs/*.h")
orrery_embed(program_sources BASE "${orrery_SOURCE_DIR}" FILES ${program_texts})

orrery_room(COLD PRECOMPILED web/app DEPS web/looks program_sources)
