# A source without a header of its own is a stage: lanes.cpp has the function lanes().
file(GLOB files CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" *.cpp)
set(declarations "")
set(rows "")
foreach(file IN LISTS files)
  cmake_path(GET file STEM name)
  if(NOT EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${name}.h")
    string(APPEND declarations "std::unique_ptr<Stage> ${name}();\n")
    string(APPEND rows "{\"${name}\", ${name}}, ")
  endif()
endforeach()
file(CONFIGURE OUTPUT table.cpp CONTENT [[
#include "web/stages/stage.h"
namespace web::stages {
@declarations@
std::vector<Entry> all() { return {@rows@}; }
}
]])

orrery_room(COLD
  FOLDERS parts
  SOURCES "${CMAKE_CURRENT_BINARY_DIR}/table.cpp"
  PRECOMPILED web/app
  DEPS web/looks
)
