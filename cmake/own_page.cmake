# cmake/own_page.cmake: the playground's page for a project with programs of its own.
#
#   orrery_add_page(NAME PROGRAM target [SCENARIOS file...])
#
# The target NAME makes the folder PROGRAM-page beside that program, whose verb `play` serves it.
# lost.yaml becomes the scenario PROGRAM/lost. The page needs another compiler than the project, so it
# is a build of its own, the preset "own-page". That learns from the file ORRERY_OWN which sources,
# include folders and definitions the program has; the libraries that it links are not taken along.

include_guard()

function(orrery_add_page name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "PROGRAM" "SCENARIOS")
  if(arg_UNPARSED_ARGUMENTS OR NOT TARGET "${arg_PROGRAM}")
    message(FATAL_ERROR "expected orrery_add_page(NAME PROGRAM target [SCENARIOS file...])")
  endif()
  get_target_property(folder ${arg_PROGRAM} SOURCE_DIR)
  set(own "${CMAKE_CURRENT_BINARY_DIR}/${name}-own.cmake")
  file(GENERATE OUTPUT "${own}" CONTENT "
set(own_name [==[${arg_PROGRAM}]==])
set(own_folder [==[${PROJECT_SOURCE_DIR}]==])
set(own_sources [==[$<PATH:ABSOLUTE_PATH,NORMALIZE,$<TARGET_PROPERTY:${arg_PROGRAM},SOURCES>,${folder}>]==])
set(own_scenarios [==[$<PATH:ABSOLUTE_PATH,NORMALIZE,${arg_SCENARIOS},${CMAKE_CURRENT_SOURCE_DIR}>]==])
set(own_includes [==[$<TARGET_PROPERTY:${arg_PROGRAM},INCLUDE_DIRECTORIES>]==])
set(own_definitions [==[$<TARGET_PROPERTY:${arg_PROGRAM},COMPILE_DEFINITIONS>]==])
")
  set(page "$<TARGET_FILE_DIR:${arg_PROGRAM}>/$<TARGET_FILE_NAME:${arg_PROGRAM}>-page")
  add_custom_target(${name}
    COMMAND "${orrery_SOURCE_DIR}/orrery" setup --for web
    COMMAND "${CMAKE_COMMAND}" --preset own-page "-DORRERY_OWN=${own}"
    COMMAND "${CMAKE_COMMAND}" --build --preset own-page
    COMMAND "${CMAKE_COMMAND}" -E copy_directory build/own-page/page "${page}"
    COMMAND "${CMAKE_COMMAND}" -E echo "The page is in ${page}"
    WORKING_DIRECTORY "${orrery_SOURCE_DIR}"
    USES_TERMINAL
    VERBATIM
  )
endfunction()

# From here on: the page's own build.
set(ORRERY_OWN "" CACHE FILEPATH "What orrery_add_page() says of the project that the page is for")
if(NOT ORRERY_OWN)
  return()
endif()
include("${ORRERY_OWN}")

foreach(file IN LISTS own_scenarios)
  cmake_path(GET file STEM LAST_ONLY stem)
  orrery_embed_also(scenarios "${file}" "${own_name}/${stem}/scenario.yaml")
endforeach()
foreach(file IN LISTS own_sources)
  file(RELATIVE_PATH path "${own_folder}" "${file}")
  orrery_embed_also(program_sources "${file}" "${path}")
endforeach()

# Links the project's programs into the page. Its main() gets another name; own_programs.cpp calls it,
# and comes last so that the project's globals are made before.
function(orrery_link_own page)
  add_library(own_programs OBJECT ${own_sources} "${orrery_SOURCE_DIR}/cmake/own_programs.cpp")
  target_link_libraries(own_programs PRIVATE sim_programs)
  # A library of the system may have brought these, whose C library is not the browser's.
  list(REMOVE_ITEM own_includes /usr/include /usr/local/include)
  target_include_directories(own_programs PRIVATE ${own_includes})
  target_compile_definitions(own_programs PRIVATE ${own_definitions} main=orrery_own_main)
  target_compile_options(own_programs PRIVATE -fwasm-exceptions "-ffile-prefix-map=${own_folder}/=")
  target_link_libraries(${page} PRIVATE own_programs)
endfunction()
