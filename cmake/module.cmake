# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The libraries and programs of each module in src/MODULES. tools/build_plan.py sorts a module's sources by their names:
#
#   *.cpp          the library module_NAME
#   *_test.cpp     the program NAME_test, which CTest runs under the module's path
#   *_bench.cpp    the program bench_NAME
#   *_fuzz.cpp     the program fuzz_NAME in the preset fuzz; the test program replays their corpora
#   *_ifma.cpp, *_fma512.cpp, *_fma.cpp    x86-64 code for AVX-512 IFMA, AVX-512 and AVX2; callers check the CPU first

option(HANSE_TOGETHER "compile several sources as one translation unit" ON)

configure_file(${CMAKE_SOURCE_DIR}/cmake/source_dir.cpp.in ${CMAKE_BINARY_DIR}/source_dir.cpp)
add_library(source_dir STATIC EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/source_dir.cpp)

# Fuzz targets are linked with libFuzzer, or with the tests.
if(HANSE_FUZZ)
  add_library(fuzz_entry OBJECT EXCLUDE_FROM_ALL fuzz/libfuzzer_entry.cpp fuzz/memory_meter.cpp)
  target_link_libraries(fuzz_entry INTERFACE OpenSSL::Crypto)
endif()
add_library(replay_corpus OBJECT EXCLUDE_FROM_ALL fuzz/replay_corpus.cpp fuzz/memory_meter.cpp)
target_link_libraries(replay_corpus INTERFACE OpenSSL::Crypto)

# Only the decoders are instrumented for coverage.
if(HANSE_COVERAGE)
  file(STRINGS ${CMAKE_SOURCE_DIR}/fuzz/decoders decoders REGEX "\\.cpp$")
  file(GLOB_RECURSE fuzzers ${CMAKE_SOURCE_DIR}/src/*_fuzz.cpp)
  set_source_files_properties(${decoders} ${fuzzers} PROPERTIES SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS "-O0;--coverage")
  add_link_options(--coverage)
endif()

# The FMA engines round towards zero. Without -frounding-math, a compiler may round a product of constants to nearest.
set(simd_flags_ifma -mavx512f -mavx512dq -mavx512ifma)
set(simd_flags_fma512 -mavx512f -mavx512dq -frounding-math)
set(simd_flags_fma -mavx2 -mfma -mtune=haswell -frounding-math)

function(set_simd_flags source)
  string(REGEX REPLACE ".*_([a-z0-9]+)\\.cpp$" "\\1" suffix ${source})
  # GCC 12 warns about values that its own intrinsics leave undefined.
  set(flags ${simd_flags_${suffix}} ${HANSE_SIMD_FLAGS} $<$<CXX_COMPILER_ID:GNU>:-Wno-uninitialized>)
  set_source_files_properties(${source} PROPERTIES SKIP_PRECOMPILE_HEADERS ON COMPILE_OPTIONS "${flags}")
endfunction()

# HOT, PLANTED and SIMD sources are optimised, and COLD ones are not. PLANTED sources are compiled once more for the
# simulator, with the injected bugs of src/base/plant.hpp.
function(add_module path)
  cmake_parse_arguments(arg "" "KIND;HEADER;TEST_HEADER;TEST_LEVEL"
                        "USES;TESTS_USE;LIBRARIES;HOT;PLANTED;SIMD;COLD;TESTS;FUZZERS;BENCHES" ${ARGN})
  string(REPLACE "/" "_" name ${path})
  set(header ${arg_HEADER})
  if(arg_KIND STREQUAL "core")
    set(header core)
  elseif(name STREQUAL "net")
    set(header asio)
  endif()

  set(hot_objects "")
  if(arg_HOT OR arg_PLANTED)
    add_library(hot_${name} OBJECT EXCLUDE_FROM_ALL ${arg_HOT} ${arg_PLANTED} ${arg_SIMD})
    compile_as(hot_${name} hot ${header})
    set(hot_objects $<TARGET_OBJECTS:hot_${name}>)
    set_property(GLOBAL APPEND PROPERTY hot_targets hot_${name})
  endif()
  foreach(source IN LISTS arg_SIMD)
    set_simd_flags(${source})
  endforeach()
  if(arg_PLANTED)
    add_library(planted_${name} OBJECT EXCLUDE_FROM_ALL ${arg_PLANTED})
    compile_as(planted_${name} hot ${header})
    target_compile_definitions(planted_${name} PRIVATE HANSE_PLANTS)
    set_property(GLOBAL APPEND PROPERTY planted_objects $<TARGET_OBJECTS:planted_${name}>)
  endif()

  if(hot_objects OR arg_COLD)
    add_library(module_${name} STATIC ${hot_objects} ${arg_COLD})
  else()
    add_library(module_${name} INTERFACE)
  endif()
  if(arg_COLD)
    compile_as(module_${name} cold ${header})
  endif()
  # Compiling needs nothing from a dependency, so only programs wait for it.
  target_link_libraries(module_${name} INTERFACE ${arg_USES} ${arg_LIBRARIES})

  set(tested module_${name} ${arg_TESTS_USE})
  if(arg_TESTS)
    add_executable(${name}_test ${arg_TESTS})
    compile_as(${name}_test ${arg_TEST_LEVEL} ${arg_TEST_HEADER} TESTS)
    target_link_libraries(${name}_test PRIVATE ${tested} source_dir GTest::gtest_main)
    # The linker keeps the first copy of a template, and RocksDB would otherwise call a test's unoptimised std::string.
    target_link_options(${name}_test PRIVATE $<TARGET_OBJECTS:shared_templates>)
    if(arg_FUZZERS)
      target_link_libraries(${name}_test PRIVATE replay_corpus)
    endif()
    hanse_test(quick ${path} ${name}_test)
  endif()
  if(arg_BENCHES)
    add_executable(bench_${name} EXCLUDE_FROM_ALL ${arg_BENCHES})
    compile_as(bench_${name} hot ${arg_HEADER})
    target_link_libraries(bench_${name} PRIVATE ${tested} benchmark::benchmark_main)
  endif()
  if(HANSE_FUZZ AND arg_FUZZERS)
    add_executable(fuzz_${name} EXCLUDE_FROM_ALL ${arg_FUZZERS})
    compile_as(fuzz_${name} hot ${arg_HEADER})
    target_link_libraries(fuzz_${name} PRIVATE fuzz_entry ${tested})
    target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  endif()
endfunction()

# CMake runs again when a source is added or removed, but not when one is edited.
file(GLOB_RECURSE module_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/*.cpp ${CMAKE_SOURCE_DIR}/sim/*.cpp)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
             src/MODULES tools/build_plan.py tools/module_list.py tools/together.py)
execute_process(COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_SOURCE_DIR}/tools/build_plan.py ${CMAKE_BINARY_DIR}/units
                        ${CMAKE_SYSTEM_PROCESSOR} ${HANSE_TOGETHER} COMMAND_ERROR_IS_FATAL ANY)
include(${CMAKE_BINARY_DIR}/units/modules.cmake)
