# cmake/orrery.cmake: how every target of this project is built.
#
#   orrery_folders(folder...)                                  what a folder is made of
#   orrery_room([ALONE] [COLD] [FOLDERS folder...] [SOURCES file...] [DEPS room...])
#                                                              the sources of the calling folder as a
#                                                              library; sim/net is the room sim/net
#   orrery_executable(NAME [EXCEPTIONS] SOURCES file... [DEPS room|target...])
#   orrery_page(NAME [EXCEPTIONS] SOURCES file... [DEPS target...] [FILES file...])   only for web
#   orrery_fuzzer(NAME SOURCES file... [DEPS target...])         in the fuzz preset; in asan, blind: only
#                                                              the target itself is instrumented
#   orrery_embed(NAME FILES file... [BASE folder])             text files as constant tables
#
# The flags here are part of the determinism contract: no contraction of floating point, no
# exceptions unless asked for, source paths that do not depend on where the checkout is.
# assert() stays on in every preset: a bug must stop the run, not bend it.

include_guard()

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_POSITION_INDEPENDENT_CODE OFF)
set(CMAKE_COLOR_DIAGNOSTICS OFF)

find_program(ORRERY_CCACHE ccache)
# Emscripten wraps its own clang (see em_config), so that an updated clang invalidates the cache.
if(ORRERY_CCACHE AND NOT EMSCRIPTEN)
  set(CMAKE_C_COMPILER_LAUNCHER "${ORRERY_CCACHE}")
  set(CMAKE_CXX_COMPILER_LAUNCHER "${ORRERY_CCACHE}")
endif()

# What all code is compiled with, third-party code included. Both spellings of the source root are
# mapped away: the absolute one, and the relative one that ccache substitutes for it (presets set
# CCACHE_BASEDIR), so that std::source_location says "engine/world/arena.h" everywhere.
add_compile_options(
  -ffp-contract=off
  "-ffile-prefix-map=${orrery_SOURCE_DIR}/="
  -ffile-prefix-map=../../=
)

if(ORRERY_SANITIZE)
  add_compile_options(-fsanitize=${ORRERY_SANITIZE} -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=${ORRERY_SANITIZE} -fno-sanitize-recover=all)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # What is inlined is checked, and compiled, once for each place: a quarter less to compile.
    add_compile_options("SHELL:-mllvm -inline-threshold=25")
  endif()
endif()
if(ORRERY_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
endif()

if(EMSCRIPTEN)
  # Every object that is linked with an EXCEPTIONS target agrees on the wasm exception model.
  add_link_options(-fwasm-exceptions)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  string(REGEX MATCH "^[0-9]+" ORRERY_CLANG_MAJOR "${CMAKE_CXX_COMPILER_VERSION}")
  find_program(ORRERY_LLD NAMES ld.lld-${ORRERY_CLANG_MAJOR} ld.lld)
  if(ORRERY_LLD)
    add_link_options(--ld-path=${ORRERY_LLD})
  endif()
endif()

set(ORRERY_WARNINGS -Wall -Wextra -Wshadow -Wconversion -Wno-sign-conversion -Wnon-virtual-dtor)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # What g++ 12's flow analysis reports of coroutine frames, of inlined std::string code and of the
  # sanitizers' branches is sound code; clang and the sanitizers themselves watch over these.
  list(APPEND ORRERY_WARNINGS -Wno-maybe-uninitialized -Wno-restrict -Wno-array-bounds -Wno-stringop-overflow
    -Wno-stringop-overread -Wno-null-dereference -Wno-use-after-free)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT EMSCRIPTEN)
  # libstdc++ 12 uses std::get_temporary_buffer inside its own stable_sort, which clang 19 reports.
  list(APPEND ORRERY_WARNINGS -Wno-deprecated-declarations)
endif()
if(ORRERY_WERROR)
  list(APPEND ORRERY_WARNINGS -Werror)
endif()

