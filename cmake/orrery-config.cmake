# find_package(orrery): the target orrery::cli, which is sim/cli/orrery_main.h and all that programs use.

if(NOT TARGET orrery::cli)
  get_filename_component(prefix "${CMAKE_CURRENT_LIST_DIR}/../../.." ABSOLUTE)
  add_library(orrery::cli STATIC IMPORTED)
  set_target_properties(orrery::cli PROPERTIES
    IMPORTED_LOCATION "${prefix}/lib/liborrery.a"
    INTERFACE_INCLUDE_DIRECTORIES "${prefix}/include/orrery"
    INTERFACE_COMPILE_FEATURES cxx_std_20
  )
endif()

# A project that has a page builds beside an installed Orrery too, but for that target.
function(orrery_add_page name)
  add_custom_target(${name}
    COMMAND "${CMAKE_COMMAND}" -E echo
      "A page is built from Orrery's sources: take them in with FetchContent or add_subdirectory."
    COMMAND "${CMAKE_COMMAND}" -E false
    VERBATIM
  )
endfunction()
