# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The product (`hanse`), the simulator (`hanse-sim`) and the programs that end-to-end tests run.

# Of a template that several sources instantiate, the linker keeps the first copy, so the optimised objects come first.
get_property(hot_objects GLOBAL PROPERTY hot_targets)
list(REMOVE_ITEM hot_objects hot_sim)
list(TRANSFORM hot_objects REPLACE ".+" "$<TARGET_OBJECTS:\\0>")
add_library(hanse_main OBJECT EXCLUDE_FROM_ALL src/program/hanse_main.cpp)
compile_as(hanse_main cold admin)
add_executable(hanse $<TARGET_OBJECTS:shared_templates> ${hot_objects} $<TARGET_OBJECTS:hanse_main>)
add_dependencies(hanse kit)
# glibc's malloc takes longer the longer a node runs; the sanitizers bring their own.
target_link_libraries(hanse PRIVATE $<$<CONFIG:Release>:PkgConfig::jemalloc> module_program)
# Packages for other systems than the Debian that it is built on carry its libraries there, ahead of LD_LIBRARY_PATH. A build
# id would also stand for the symbols, which packages leave out and in which two builds of a commit may differ.
set_target_properties(hanse PROPERTIES LINKER_LANGUAGE CXX BUILD_RPATH "$ORIGIN/../lib/hanse")
target_link_options(hanse PRIVATE -Wl,--disable-new-dtags -Wl,--build-id=none)
target_link_options(hanse PRIVATE LINKER:--export-dynamic-symbol=EVP_md2)   # src/program/hanse_main.cpp says why
target_link_options(hanse PRIVATE $<$<CONFIG:Release>:LINKER:--gc-sections>)
if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")   # Debian 12's linker packs them for no other
  target_link_options(hanse PRIVATE LINKER:-z,pack-relative-relocs)
endif()

# The objects with injected bugs define everything that their counterparts in the libraries do, so those are not linked.
# No other program may contain them.
set(signature_cache sim/whole/signature_cache_main.cpp)
add_executable(hanse-sim sim/hanse_sim_main.cpp ${signature_cache})
compile_as(hanse-sim hot ledger)
file(STRINGS ${signature_cache} cached_functions REGEX "^ +\"_ZN")
list(TRANSFORM cached_functions REPLACE "^ +\"(.*)\"$" "LINKER:--wrap=\\1")
target_link_options(hanse-sim PRIVATE ${cached_functions})
target_link_libraries(hanse-sim PRIVATE $<$<CONFIG:Release>:PkgConfig::jemalloc> module_sim)
get_property(planted_objects GLOBAL PROPERTY planted_objects)
target_sources(module_sim INTERFACE ${planted_objects})
target_compile_definitions(module_sim INTERFACE HANSE_PLANTS)
target_compile_definitions(hot_sim PRIVATE HANSE_PLANTS)

set(state_tests tests/conformance/ethereum/state)
add_executable(hanse-statetest ${state_tests}/hanse_statetest_main.cpp ${state_tests}/case.cpp ${state_tests}/run_file.cpp
               ${state_tests}/trace_lines.cpp)
compile_as(hanse-statetest hot ledger)
target_link_libraries(hanse-statetest PRIVATE module_computing_tracing module_computing_vm module_storage_commitment)

add_executable(hanse-random-blocks EXCLUDE_FROM_ALL tests/proofs/random_blocks_main.cpp)
compile_as(hanse-random-blocks hot ledger)
target_link_libraries(hanse-random-blocks PRIVATE module_storage_commitment)

# The device of the tests of keys in hardware. They load copies of it, which must not share their variables.
add_library(test-device MODULE tests/device/sdf.cpp tests/device/pkcs11.cpp)
# Its handles are void* to the caller, as in any C library.
target_compile_options(test-device PRIVATE $<$<CXX_COMPILER_ID:Clang>:-fno-sanitize=function>)
target_link_libraries(test-device PRIVATE OpenSSL::Crypto)
set_target_properties(test-device PROPERTIES PREFIX "" CXX_VISIBILITY_PRESET hidden)
add_dependencies(keys_test test-device)
add_dependencies(node_group_test test-device)
