if(EMSCRIPTEN)
  orrery_page(orrery
    SOURCES browser.cpp screen.cpp
    DEPS web/shell
    FILES ../index.html ../page.css ../page.mjs ../mirror.mjs ../code.mjs ../unpack.mjs ../offline.js
  )
  orrery_executable(unpack SOURCES ../unpack.cpp DEPS third_party::lzma)
  target_compile_options(unpack PRIVATE -Oz)
  target_link_options(unpack PRIVATE -Oz -sSTANDALONE_WASM -sALLOW_MEMORY_GROWTH --no-entry
    -sEXPORTED_FUNCTIONS=_unpack,_unpack_input,_unpack_output,_unpack_total)
  set_target_properties(unpack PROPERTIES SUFFIX ".wasm" RUNTIME_OUTPUT_DIRECTORY "${orrery_BINARY_DIR}/page")
  add_dependencies(orrery unpack)
  set(program orrery)
  set(notices "${orrery_BINARY_DIR}/page")
else()
  orrery_executable(orrery-desktop
    SOURCES desktop.cpp image.cpp screen.cpp
    DEPS web/shell
  )
  set(program orrery-desktop)
  set(notices "$<TARGET_FILE_DIR:orrery-desktop>")
endif()
add_custom_command(TARGET ${program} POST_BUILD
  COMMAND "${CMAKE_COMMAND}" "-DDEPS=${ORRERY_DEPS}" "-DOUT=${notices}/THIRD_PARTY_NOTICES.txt"
    -P "${orrery_SOURCE_DIR}/web/write_notices.cmake"
  VERBATIM
)
