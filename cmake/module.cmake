# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# A module is a folder under src/ with a line in src/MODULES:
#   path | level | kind | libraries | sentence
# Its *.cpp become the library module_<path>, its *_test.cpp the test <path>, its *_bench.cpp the program bench_<path>,
# its *_fuzz.cpp the program fuzz_<path> (presets fuzz and coverage); the test replays their corpora (fuzz/). Adding a
# file edits no CMake; adding a module adds one line to src/MODULES.
# A *_ifma.cpp is compiled for AVX-512 IFMA, a *_fma512.cpp for AVX-512 without it, a *_fma.cpp for AVX2 and FMA, whatever the
# rest is compiled for: their callers ask the CPU first. Only x86-64 has these instructions and these sources.
# A module links every module of a lower level that tools/modules lets it include; what it does not use costs nothing.

function(module_layer path out)
  string(REGEX MATCH "^[^/]+" layer ${path})
  if(layer STREQUAL "computing" OR layer STREQUAL "storage")
    set(layer "state")            # computing and storage are one side of the dependency rule
  endif()
  set(${out} ${layer} PARENT_SCOPE)
endfunction()

configure_file(${CMAKE_SOURCE_DIR}/cmake/source_dir.cpp.in ${CMAKE_BINARY_DIR}/source_dir.cpp)
add_library(source_dir STATIC EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/source_dir.cpp)
target_include_directories(source_dir PRIVATE ${CMAKE_SOURCE_DIR}/src)

# What a module's fuzz targets are linked with: libFuzzer, or the tests.
if(HANSE_FUZZ)
  add_library(fuzz_entry OBJECT EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/fuzz/libfuzzer_entry.cpp ${CMAKE_SOURCE_DIR}/fuzz/memory_meter.cpp)
  target_link_libraries(fuzz_entry PUBLIC OpenSSL::Crypto)
  target_include_directories(fuzz_entry PUBLIC ${CMAKE_SOURCE_DIR}/src ${CMAKE_SOURCE_DIR})
endif()
add_library(replay_corpus OBJECT EXCLUDE_FROM_ALL ${CMAKE_SOURCE_DIR}/fuzz/replay_corpus.cpp ${CMAKE_SOURCE_DIR}/fuzz/memory_meter.cpp)
target_include_directories(replay_corpus PUBLIC ${CMAKE_SOURCE_DIR}/src ${CMAKE_SOURCE_DIR})
target_link_libraries(replay_corpus PRIVATE GTest::gtest OpenSSL::Crypto)

