# In the fuzz preset: the fuzz targets. In every other one but the page's: the unit tests, one program.
# The native build's ctest runs them all, each preset's program by its path, and the tests of whole
# processes beside them.

orrery_fuzzer(scenario_fuzz SOURCES fuzz/scenario_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(run_file_fuzz SOURCES fuzz/run_file_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(dns_fuzz SOURCES fuzz/dns_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(hpack_fuzz SOURCES fuzz/hpack_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(http1_fuzz SOURCES fuzz/http1_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(http2_fuzz SOURCES fuzz/http2_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(reference_fuzz SOURCES fuzz/reference_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(json_fuzz SOURCES fuzz/json_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(k8s_protobuf_fuzz SOURCES fuzz/k8s_protobuf_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(manifest_fuzz SOURCES fuzz/manifest_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(tls_fuzz SOURCES fuzz/tls_fuzz.cpp DEPS sim/scenario)
orrery_fuzzer(protobuf_fuzz SOURCES fuzz/protobuf_fuzz.cpp DEPS sim/scenario)

# Generated programs on the engine and against a model of Go's rules.
set(semantics
  fuzz/semantics/check.cpp
  fuzz/semantics/generate.cpp
  fuzz/semantics/interpreter.cpp
  fuzz/semantics/model.cpp
  fuzz/semantics/objects.cpp
  fuzz/semantics/program.cpp
  fuzz/semantics/run_engine.cpp
  fuzz/semantics/statements.cpp
)
orrery_fuzzer(semantics_fuzz SOURCES ${semantics} fuzz/semantics/semantics_fuzz.cpp DEPS engine/timeline engine/view)
if(ORRERY_FUZZ)
  return()
endif()

# orrery_unit_tests(NAME folder...): one program of all FOLDER/UNIT_test.cpp, and of what lies beside
# them without a main() of its own.
set(unit_tests)
function(orrery_unit_tests name)
  list(TRANSFORM ARGN APPEND "/*_test.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB sources CONFIGURE_DEPENDS RELATIVE "${CMAKE_CURRENT_SOURCE_DIR}" ${patterns})
  set(unit_tests ${unit_tests} ${sources} PARENT_SCOPE)
  orrery_tests_program(${name} ${sources})
endfunction()

function(orrery_tests_program name)
  set(sources ${ARGN})
  if("k8s/scheduler_random_test.cpp" IN_LIST sources)
    list(APPEND sources k8s/scheduler_reference.cpp)
  endif()
  orrery_executable(${name} EXCEPTIONS
    SOURCES ${sources}
    DEPS sim/scenario sim/k8s/check sim/k8s/view third_party::catch2
  )
  orrery_precompile(${name} <catch_amalgamated.hpp> <fmt/format.h>)
  if(ORRERY_PRESET STREQUAL "native")
    # Half the time to compile; what they test is in the libraries.
    target_compile_options(${name} PRIVATE -O0)
  endif()
endfunction()

# The engine's tests, the simulation's, and those of containers and Kubernetes.
orrery_unit_tests(engine_tests sync task timeline view world)
orrery_unit_tests(orrery_tests grpc http http2 net node scenario)
orrery_unit_tests(k8s_tests container json k8s shell text yaml)

# Those that `./orrery test NAME...` names, as a program of their own.
set(ORRERY_NAMED_TESTS "" CACHE STRING "Unit tests to build as named_tests: paths below tests/")
if(ORRERY_NAMED_TESTS)
  orrery_tests_program(named_tests ${ORRERY_NAMED_TESTS})
  set_target_properties(named_tests PROPERTIES EXCLUDE_FROM_ALL TRUE)
  add_test(NAME unit.named COMMAND named_tests --colour-mode none)
endif()
# The plain run has all of them with g++, the engine's also with clang under the sanitizers and in
# Node; and every scenario in all three. The rest is for `./orrery test --long`.
if(ORRERY_PRESET MATCHES "^(asan|wasm)$")
  set_target_properties(orrery_tests k8s_tests PROPERTIES EXCLUDE_FROM_ALL TRUE)
endif()

orrery_executable(orrery_conformance
  SOURCES
    conformance/go/cases_atomic.cpp
    conformance/go/cases_channels.cpp
    conformance/go/cases_close.cpp
    conformance/go/cases_cond.cpp
    conformance/go/cases_context.cpp
    conformance/go/cases_errgroup.cpp
    conformance/go/cases_mutex.cpp
    conformance/go/cases_once.cpp
    conformance/go/cases_panics.cpp
    conformance/go/cases_pool_map.cpp
    conformance/go/cases_runtime.cpp
    conformance/go/cases_rwmutex.cpp
    conformance/go/cases_select.cpp
    conformance/go/cases_semaphore.cpp
    conformance/go/cases_ticker.cpp
    conformance/go/cases_timer.cpp
    conformance/go/cases_waitgroup.cpp
    conformance/go/conformance.cpp
  DEPS engine/timeline engine/view
)
orrery_precompile(orrery_conformance)
if(NOT ORRERY_PRESET STREQUAL "native")
  set_target_properties(orrery_conformance PROPERTIES EXCLUDE_FROM_ALL TRUE)
endif()

orrery_executable(semantics_check
  SOURCES ${semantics} fuzz/semantics/semantics_check.cpp
  DEPS engine/timeline engine/view
)

if(NOT ORRERY_PRESET STREQUAL "native")
  return()
endif()

if(TARGET web_app)
  orrery_embed(released_links FILES released/links.txt)
  file(GLOB web_tests CONFIGURE_DEPENDS web/*.cpp)
  orrery_executable(app_tests
    SOURCES ${web_tests}
    DEPS web/shell released_links third_party::catch2
  )
endif()

# Built when asked for: the event queues side by side.
orrery_executable(queues_bench SOURCES bench/queues/queues_bench.cpp DEPS engine/timeline engine/view)
set_target_properties(queues_bench PROPERTIES EXCLUDE_FROM_ALL TRUE)
# Clusters under random faults; k8s/explore_test.py runs it.
orrery_executable(k8s_explore
  SOURCES
    k8s/explore/act.cpp
    k8s/explore/breaks.cpp
    k8s/explore/case.cpp
    k8s/explore/k8s_explore.cpp
    k8s/explore/programs.cpp
    k8s/explore/run.cpp
  DEPS sim/scenario sim/k8s/check third_party::fmt
)
# What the scheduler decides in random clusters; k8s/go_scheduler_test.py compares it.
orrery_executable(k8s_scheduler_decisions SOURCES k8s/scheduler_decisions.cpp DEPS sim/scenario)
orrery_executable(k8s_scheduler_bench SOURCES bench/k8s_scheduler/bench.cpp DEPS sim/scenario)
set_target_properties(k8s_scheduler_bench PROPERTIES EXCLUDE_FROM_ALL TRUE)
orrery_executable(k8s_scale_bench SOURCES bench/k8s_scale/bench.cpp DEPS sim/scenario sim/k8s/check third_party::fmt)
set_target_properties(k8s_scale_bench PROPERTIES EXCLUDE_FROM_ALL TRUE)
# The same, where libnghttp2-dev is installed: HPACK and framing beside it.
find_library(nghttp2_library nghttp2)
find_path(nghttp2_include nghttp2/nghttp2.h)
if(nghttp2_library AND nghttp2_include)
  orrery_executable(http2_bench SOURCES bench/http2/http2_bench.cpp DEPS sim/scenario "${nghttp2_library}")
  set_target_properties(http2_bench PROPERTIES EXCLUDE_FROM_ALL TRUE)
endif()

# Decodes a public corpus of HPACK; hpack_corpus_test.py runs it.
orrery_executable(hpack_corpus SOURCES http2/hpack_corpus.cpp DEPS sim/scenario)

set(builds "${orrery_SOURCE_DIR}/build")

# A test of a whole process; `./orrery test --long` (ORRERY_LONG=1) makes some of them longer.
function(orrery_test name)
  add_test(NAME ${name} COMMAND ${ARGN} WORKING_DIRECTORY "${orrery_BINARY_DIR}")
  set_tests_properties(${name} PROPERTIES
    TIMEOUT 3000
    SKIP_RETURN_CODE 77
    ENVIRONMENT "ORRERY_BUILDS=${builds};ASAN_OPTIONS=detect_stack_use_after_return=0"
  )
endfunction()

set(quiet --colour-mode none --rng-seed 1)
foreach(preset native asan)
  orrery_test(unit.engine.${preset} "${builds}/${preset}/bin/engine_tests" ${quiet})
endforeach()
orrery_test(unit.sim.native "${builds}/native/bin/orrery_tests" ${quiet})
orrery_test(unit.app.native "${builds}/native/bin/app_tests" ${quiet})
orrery_test(unit.k8s.native "${builds}/native/bin/k8s_tests" ${quiet})
orrery_test(unit.engine.wasm node "${builds}/wasm/bin/engine_tests.js" ${quiet})
function(orrery_long_test name)
  orrery_test(${name} sh "${CMAKE_CURRENT_SOURCE_DIR}/long_only.sh" ${ARGN})
endfunction()
foreach(preset clang asan-gcc)
  foreach(part engine:engine_tests sim:orrery_tests k8s:k8s_tests)
    string(REPLACE ":" ";" pair "${part}")
    list(GET pair 0 name)
    list(GET pair 1 program)
    orrery_long_test(unit.${name}.${preset} "${builds}/${preset}/bin/${program}" ${quiet})
  endforeach()
endforeach()
orrery_long_test(unit.sim.asan "${builds}/asan/bin/orrery_tests" ${quiet})
orrery_long_test(unit.k8s.asan "${builds}/asan/bin/k8s_tests" ${quiet})
orrery_long_test(unit.sim.wasm node "${builds}/wasm/bin/orrery_tests.js" ${quiet})
orrery_long_test(unit.k8s.wasm node "${builds}/wasm/bin/k8s_tests.js" ${quiet})

foreach(script
    cli/bad_input_test
    cli/docs_test
    cli/go_http_test
    cli/grpc_client_test
    cli/grpcurl_test
    cli/http_clients_test
    cli/kubectl_test
    cli/run_test
    cli/serve_api_test
    cli/serve_test
    cli/package_test
    cli/verdict_test
    cli/writes_test
    conformance/go/conformance_test
    conformance/go/gallery_test
    conformance/go/seed_test
    cross_build/accept_test
    cross_build/hash_test
    cross_build/outline_test
    fuzz/fuzz_test
    fuzz/semantics_test
    http2/hpack_corpus_test
    k8s/explore_test
    style/lint_test
    style/source_test
    symbols/writable_globals_test
)
  string(REGEX REPLACE "_test$" "" name "${script}")
  string(REPLACE "/" "." name "${name}")
  orrery_test(${name} "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/${script}.py")
endforeach()

# What needs Go and its modules, which take minutes to fetch and build.
foreach(name go_protobuf go_scheduler)
  orrery_long_test(k8s.${name} "${Python3_EXECUTABLE}" "${CMAKE_CURRENT_SOURCE_DIR}/k8s/${name}_test.py")
endforeach()

# The page of a project with programs of its own, for which all is built anew.
orrery_long_test(browser.own_page node --test "${CMAKE_CURRENT_SOURCE_DIR}/browser/own_page_test.mjs")
set_tests_properties(browser.own_page PROPERTIES RUN_SERIAL TRUE)

# Whatever people may have kept from earlier releases.
orrery_test(released bash "${CMAKE_CURRENT_SOURCE_DIR}/released/check.sh" "${builds}/native/bin/orrery"
  "${CMAKE_CURRENT_SOURCE_DIR}/released")

# The page in Debian's Chromium, and the same app in a window of its own under a virtual screen.
foreach(script playground workspace people links gallery measures soak desktop offline)
  orrery_test(browser.${script} node --test "${CMAKE_CURRENT_SOURCE_DIR}/browser/${script}_test.mjs")
endforeach()
set_tests_properties(browser.soak PROPERTIES TIMEOUT 4200)
set_tests_properties(browser.playground browser.workspace browser.people browser.links browser.gallery
  browser.measures browser.soak browser.desktop
  cross_build.hash PROPERTIES RUN_SERIAL TRUE)
