# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# What a person starts: the product (`hanse`), the simulator (`hanse-sim`) and Ethereum's state tests (`hanse-statetest`).
if(EXISTS ${CMAKE_SOURCE_DIR}/src/program/hanse_main.cpp)
  add_executable(hanse src/program/hanse_main.cpp)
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
add_executable(hanse-statetest tests/conformance/ethereum/state/hanse_statetest_main.cpp tests/conformance/ethereum/state/case.cpp tests/conformance/ethereum/state/run_file.cpp
               tests/conformance/ethereum/state/trace_lines.cpp)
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

# What a script can check of the project itself.
add_test(NAME tools/modules COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/modules)
add_test(NAME tools/tidy COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/tidy)
add_test(NAME tools COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/tools_test)

# Fabric's messages in src/fabric/wire, compared with the published ones.
add_test(NAME fabric/wire/descriptors COMMAND ${CMAKE_SOURCE_DIR}/tests/conformance/fabric/descriptors.mjs)
set_tests_properties(fabric/wire/descriptors PROPERTIES RESOURCE_LOCK chains)   # system/fabric installs the same packages

# Every test of the façades once more, with the codec of a site between them and the node.
add_test(NAME access/rpc/encoded COMMAND access_rpc_test)
set_tests_properties(access/rpc/encoded PROPERTIES ENVIRONMENT HANSE_PORT=encoded)

# The simulator: some hundred seeds of each size, and proof that it can see.
if(TARGET hanse-sim AND TARGET hanse)
  add_test(NAME sim/seeds COMMAND hanse-sim --seeds 3000 --twice-every 50)
  add_test(NAME sim/seven COMMAND hanse-sim --seeds 500 --nodes 7)
  add_test(NAME sim/byzantine COMMAND hanse-sim --byzantine-only --seeds 1500)
  add_test(NAME sim/lost_quorum COMMAND hanse-sim --lost-quorum --seeds 1000 --twice-every 50)
  add_test(NAME sim/raft COMMAND hanse-sim --consensus raft --seeds 3000 --twice-every 50 --all-probes)
  add_test(NAME sim/rpbft COMMAND hanse-sim --consensus rpbft --seeds 1000 --twice-every 50)
  add_test(NAME sim/whole_raft COMMAND hanse-sim --whole --consensus raft --seeds 300 --threads 1 --twice-every 50)
  add_test(NAME sim/channel COMMAND hanse-sim --channel --seeds 150 --threads 1 --twice-every 20)
  add_test(NAME sim/channel_byzantine COMMAND hanse-sim --channel --byzantine-only --seeds 100 --threads 1 --twice-every 20)
  add_test(NAME sim/channel_raft COMMAND hanse-sim --channel --consensus raft --seeds 160 --threads 1 --twice-every 20)
  add_test(NAME sim/channel_of_three COMMAND hanse-sim --channel --consensus raft --nodes 3 --seeds 100 --threads 1)
  foreach(plant commit_not_durable no_ancestor_rule mix_views run_twice left_out_forgotten raft_vote_twice raft_half_is_majority
          lost_disk_votes epoch_end_ignored epoch_end_not_durable nested_unchecked prepare_without_parent sync_unchecked
          any_view_prepared votes_below_base strangers_count raft_any_log_wins raft_old_vote_counts)
    add_test(NAME sim/channel_${plant} COMMAND hanse-sim --channel --plant ${plant} --threads 1)
  endforeach()
  add_test(NAME sim/restored_nonce COMMAND hanse-sim --seed 717062)   # a leader seals upon proposals that it restored
  add_test(NAME sim/clocks_set_right COMMAND hanse-sim --seed 535865)   # most clocks jumped ahead and back
  add_test(NAME sim/plants COMMAND ${CMAKE_SOURCE_DIR}/tests/sim/plants $<TARGET_FILE:hanse-sim> $<TARGET_FILE:hanse>)
  add_test(NAME sim/whole COMMAND hanse-sim --whole --seeds 600 --threads 1 --twice-every 50)
  add_test(NAME sim/whole_standbys COMMAND hanse-sim --whole --standbys --seeds 300 --threads 1 --twice-every 50 --all-probes)
  add_test(NAME sim/whole_rotation COMMAND hanse-sim --whole --consensus rpbft --seeds 60 --threads 1 --twice-every 20)
  add_test(NAME sim/lost_body COMMAND hanse-sim --whole --seed 700109)   # a body is dropped while it arrives once more
  add_test(NAME sim/needed_clock COMMAND hanse-sim --whole --standbys --seed 9938)   # every quorum needs a sealer that is a day behind
  add_test(NAME sim/removed_behind COMMAND hanse-sim --whole --seed 7969)   # a group stands still after a removal
  add_test(NAME sim/old_statuses COMMAND hanse-sim --whole --seed 43020)   # a site sends them again and again
  add_test(NAME sim/observers_backlog COMMAND hanse-sim --consensus rpbft --seed 34795)   # which no sealer knows
  add_test(NAME sim/whole_plants COMMAND ${CMAKE_SOURCE_DIR}/tests/sim/plants $<TARGET_FILE:hanse-sim> $<TARGET_FILE:hanse> --whole)
  set_tests_properties(sim/seeds sim/seven sim/byzantine sim/lost_quorum sim/plants sim/whole_plants PROPERTIES RUN_SERIAL ON TIMEOUT 1200)   # on all cores
  set_tests_properties(sim/whole sim/lost_body PROPERTIES COST 1000 TIMEOUT 1200)
