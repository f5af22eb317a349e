# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The tests that CTest runs in addition to the unit tests of each module (module.cmake). Exit code 77 means skipped.

# What a script can check of the project itself.
add_test(NAME tools/modules COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/modules)
add_test(NAME tools/tidy COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/tidy)
add_test(NAME tools/docs_check COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/docs_check)
add_test(NAME tools COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/tools_test)
add_test(NAME tools/prove COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/prove_test)
add_test(NAME tools/build COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/build_test)
add_test(NAME tools/sanitized COMMAND ${CMAKE_SOURCE_DIR}/tools/sanitized_test)
add_test(NAME tools/test_runner COMMAND node ${CMAKE_SOURCE_DIR}/tests/e2e/harness/runner_test.mjs)
add_test(NAME tools/test_http COMMAND node ${CMAKE_SOURCE_DIR}/tests/e2e/harness/http_test.mjs)
add_test(NAME tools/test_isolation COMMAND node ${CMAKE_SOURCE_DIR}/tests/e2e/harness/isolation_test.mjs)

# Sanitizers bring their own allocator.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  add_executable(allocator_test src/server/process/allocator_test_main.cpp src/server/process/allocator.cpp)
  target_link_libraries(allocator_test PRIVATE PkgConfig::jemalloc fmt::fmt Threads::Threads)
  add_test(NAME server/process/allocator COMMAND allocator_test)
endif()

# The contract library: unit, fuzz and invariant tests, then the linters.
add_test(NAME contracts/forge COMMAND ${CMAKE_SOURCE_DIR}/contracts/forge test)
add_test(NAME contracts/check COMMAND ${CMAKE_SOURCE_DIR}/contracts/check)
set_tests_properties(contracts/forge contracts/check PROPERTIES COST 500)
add_test(NAME contracts/relayer COMMAND node --test ${CMAKE_SOURCE_DIR}/contracts/test/exchange/relayer.test.mjs)

# Fabric's messages in src/fabric/wire, compared with the published ones.
add_test(NAME fabric/wire/descriptors COMMAND ${CMAKE_SOURCE_DIR}/tests/conformance/fabric/descriptors.mjs)

# Every test of the façades once more, with the codec of a site between them and the node.
add_test(NAME access/rpc/encoded COMMAND access_rpc_test)
set_tests_properties(access/rpc/encoded PROPERTIES ENVIRONMENT HANSE_PORT=encoded)

# The simulator: some hundred seeds of each size, and proof that it can see.
if(TARGET hanse-sim AND TARGET hanse)
  add_test(NAME sim/seeds COMMAND hanse-sim --seeds 3000 --twice-every 50)
  add_test(NAME sim/seven COMMAND hanse-sim --seeds 500 --nodes 7)
  add_test(NAME sim/byzantine COMMAND hanse-sim --byzantine-only --seeds 1500 --all-probes)
  add_test(NAME sim/lost_quorum COMMAND hanse-sim --lost-quorum --seeds 1000 --twice-every 50)
  add_test(NAME sim/raft COMMAND hanse-sim --consensus raft --seeds 3000 --twice-every 50 --all-probes)
  add_test(NAME sim/rpbft COMMAND hanse-sim --consensus rpbft --seeds 1000 --twice-every 50)
  add_test(NAME sim/whole_raft COMMAND hanse-sim --whole --consensus raft --seeds 150 --threads 1 --twice-every 50)
  add_test(NAME sim/channel COMMAND hanse-sim --channel --seeds 75 --threads 1 --twice-every 20)
  add_test(NAME sim/channel_byzantine COMMAND hanse-sim --channel --byzantine-only --seeds 100 --threads 1 --twice-every 20)
  add_test(NAME sim/channel_raft COMMAND hanse-sim --channel --consensus raft --seeds 80 --threads 1 --twice-every 20)
  add_test(NAME sim/channel_of_three COMMAND hanse-sim --channel --consensus raft --nodes 3 --seeds 100 --threads 1)
  add_test(NAME sim/handovers COMMAND hanse-sim --handovers --seeds 400 --threads 1 --twice-every 50)
  add_test(NAME sim/handovers_raft COMMAND hanse-sim --handovers --consensus raft --seeds 400 --threads 1 --twice-every 50)
  add_test(NAME sim/handovers_channel COMMAND hanse-sim --handovers --channel --seeds 20 --threads 1)
  add_test(NAME sim/handovers_whole COMMAND hanse-sim --whole --handovers --seeds 50 --threads 1)
  foreach(plant commit_not_durable no_ancestor_rule mix_views run_twice left_out_forgotten raft_vote_twice raft_half_is_majority
          lost_disk_votes epoch_end_ignored epoch_end_not_durable nested_unchecked prepare_without_parent sync_unchecked
          any_view_prepared votes_below_base strangers_count raft_any_log_wins raft_old_vote_counts)
    add_test(NAME sim/channel_${plant} COMMAND hanse-sim --channel --plant ${plant} --threads 1)
  endforeach()
  add_test(NAME sim/restored_nonce COMMAND hanse-sim --seed 717062)   # a leader seals upon proposals that it restored
  add_test(NAME sim/clocks_set_right COMMAND hanse-sim --seed 535865)   # most clocks jumped ahead and back
  add_test(NAME sim/early_next_proposal COMMAND hanse-sim --seed 30086289)   # the next leader has proposed already
  add_test(NAME sim/plants COMMAND ${CMAKE_SOURCE_DIR}/tests/sim/plants $<TARGET_FILE:hanse-sim> $<TARGET_FILE:hanse>)
  add_test(NAME sim/whole COMMAND hanse-sim --whole --seeds 300 --threads 1 --twice-every 50)
  add_test(NAME sim/whole_standbys COMMAND hanse-sim --whole --standbys --seeds 300 --threads 1 --twice-every 50 --all-probes)
  add_test(NAME sim/whole_rotation COMMAND hanse-sim --whole --consensus rpbft --seeds 30 --threads 1 --twice-every 20)
  add_test(NAME sim/lost_body COMMAND hanse-sim --whole --seed 700109)   # a body is dropped while it arrives once more
  add_test(NAME sim/needed_clock COMMAND hanse-sim --whole --standbys --seed 9938)   # every quorum needs a sealer that is a day behind
  add_test(NAME sim/removed_behind COMMAND hanse-sim --whole --seed 7969)   # a group stalls after a removal
  add_test(NAME sim/old_statuses COMMAND hanse-sim --whole --seed 43020)   # a site sends them again and again
  add_test(NAME sim/observers_backlog COMMAND hanse-sim --consensus rpbft --seed 34795)   # which no sealer knows
  set_tests_properties(sim/seeds sim/seven sim/byzantine sim/lost_quorum sim/plants PROPERTIES RUN_SERIAL ON COST 2000 TIMEOUT 1200)   # on all cores
  set_tests_properties(sim/whole sim/lost_body PROPERTIES COST 1000 TIMEOUT 1200)
