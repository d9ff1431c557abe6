# A project of your own on Orrery: copy this folder, and put your protocol in place of the counter.
#
#   cmake -B build -DCMAKE_PREFIX_PATH=FOLDER && cmake --build build && ctest --test-dir build
#   build/counter run lost.yaml
#
# FOLDER is where Orrery's archive was unpacked; a Debian package or `cmake --install` needs none.
#
# The playground's page with your programs is built from Orrery's sources:
#
#   cmake -B build -DORRERY_REPOSITORY=URL && cmake --build build --target counter page
#   build/counter play

cmake_minimum_required(VERSION 3.25)
project(counter LANGUAGES CXX)

set(ORRERY_REPOSITORY "" CACHE STRING "Where Orrery's repository is, to build it instead of using an installed one")
if(ORRERY_REPOSITORY)
  include(FetchContent)
  FetchContent_Declare(orrery GIT_REPOSITORY "${ORRERY_REPOSITORY}" GIT_TAG main)
  FetchContent_MakeAvailable(orrery)
else()
  find_package(orrery QUIET)
  if(NOT orrery_FOUND)
    message(FATAL_ERROR "No Orrery is installed here. Say where its archive was unpacked, "
      "-DCMAKE_PREFIX_PATH=FOLDER, or where its repository is, -DORRERY_REPOSITORY=URL.")
  endif()
endif()

add_executable(counter counter.cpp)
target_link_libraries(counter PRIVATE orrery::cli)
orrery_add_page(page PROGRAM counter SCENARIOS lost.yaml)

enable_testing()
add_test(NAME atomic COMMAND counter explore lost.yaml --set ATOMIC=true --seeds 1..1000 WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
add_test(NAME deterministic COMMAND counter verify lost.yaml --seeds 1..3 WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
