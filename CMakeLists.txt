# Orrery: one tree, nine presets (CMakePresets.json). Run ./orrery setup once; it links what
# third_party.cmake needs into build/deps. Then `cmake --preset native && cmake --build --preset native`.

cmake_minimum_required(VERSION 3.25)
project(orrery VERSION 1.1.0 LANGUAGES C CXX)

# Another project may take this one in, for programs of its own: docs/programs.md.
if(NOT orrery_IS_TOP_LEVEL)
  set(ORRERY_PRESET "embedded" CACHE STRING "The preset this build directory belongs to")
  option(ORRERY_WERROR "Treat warnings as errors" OFF)
  if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
    add_compile_options(-O2)
  endif()
  if(NOT EXISTS "${orrery_SOURCE_DIR}/build/deps/kubernetes")
    message(STATUS "Fetching the libraries that Orrery needs")
    execute_process(COMMAND "${orrery_SOURCE_DIR}/orrery" setup --for native COMMAND_ERROR_IS_FATAL ANY)
  endif()
endif()

set(ORRERY_DEPS "${orrery_SOURCE_DIR}/build/deps" CACHE PATH "Where ./orrery setup linked the third-party sources")
set(ORRERY_PRESET "native" CACHE STRING "The preset this build directory belongs to")
set(ORRERY_SANITIZE "" CACHE STRING "Sanitizers to build everything with, comma-separated")
option(ORRERY_FUZZ "Build the fuzz targets" OFF)
option(ORRERY_WERROR "Treat warnings as errors" ON)

list(APPEND CMAKE_MODULE_PATH "${orrery_SOURCE_DIR}/cmake")
include(orrery)
include(third_party)
include(own_page)

orrery_precompiled_headers()

orrery_folders(engine sim)
if(ORRERY_PRESET STREQUAL "web" OR (ORRERY_PRESET STREQUAL "native" AND TARGET third_party::imgui AND TARGET third_party::sdl2))
  orrery_folders(web)
endif()
if(ORRERY_OWN)
  orrery_link_own(orrery)
endif()
if(orrery_IS_TOP_LEVEL AND NOT ORRERY_PRESET STREQUAL "web" AND TARGET third_party::catch2)
  enable_testing()
  orrery_folders(tests)
endif()
orrery_finish_borrowing()
if(ORRERY_PRESET STREQUAL "native" AND TARGET third_party_fmt)
  include(install)
endif()
