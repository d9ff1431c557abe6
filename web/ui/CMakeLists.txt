# What is said in other languages, and the letters that it takes.
file(GLOB texts CONFIGURE_DEPENDS "${orrery_SOURCE_DIR}/assets/texts/*/*.txt")
file(GLOB stories CONFIGURE_DEPENDS "${orrery_SOURCE_DIR}/assets/scenarios/*/*/scenario.yaml")
orrery_embed(texts BASE "${orrery_SOURCE_DIR}/assets/texts" FILES ${texts})
set(letters "${CMAKE_CURRENT_BINARY_DIR}/letters")
add_custom_command(
  OUTPUT "${letters}/letters.h"
  COMMAND "${Python3_EXECUTABLE}" "${orrery_SOURCE_DIR}/tools/subset_fonts.py"
    --fonts "${ORRERY_DEPS}/fonts" --out "${letters}" --texts ${texts} ${stories}
  DEPENDS "${orrery_SOURCE_DIR}/tools/subset_fonts.py" ${texts} ${stories}
  COMMENT "Cutting the fonts"
  VERBATIM
)

orrery_room(
  SOURCES "${letters}/letters.h"
  PRECOMPILED <imgui_internal.h>
  DEPS engine/view sim/json texts third_party::imgui third_party::implot
)
target_include_directories(web_ui PRIVATE "${letters}")
target_compile_definitions(web_ui PUBLIC IMGUI_DEFINE_MATH_OPERATORS)