# Exceptions are a property of a target: engine and sim have none.
function(orrery_target_flags name exceptions)
  target_compile_features(${name} PUBLIC cxx_std_20)
  target_compile_options(${name} PRIVATE ${ORRERY_WARNINGS})
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # g++ would pack two 32-bit fields of each event in a vector register to store them at once,
    # which costs more than two plain stores.
    target_compile_options(${name} PRIVATE -fno-tree-slp-vectorize)
  endif()
  target_include_directories(${name} PUBLIC "${orrery_SOURCE_DIR}")
  if(NOT exceptions)
    target_compile_options(${name} PRIVATE -fno-exceptions)
  elseif(EMSCRIPTEN)
    target_compile_options(${name} PRIVATE -fwasm-exceptions)
  else()
    target_compile_options(${name} PRIVATE -fexceptions)
  endif()
endfunction()

# Reads headers once for a whole target: those of the standard library and of third parties, which
# nobody edits. Ours are read by whoever includes them, so that touching one compiles no more.
function(orrery_precompile name)
  target_precompile_headers(${name} PRIVATE "${orrery_SOURCE_DIR}/cmake/precompiled.h" ${ARGN})
  orrery_stable_precompiled(${name})
endfunction()

# What cold code is compiled with: code that runs once for a command, or now and then. It takes a
# third less to compile; for browsers, which download it, it is made small.
set(ORRERY_COLD -O1)
if(EMSCRIPTEN)
  set(ORRERY_COLD -Oz)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # A coroutine that ends goes on in its caller without growing the stack.
  list(APPEND ORRERY_COLD -foptimize-sibling-calls)
endif()

# What the rooms share: cmake/precompiled.h, compiled with the flags of each sort of room.
function(orrery_precompiled_headers)
  add_library(orrery_precompiled STATIC EXCLUDE_FROM_ALL cmake/precompiled.cpp)
  add_library(orrery_precompiled_cold STATIC EXCLUDE_FROM_ALL cmake/precompiled.cpp)
  target_compile_options(orrery_precompiled_cold PRIVATE ${ORRERY_COLD})
  foreach(name orrery_precompiled orrery_precompiled_cold)
    orrery_target_flags(${name} FALSE)
    orrery_precompile(${name})
  endforeach()
endfunction()

# So that ccache can tell one precompiled header from another by its content.
function(orrery_stable_precompiled name)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    target_compile_options(${name} PRIVATE -fpch-preprocess)
  else()
    target_compile_options(${name} PRIVATE "SHELL:-Xclang -fno-pch-timestamp")
  endif()
endfunction()

# How many sources of a folder one compiler run takes. A run of eight costs about what two of one do,
# since most of it is the headers. Whoever edits the same folder all day sets it to 1. Emscripten takes
# whole folders (0): its builds are made to be linked, which takes longer, and they show if two sources
# of a folder call something by one name.
set(unite 8)
if(EMSCRIPTEN)
  set(unite 0)
endif()
set(ORRERY_UNITE ${unite} CACHE STRING "How many sources of a folder are compiled together")

function(orrery_unite name)
  set_target_properties(${name} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${ORRERY_UNITE})
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # g++ takes the included sources for headers, which should not have types of their own.
    target_compile_options(${name} PRIVATE -Wno-subobject-linkage)
  else()
    # A member may have the name of what another source of the folder keeps to itself.
    target_compile_options(${name} PRIVATE -Wno-shadow)
  endif()
endfunction()

function(orrery_folders)
  foreach(folder IN LISTS ARGN)
    add_subdirectory(${folder})
  endforeach()
endfunction()

# orrery_targets(OUT room|target...): the targets behind these names; the room sim/net is sim_net.
function(orrery_targets out)
  list(TRANSFORM ARGN REPLACE "/" "_" REGEX "^(engine|sim|web)/")
  set(${out} ${ARGN} PARENT_SCOPE)
endfunction()

