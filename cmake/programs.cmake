# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# What a person starts: the product (`hanse`), the simulator (`hanse-sim`) and Ethereum's state tests (`hanse-statetest`).
if(EXISTS ${CMAKE_SOURCE_DIR}/src/program/hanse_main.cpp)
  add_executable(hanse src/program/hanse_main.cpp)
  add_dependencies(hanse kit)
  # glibc's malloc takes longer the longer a node runs; the sanitizers bring their own.
  target_link_libraries(hanse PRIVATE module_management_cli $<$<CONFIG:Release>:PkgConfig::jemalloc>)
  # Packages for other systems than the Debian that it is built on carry its libraries there, ahead of LD_LIBRARY_PATH. A build
  # id would also stand for the symbols, which packages leave out and in which two builds of a commit may differ.
  set_target_properties(hanse PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR} BUILD_RPATH "$ORIGIN/../lib/hanse")
  target_link_options(hanse PRIVATE -Wl,--disable-new-dtags -Wl,--build-id=none)
  target_link_options(hanse PRIVATE $<$<CONFIG:Release>:LINKER:--gc-sections>)
  if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")   # Debian 12's linker packs them for no other
    target_link_options(hanse PRIVATE LINKER:-z,pack-relative-relocs)
  endif()
  if(CMAKE_BUILD_TYPE STREQUAL "Release")
    # Of a template that many sources compile the linker keeps the first copy, which must not be a small and slow one.
    set(fast_modules ${HANSE_MODULES})
    list(REMOVE_ITEM fast_modules program sim ${HANSE_SMALL_MODULES})
    list(REVERSE fast_modules)
    list(TRANSFORM fast_modules REPLACE ".+" "$<TARGET_FILE:module_\\0>")
    target_link_options(hanse PRIVATE LINKER:--whole-archive ${fast_modules} LINKER:--no-whole-archive)
  endif()
endif()
if(EXISTS ${CMAKE_SOURCE_DIR}/sim/hanse_sim_main.cpp)
  set(signature_cache ${CMAKE_SOURCE_DIR}/sim/whole/signature_cache_main.cpp)
  add_executable(hanse-sim sim/hanse_sim_main.cpp ${signature_cache})
  file(STRINGS ${signature_cache} cached_functions REGEX "^ +\"_ZN")
  list(TRANSFORM cached_functions REPLACE "^ +\"(.*)\"$" "LINKER:--wrap=\\1")
  target_link_options(hanse-sim PRIVATE ${cached_functions})
  # Fabric's lower modules as objects: as targets they would bring the product's cores, which have no plants.
  target_sources(hanse-sim PRIVATE $<TARGET_OBJECTS:module_fabric_config> $<TARGET_OBJECTS:module_fabric_policy>
                 $<TARGET_OBJECTS:module_fabric_msp> $<TARGET_OBJECTS:module_fabric_wire>)
  target_link_libraries(hanse-sim PRIVATE channel_world module_sim $<$<CONFIG:Release>:PkgConfig::jemalloc>)
  set_target_properties(hanse-sim PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
endif()
set(state_tests tests/conformance/ethereum/state)
add_executable(hanse-statetest ${state_tests}/hanse_statetest_main.cpp ${state_tests}/case.cpp ${state_tests}/run_file.cpp
               ${state_tests}/trace_lines.cpp)
target_link_libraries(hanse-statetest PRIVATE module_computing_tracing module_computing_vm module_storage_commitment CLI11::CLI11 nlohmann_json::nlohmann_json)
set_target_properties(hanse-statetest PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

add_executable(hanse-random-blocks EXCLUDE_FROM_ALL tests/proofs/random_blocks_main.cpp)
target_link_libraries(hanse-random-blocks PRIVATE module_storage_commitment)
set_target_properties(hanse-random-blocks PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

# The device of the tests of keys in hardware. They load copies of it, which must not share their variables.
add_library(test-device MODULE tests/device/sdf.cpp tests/device/pkcs11.cpp)
target_include_directories(test-device PRIVATE ${CMAKE_SOURCE_DIR} ${P11_KIT_HEADERS})
# Its handles are void* to the caller, as in any C library.
target_compile_options(test-device PRIVATE $<$<CXX_COMPILER_ID:Clang>:-fno-sanitize=function>)
target_link_libraries(test-device PRIVATE OpenSSL::Crypto)
set_target_properties(test-device PROPERTIES PREFIX "" CXX_VISIBILITY_PRESET hidden)
add_dependencies(keys_test test-device)
add_dependencies(node_group_test test-device)

# They read options and call: half of their compilation would be to optimise the templates of CLI11.
set_source_files_properties(sim/hanse_sim_main.cpp tests/conformance/ethereum/state/hanse_statetest_main.cpp
                            src/program/hanse_main.cpp PROPERTIES COMPILE_OPTIONS -O1)