endif()

set_tests_properties(storage/ledger PROPERTIES COST 1000)   # the longest begins first, beside the others

# Without the archive of tests it says so and passes.
add_test(NAME system/statetests COMMAND ${CMAKE_SOURCE_DIR}/tests/e2e/statetests.mjs --sample)
set_tests_properties(system/statetests PROPERTIES ENVIRONMENT HANSE_STATETEST=$<TARGET_FILE:hanse-statetest> TIMEOUT 1200)

# Short whole-system runs: real processes, a real client. The long ones are `./dev accept NAME`. Their bounds on time are
# for people with a quiet machine; here they only catch what hangs, so one runs beside unit tests.
if(TARGET hanse)
  function(hanse_acceptance_test name)
    add_test(NAME system/${name} COMMAND ${CMAKE_SOURCE_DIR}/tests/e2e/${name}.mjs ${ARGN})
    set_tests_properties(system/${name} PROPERTIES ENVIRONMENT HANSE=$<TARGET_FILE:hanse> RESOURCE_LOCK chains TIMEOUT 600 SKIP_RETURN_CODE 77)
  endfunction()
  hanse_acceptance_test(crash --rounds 3 --start-up-ms 60000)
  hanse_acceptance_test(failover --rounds 1 --gap-ms 60000)
  hanse_acceptance_test(raft)
  hanse_acceptance_test(recovery --syscalls rename --stride 19)
  hanse_acceptance_test(groups)
  hanse_acceptance_test(usage)
  hanse_acceptance_test(proofs)
  hanse_acceptance_test(privacy --sample)
  hanse_acceptance_test(snapshot)
  hanse_acceptance_test(archive)
  hanse_acceptance_test(encryption --quick 1)
  hanse_acceptance_test(lifecycle --groups 3)
  hanse_acceptance_test(tracers)
  hanse_acceptance_test(calls --form pro)
  hanse_acceptance_test(intruders)
  hanse_acceptance_test(abuse)
  hanse_acceptance_test(histories --runs 2)
  hanse_acceptance_test(admission)
  hanse_acceptance_test(pool)
  hanse_acceptance_test(released --stored)
  hanse_acceptance_test(fisco --sample)
  hanse_acceptance_test(sm)
  hanse_acceptance_test(rules)
  hanse_acceptance_test(operations --kills 4)
  hanse_acceptance_test(random-operations --networks 1 --steps 6)
  hanse_acceptance_test(quorum-checks)
  hanse_acceptance_test(governance)
  hanse_acceptance_test(certificates --rounds 1)
  hanse_acceptance_test(pki --stride 3)
  hanse_acceptance_test(organisations --stages grow,join,remove --seconds 0 --gap-ms 60000)
  hanse_acceptance_test(committee)
  hanse_acceptance_test(wrong-pin --device $<TARGET_FILE:test-device>)
  hanse_acceptance_test(hardware-keys --quick --device $<TARGET_FILE:test-device>)
  hanse_acceptance_test(topics)
  hanse_acceptance_test(light)
  hanse_acceptance_test(origins)
  hanse_acceptance_test(couchdb --seeds 3 --queries 200)
  hanse_acceptance_test(fabric --kills 2 --ready-ms 60000 --skip timeouts,upgrade)
  hanse_acceptance_test(services --stages sessions,nodes,mistakes,mixed --txs 6000 --wait-ms 60000)
  hanse_acceptance_test(max --stages kills,growing,disasters,mistakes,members --rounds 12 --txs 3000)
  hanse_acceptance_test(standby)
  hanse_acceptance_test(interrupted-sites --stages forms,standby --stride 7)
  hanse_acceptance_test(rotation --rounds 8 --gap-ms 60000)
  hanse_acceptance_test(membership --blocks 200 --gap-ms 60000)
  hanse_acceptance_test(web3 --only ethers,rpc --against hanse)
  hanse_acceptance_test(verifiers --rounds 100)
  hanse_acceptance_test(console --first-block-ms 60000)
  add_test(NAME system/templates COMMAND ${CMAKE_SOURCE_DIR}/tests/console/templates.mjs)
  add_test(NAME system/projects COMMAND ${CMAKE_SOURCE_DIR}/tests/console/projects.mjs)
  set_tests_properties(system/templates system/projects PROPERTIES ENVIRONMENT HANSE=$<TARGET_FILE:hanse> RESOURCE_LOCK chains TIMEOUT 600)
  set_tests_properties(system/console system/fabric system/recovery PROPERTIES TIMEOUT 1200)
  add_test(NAME system/packaging COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/packaging/packaging_test)
  set_tests_properties(system/packaging PROPERTIES ENVIRONMENT HANSE=$<TARGET_FILE:hanse> RESOURCE_LOCK chains TIMEOUT 600)
  add_test(NAME system/demo COMMAND ${CMAKE_SOURCE_DIR}/tests/demo/run)
  set_tests_properties(system/demo PROPERTIES ENVIRONMENT HANSE=$<TARGET_FILE:hanse> RESOURCE_LOCK chains TIMEOUT 600)
endif()

include(${CMAKE_CURRENT_LIST_DIR}/verifiers.cmake)