# Another build directory with the same compiler and flags, whose engine and sim this one links
# instead of compiling them again: the page's build, beside that of the Node command line.
set(ORRERY_BORROW "" CACHE PATH "A build directory to take the libraries of engine and sim from")

# A file joins its room by lying in the folder. ALONE: each source is compiled by itself, since
# people edit one and run it. COLD: see ORRERY_COLD. FOLDERS belong to the same room, SOURCES are generated. PRECOMPILED:
# headers of third parties that nearly all of its sources read, or a room with the same flags that
# has them. DEPS are the rooms and libraries that it uses; those below them come along, and
# tests/style/source_test.py refuses all others.
function(orrery_room)
  cmake_parse_arguments(PARSE_ARGV 0 arg "ALONE;COLD" "" "FOLDERS;SOURCES;PRECOMPILED;DEPS")
  file(RELATIVE_PATH room "${orrery_SOURCE_DIR}" "${CMAKE_CURRENT_SOURCE_DIR}")
  set(patterns *.cpp)
  foreach(folder IN LISTS arg_FOLDERS)
    list(APPEND patterns "${folder}/*.cpp")
  endforeach()
  file(GLOB sources CONFIGURE_DEPENDS ${patterns})
  orrery_check_arguments(${room} "${arg_UNPARSED_ARGUMENTS}" "${sources}")
  orrery_targets(name ${room})
  orrery_targets(deps ${arg_DEPS})
  if(ORRERY_BORROW AND NOT room MATCHES "^web/")
    orrery_borrow(${name} ${deps})
    return()
  endif()
  add_library(${name} STATIC ${sources} ${arg_SOURCES})
  set_property(GLOBAL APPEND PROPERTY ORRERY_ROOMS ${name})
  orrery_target_flags(${name} FALSE)
  set(precompiled orrery_precompiled)
  if(arg_COLD OR (EMSCRIPTEN AND NOT room MATCHES "^engine/"))
    target_compile_options(${name} PRIVATE ${ORRERY_COLD})
    set(precompiled orrery_precompiled_cold)
  endif()
  target_link_libraries(${name} PUBLIC ${deps})
  if("${arg_PRECOMPILED}" MATCHES "^[a-z]")
    orrery_targets(precompiled ${arg_PRECOMPILED})
  endif()
  if("${arg_PRECOMPILED}" MATCHES "^<")
    orrery_precompile(${name} ${arg_PRECOMPILED})
  else()
    target_precompile_headers(${name} REUSE_FROM ${precompiled})
    orrery_stable_precompiled(${name})
  endif()
  if(NOT arg_ALONE)
    set_source_files_properties(${arg_SOURCES} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
    orrery_unite(${name})
  endif()
endfunction()

# orrery_borrow(NAME target...): a room as the build directory ORRERY_BORROW makes it.
function(orrery_borrow name)
  file(RELATIVE_PATH folder "${orrery_BINARY_DIR}" "${CMAKE_CURRENT_BINARY_DIR}")
  set(library "${ORRERY_BORROW}/${folder}/lib${name}.a")
  set_property(GLOBAL APPEND PROPERTY ORRERY_BORROWED_ROOMS ${name})
  set_property(GLOBAL APPEND PROPERTY ORRERY_BORROWED_FILES "${library}")
  add_library(${name} INTERFACE)
  target_compile_features(${name} INTERFACE cxx_std_20)
  target_include_directories(${name} INTERFACE "${orrery_SOURCE_DIR}")
  target_link_libraries(${name} INTERFACE "${library}" ${ARGN})
endfunction()

# To be called when all rooms are known: one run of the other build brings what is borrowed up to date.
function(orrery_finish_borrowing)
  get_property(rooms GLOBAL PROPERTY ORRERY_BORROWED_ROOMS)
  get_property(files GLOBAL PROPERTY ORRERY_BORROWED_FILES)
  if(NOT rooms)
    return()
  endif()
  add_custom_target(borrowed
    COMMAND "${CMAKE_COMMAND}" --build "${ORRERY_BORROW}" --target ${rooms}
    BYPRODUCTS ${files}
    USES_TERMINAL
    VERBATIM
  )
  foreach(room IN LISTS rooms)
    add_dependencies(${room} borrowed)
  endforeach()
endfunction()

function(orrery_executable name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "EXCEPTIONS" "" "SOURCES;DEPS")
  orrery_check_arguments(${name} "${arg_UNPARSED_ARGUMENTS}" "${arg_SOURCES}")
  add_executable(${name} ${arg_SOURCES})
  orrery_target_flags(${name} ${arg_EXCEPTIONS})
  orrery_targets(deps ${arg_DEPS})
  target_link_libraries(${name} PRIVATE ${deps})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${orrery_BINARY_DIR}/bin")
  if(ORRERY_PRESET STREQUAL "wasm")
    # A Node program: real files, a real exit code, and the stack that the simulations need
    # (Emscripten's default is 64 KiB). -O1 skips the slow whole-program pass; objects are -O2.
    target_link_options(${name} PRIVATE
      -O1
      -sENVIRONMENT=node
      -sNODERAWFS=1
      -sEXIT_RUNTIME=1
      -sALLOW_MEMORY_GROWTH=1
      -sINITIAL_MEMORY=32MB
      -sMAXIMUM_MEMORY=4GB
      -sSTACK_SIZE=4MB
    )
    set_target_properties(${name} PROPERTIES SUFFIX ".js")
  endif()
endfunction()

# What visitors download is made a tenth smaller, which takes a minute of processor time at each link.
option(ORRERY_SMALL "Link the page for visitors, not for who works on it" OFF)

# The playground's page: the folder "page" of the build, which any host can serve as it is. It has
# copies of FILES (index.html and its like), NAME.js, an ES module whose default export starts it, and
# NAME.wasm.lzma, the program as tools/pack.py packs it.
function(orrery_page name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "" "FILES")
  orrery_executable(${name} ${arg_UNPARSED_ARGUMENTS})
  set_target_properties(${name} PROPERTIES SUFFIX ".js")
  target_link_options(${name} PRIVATE
    $<IF:$<BOOL:${ORRERY_SMALL}>,-Oz,-O1>
    # Functions that stay apart and look alike pack better than those that are merged.
    "$<$<BOOL:${ORRERY_SMALL}>:-sBINARYEN_EXTRA_PASSES=--one-caller-inline-max-function-size=19,--skip-pass=merge-similar-functions>"
    -sENVIRONMENT=web
    -sMODULARIZE=1
    -sEXPORT_ES6=1
    -sEXPORT_NAME=createOrrery
    -sMIN_WEBGL_VERSION=2
    -sMAX_WEBGL_VERSION=2
    -sALLOW_MEMORY_GROWTH=1
    -sINITIAL_MEMORY=64MB
    -sMAXIMUM_MEMORY=4GB
    -sSTACK_SIZE=4MB
    -sEXIT_RUNTIME=0
    -sFILESYSTEM=0
    -sEXPORTED_RUNTIME_METHODS=HEAPU8,ccall,cwrap,UTF8ToString,stringToNewUTF8
  )
  set(page "${orrery_BINARY_DIR}/page")
  add_custom_command(TARGET ${name} POST_BUILD
    COMMAND "${CMAKE_COMMAND}" -E copy "$<TARGET_FILE:${name}>" "${page}/${name}.js"
    COMMAND "${Python3_EXECUTABLE}" "${orrery_SOURCE_DIR}/tools/pack.py"
      "$<TARGET_FILE_DIR:${name}>/${name}.wasm" "${page}/${name}.wasm.lzma"
    BYPRODUCTS "${page}/${name}.js" "${page}/${name}.wasm.lzma"
    VERBATIM
  )
  set_target_properties(${name} PROPERTIES LINK_DEPENDS "${orrery_SOURCE_DIR}/tools/pack.py")
  set(copies)
  foreach(file IN LISTS arg_FILES)
    get_filename_component(file "${file}" ABSOLUTE)
    get_filename_component(base "${file}" NAME)
    add_custom_command(
      OUTPUT "${page}/${base}"
      COMMAND "${CMAKE_COMMAND}" -E copy "${file}" "${page}/${base}"
      DEPENDS "${file}"
      VERBATIM
    )
    list(APPEND copies "${page}/${base}")
  endforeach()
  if(copies)
    add_custom_target(${name}_files ALL DEPENDS ${copies})
    add_dependencies(${name} ${name}_files)
  endif()
endfunction()

# A libFuzzer program. Other presets skip it, so callers need no condition.
function(orrery_fuzzer name)
  if(NOT ORRERY_FUZZ AND NOT ORRERY_PRESET STREQUAL "asan")
    return()
  endif()
  orrery_executable(${name} ${ARGN})
  target_compile_options(${name} PRIVATE -fsanitize=fuzzer-no-link)
  target_link_options(${name} PRIVATE -fsanitize=fuzzer)
endfunction()

function(orrery_check_arguments name unparsed sources)
  if(unparsed)
    message(FATAL_ERROR "${name}: unknown arguments: ${unparsed}")
  endif()
  if(NOT sources)
    message(FATAL_ERROR "${name}: no SOURCES")
  endif()
endfunction()

find_package(Python3 REQUIRED COMPONENTS Interpreter)

# A later orrery_embed(NAME) also takes this file, which may lie anywhere, and calls it PATH.
function(orrery_embed_also name file path)
  set_property(GLOBAL APPEND PROPERTY ORRERY_ALSO_${name} "${file}\t${path}")
endfunction()

# Defines the library NAME and the header "generated/NAME.h":
#   namespace generated { std::span<const EmbeddedFile> NAME(); }
# Each file's path is relative to BASE (default: the calling folder). Only constant data is made.
function(orrery_embed name)
  cmake_parse_arguments(PARSE_ARGV 1 arg "" "BASE" "FILES")
  orrery_check_arguments(${name} "${arg_UNPARSED_ARGUMENTS}" "${arg_FILES}")
  if(NOT arg_BASE)
    set(arg_BASE "${CMAKE_CURRENT_SOURCE_DIR}")
  endif()
  get_filename_component(base "${arg_BASE}" ABSOLUTE)
  set(files)
  foreach(file IN LISTS arg_FILES)
    get_filename_component(file "${file}" ABSOLUTE)
    list(APPEND files "${file}")
  endforeach()

  # The list goes through a file: hundreds of paths would not fit a command line on every system.
  set(out "${orrery_BINARY_DIR}/generated-${name}")
  get_property(also GLOBAL PROPERTY ORRERY_ALSO_${name})
  list(APPEND files ${also})
  list(JOIN files "\n" lines)
  list(TRANSFORM files REPLACE "\t.*" "")
  file(GENERATE OUTPUT "${out}/files.txt" CONTENT "${lines}\n")
  add_custom_command(
    OUTPUT "${out}/generated/${name}.h" "${out}/generated/${name}.cpp"
    COMMAND "${Python3_EXECUTABLE}" "${orrery_SOURCE_DIR}/tools/embed.py"
      --name ${name} --base "${base}" --list "${out}/files.txt" --out "${out}/generated"
    DEPENDS "${orrery_SOURCE_DIR}/tools/embed.py" "${out}/files.txt" ${files}
    COMMENT "Embedding ${name}"
    VERBATIM
  )
  add_library(${name} STATIC "${out}/generated/${name}.cpp" "${out}/generated/${name}.h")
  orrery_target_flags(${name} FALSE)
  target_include_directories(${name} PUBLIC "${out}")
endfunction()