# Coverage of the decoders alone: everything else is compiled as in the release.
if(HANSE_COVERAGE)
  file(STRINGS ${CMAKE_SOURCE_DIR}/fuzz/decoders decoders REGEX "\\.cpp$")
  file(GLOB_RECURSE fuzzers CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/*_fuzz.cpp)
  list(TRANSFORM decoders PREPEND ${CMAKE_SOURCE_DIR}/)
  set_source_files_properties(${decoders} ${fuzzers} PROPERTIES SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS "-O0;--coverage")
  add_link_options(--coverage)
endif()

# These modules' tests compute little, so optimising them would take longer than running them.
set(HANSE_UNOPTIMISED_TESTS "^(os$|keys$|access_(net|port|auth|gateway|amop|site|sdk)$|fabric_|management_)")

set(HANSE_MODULES "")
file(STRINGS ${CMAKE_SOURCE_DIR}/src/MODULES module_lines REGEX "^[a-z]")
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/MODULES)

foreach(line IN LISTS module_lines)
  string(REPLACE "|" ";" columns "${line}")
  list(TRANSFORM columns STRIP)
  list(GET columns 0 path)
  list(GET columns 1 level)
  list(GET columns 2 kind)
  list(GET columns 3 libraries)
  string(REPLACE "," ";" libraries "${libraries}")
  list(TRANSFORM libraries STRIP)
  if(path STREQUAL "sim")
    set(folder ${CMAKE_SOURCE_DIR}/sim)
  else()
    set(folder ${CMAKE_SOURCE_DIR}/src/${path})
  endif()
  string(REPLACE "/" "_" name ${path})
  module_layer(${path} layer)

  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${folder}/*.cpp)
  # A folder that has a line of its own in src/MODULES is not part of the module above it.
  foreach(other_line IN LISTS module_lines)
    string(REGEX MATCH "^[^| ]+" other ${other_line})
    if(other MATCHES "^${path}/")
      list(FILTER sources EXCLUDE REGEX "${folder}/.*" )
      file(GLOB sources CONFIGURE_DEPENDS ${folder}/*.cpp)
    endif()
  endforeach()
  list(FILTER sources EXCLUDE REGEX "/sim/channel/")   # a library of its own: planted_cores.cmake
  set(tests ${sources})
  set(benches ${sources})
  set(fuzzers ${sources})
  set(mains ${sources})
  list(FILTER tests INCLUDE REGEX "_test\\.cpp$")
  list(FILTER benches INCLUDE REGEX "_bench\\.cpp$")
  list(FILTER fuzzers INCLUDE REGEX "_fuzz\\.cpp$")
  list(FILTER sources EXCLUDE REGEX "(_test|_bench|_fuzz|_main)\\.cpp$")
  if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
    list(FILTER sources EXCLUDE REGEX "_(ifma|fma512|fma)\\.cpp$")
  endif()
  # The FMA engines round towards zero. Without -frounding-math, a compiler may round a product of constants to nearest.
  foreach(instructions IN ITEMS "ifma -mavx512f -mavx512dq -mavx512ifma" "fma512 -mavx512f -mavx512dq -frounding-math"
                                "fma -mavx2 -mfma -mtune=haswell -frounding-math")
    string(REPLACE " " ";" flags "${instructions}")
    list(POP_FRONT flags suffix)
    list(APPEND flags ${HANSE_SIMD_FLAGS})
    set(special_sources ${sources})
    list(FILTER special_sources INCLUDE REGEX "_${suffix}\\.cpp$")
    set_source_files_properties(${special_sources} PROPERTIES SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS   # gcc 12 warns of what its own intrinsics leave undefined
      "${flags};-Wno-uninitialized;-Wno-maybe-uninitialized")
  endforeach()

  set(links "")
  foreach(lower IN LISTS HANSE_MODULES)
    get_property(lower_level GLOBAL PROPERTY level_${lower})
    get_property(lower_layer GLOBAL PROPERTY layer_${lower})
    if(lower_level LESS level AND (lower_layer MATCHES "^(base|os|crypto|keys|codec|protocol)$" OR lower_layer STREQUAL layer
       OR path MATCHES "^(node|management|fabric)/"))
      list(PREPEND links module_${lower})
    endif()
  endforeach()
  if(NOT path MATCHES "^(fabric/.*|server/process|admin/channels|apps/export/channel|cli)$")
    list(FILTER links EXCLUDE REGEX "^module_fabric_")
  elseif(layer STREQUAL "fabric")
    list(FILTER links EXCLUDE REGEX "^module_management_")
  endif()
  if(path STREQUAL "sim")
    list(PREPEND links planted_host planted_cores)   # instead of node and scheduling: one build of them in one program
  endif()

  compile_together(module_${name} sources)
  if(sources)
    add_library(module_${name} STATIC ${sources})
    set(scope PUBLIC)
  else()
    add_library(module_${name} INTERFACE)
    set(scope INTERFACE)
  endif()
  target_include_directories(module_${name} ${scope} ${CMAKE_SOURCE_DIR}/src ${CMAKE_SOURCE_DIR})
  target_link_libraries(module_${name} ${scope} ${links} ${libraries})
  if(kind STREQUAL "core" AND sources)
    target_compile_options(module_${name} PRIVATE -fno-exceptions)
  endif()

  if(tests)
    # Its words check each step themselves; optimised or with sanitizers besides gcc takes minutes for it.
    set(checked_tests ${tests})
    list(FILTER checked_tests INCLUDE REGEX "simd/walk_test\\.cpp$")
    set_source_files_properties(${checked_tests} PROPERTIES SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS "-O0;-fno-sanitize=all")
    set(test_sources ${tests} ${fuzzers})
    compile_together(${name}_test test_sources)
    add_executable(${name}_test ${test_sources})
    if(CMAKE_BUILD_TYPE STREQUAL "Release" AND name MATCHES ${HANSE_UNOPTIMISED_TESTS})
      target_compile_options(${name}_test PRIVATE -O0)
    elseif(CMAKE_BUILD_TYPE STREQUAL "Release")
      target_compile_options(${name}_test PRIVATE -O1 $<$<CXX_COMPILER_ID:GNU>:-Wno-stringop-overread>)   # they run once; it saves a third of their build
    endif()
    target_link_libraries(${name}_test PRIVATE module_${name} ${links} source_dir GTest::gtest_main)
    if(fuzzers)
      target_link_libraries(${name}_test PRIVATE replay_corpus)
    endif()
    add_test(NAME ${path} COMMAND ${name}_test)
  endif()
  if(benches)
    add_executable(bench_${name} EXCLUDE_FROM_ALL ${benches})
    target_link_libraries(bench_${name} PRIVATE module_${name} ${links} benchmark::benchmark_main)
  endif()
  if(HANSE_FUZZ AND fuzzers)
    add_executable(fuzz_${name} EXCLUDE_FROM_ALL ${fuzzers})
    target_link_libraries(fuzz_${name} PRIVATE fuzz_entry module_${name} ${links})
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  endif()

  set_property(GLOBAL PROPERTY level_${name} ${level})
  set_property(GLOBAL PROPERTY kind_${name} ${kind})
  set_property(GLOBAL PROPERTY layer_${name} ${layer})
  list(APPEND HANSE_MODULES ${name})
endforeach()

# Nearly all of the binary is resident in each node, so code that rarely runs is optimised for size.
set(HANSE_SMALL_MODULES ${HANSE_MODULES})
list(FILTER HANSE_SMALL_MODULES INCLUDE REGEX "^(management_|fabric_ca$)")
list(FILTER HANSE_SMALL_MODULES EXCLUDE REGEX "^management_(tabular|reconcile|export_(model|sql|streams|mapping|group))$")
foreach(module IN LISTS HANSE_SMALL_MODULES)
  target_compile_options(module_${module} PRIVATE $<$<CONFIG:Release>:-Os>)
endforeach()