endif()

set_tests_properties(storage/ledger PROPERTIES COST 1000)   # the longest begins first, beside the others

# Without the archive of tests it is skipped.
add_test(NAME system/statetests COMMAND ${CMAKE_SOURCE_DIR}/tests/e2e/statetests.mjs --sample)
set_tests_properties(system/statetests PROPERTIES ENVIRONMENT HANSE_STATETEST=$<TARGET_FILE:hanse-statetest> TIMEOUT 1200 SKIP_RETURN_CODE 77)

# Short end-to-end tests, with real processes and clients. `./dev accept NAME` runs the long versions. The tests lease their
# ports (tests/e2e/harness/ports.mjs), so any of them can run in parallel. Their time limits only detect hangs.
if(TARGET hanse)
  function(hanse_system_test name script)
    add_test(NAME system/${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tests/e2e/harness/supervise ${script} ${ARGN})
    set_tests_properties(system/${name} PROPERTIES ENVIRONMENT "HANSE=$<TARGET_FILE:hanse>;HANSE_TIMEOUT_MIN_MS=60000"
                         TIMEOUT 1200 SKIP_RETURN_CODE 77 COST 100)
  endfunction()
  # Runs tests/e2e/NAME.mjs.
  function(hanse_acceptance_test name)
    hanse_system_test(${name} ${CMAKE_SOURCE_DIR}/tests/e2e/${name}.mjs ${ARGN})
  endfunction()
  # Splits a long script into the entries NAME/FIRST_STAGE, one for each list in PARTS, and NAME/rest. The latter runs all
  # other stages, so a new stage cannot be forgotten. SKIP lists the stages that only `./dev accept` runs.
  function(hanse_split_test name)
    cmake_parse_arguments(PARSE_ARGV 1 test "" "SKIP" "PARTS;ARGS")
    set(script ${CMAKE_SOURCE_DIR}/tests/e2e/${name}.mjs)
    foreach(stages IN LISTS test_PARTS)
      string(REGEX MATCH "[^,]+" first ${stages})
      hanse_system_test(${name}/${first} ${script} --stages ${stages} ${test_ARGS})
      set_tests_properties(system/${name}/${first} PROPERTIES COST 500)   # Long tests start first.
    endforeach()
    string(JOIN , others ${test_PARTS} ${test_SKIP})
    hanse_system_test(${name}/rest ${script} --skip ${others} ${test_ARGS})
    set_tests_properties(system/${name}/rest PROPERTIES COST 500)
  endfunction()
  set(light_load --client-pause-ms 100)
  hanse_acceptance_test(crash --rounds 3 --start-up-ms 60000)
  hanse_acceptance_test(failover --rounds 1 --gap-ms 60000)
  hanse_acceptance_test(handover)
  hanse_acceptance_test(raft)
  hanse_split_test(recovery PARTS pbft,raft rpbft,groups kills ARGS --syscalls rename --stride 19)
  hanse_acceptance_test(groups)
  hanse_acceptance_test(usage)
  hanse_acceptance_test(environments)
  hanse_acceptance_test(bench)
  hanse_acceptance_test(large-state)
  hanse_acceptance_test(proofs)
  hanse_acceptance_test(reconcile)
  hanse_acceptance_test(privacy --sample)
  hanse_acceptance_test(confidential-model --operations 25)
  hanse_acceptance_test(confidential --stages sm,wallet)
  hanse_acceptance_test(snapshot --accounts 5000 ${light_load})
  hanse_acceptance_test(archive)
  hanse_acceptance_test(ethereum-migration --skip clique,qbft --stride 9)
  hanse_acceptance_test(retention)
  hanse_split_test(export PARTS faults)
  hanse_acceptance_test(encryption --quick 1 ${light_load})
  hanse_acceptance_test(lifecycle --groups 3 ${light_load})
  hanse_acceptance_test(tracers)
  hanse_acceptance_test(wasm)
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
  hanse_acceptance_test(quorum-checks)
  hanse_acceptance_test(long-absence)
  hanse_acceptance_test(backup --syscalls rename --stride 11)
  hanse_acceptance_test(governance)
  hanse_acceptance_test(certificates --rounds 1)
  hanse_acceptance_test(pki --stride 5)
  hanse_acceptance_test(organisations --stages grow,join,remove --seconds 0 --gap-ms 60000 ${light_load})
  hanse_acceptance_test(committee)
  hanse_acceptance_test(wrong-pin --device $<TARGET_FILE:test-device>)
  hanse_acceptance_test(hardware-keys --stages faults,organisation --quick --device $<TARGET_FILE:test-device>)
  hanse_acceptance_test(topics)
  hanse_acceptance_test(light)
  hanse_acceptance_test(access-clients --stages commands,directories,services,javascript)
  hanse_acceptance_test(origins)
  hanse_acceptance_test(access-tokens --expiry-ms 10000 --close-ms 60000 ${light_load})
  hanse_acceptance_test(access --forms air,max --stride 5 --expiry-ms 8000 --close-ms 60000 ${light_load})
  hanse_acceptance_test(confined)
  hanse_acceptance_test(client-commands)
  hanse_acceptance_test(shell)
  hanse_acceptance_test(manual)
  hanse_acceptance_test(keys)
  hanse_split_test(kit SKIP confidential,java,gradle,rust,supply-chain PARTS fabric)
  hanse_acceptance_test(builtin-interfaces)
  hanse_acceptance_test(exchange)
  hanse_acceptance_test(couchdb --seeds 3 --queries 200)
  hanse_split_test(fabric SKIP timeouts,upgrade
                   PARTS facts,replay developer,queries,administrator,abuse faults,roles operator,renewal,stored
                         proofs,console,sm,tokens standby,processes,builders collections,discovery,snapshots,retention,leaders updates,rollback,interrupted
                   ARGS --kills 2 --rounds 1 --ready-ms 60000 --device $<TARGET_FILE:test-device> ${light_load})
  hanse_acceptance_test(fabric-migration)
  hanse_acceptance_test(fabric-ca --stages server,keys,channel,real-peer)
  hanse_acceptance_test(services --stages sessions,nodes,mistakes,mixed --txs 6000 --wait-ms 60000 ${light_load})
  hanse_split_test(max SKIP takeover PARTS kills,growing ARGS --rounds 12 --txs 1000 ${light_load})
  hanse_acceptance_test(tikv ${light_load})
  hanse_acceptance_test(tikv-cluster)
  set_tests_properties(system/tikv-cluster PROPERTIES TIMEOUT 3600)   # It is skipped without real servers.
  hanse_acceptance_test(standby)
  hanse_acceptance_test(standby-catch-up)
  hanse_acceptance_test(etcd)
  hanse_acceptance_test(interrupted-sites --stages forms,standby --stride 11)
  hanse_acceptance_test(rotation --rounds 8 --gap-ms 60000)
  hanse_acceptance_test(membership --blocks 100 --gap-ms 60000 ${light_load})
  hanse_acceptance_test(web3 --stages ethers,rpc --against hanse)
  hanse_acceptance_test(verifiers --rounds 100)
  hanse_split_test(console SKIP verify,sm,fees,wallet
                   PARTS develop,codecs workbench,tokens overview,wasm,hostile,keys operate administer,receivers
                   ARGS --first-block-ms 60000)
  hanse_acceptance_test(sign-in)
  add_test(NAME tools/reference COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tools/reference --check $<TARGET_FILE:hanse>)
  hanse_system_test(templates ${CMAKE_SOURCE_DIR}/tests/console/templates.mjs)
  hanse_system_test(projects ${CMAKE_SOURCE_DIR}/tests/console/projects.mjs)
  hanse_system_test(packaging ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/packaging/packaging_test)
  hanse_system_test(demo ${CMAKE_SOURCE_DIR}/tests/demo/run --txs 500)
  set_tests_properties(system/demo PROPERTIES ENVIRONMENT HANSE=$<TARGET_FILE:hanse>)   # with a user's timeouts
  set_tests_properties(system/encryption system/fisco system/manual system/released system/tikv PROPERTIES COST 500)
endif()

include(${CMAKE_CURRENT_LIST_DIR}/verifiers.cmake)
