# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The short tests, in addition to each module's unit tests (module.cmake). The first argument is the tier (tiers.cmake).
# tests/long-tests.ini has the third tier, and tools/tiers checks that no script or stage is left out.
set(root ${CMAKE_SOURCE_DIR})

# The project's checks and tools.
foreach(tool modules tidy docs_check frozen_check)
  hanse_test(quick tools/${tool} ${Python3_EXECUTABLE} ${root}/tools/${tool})
endforeach()
hanse_test(all tools/tiers ${Python3_EXECUTABLE} ${root}/tools/tiers ${CMAKE_BINARY_DIR})
hanse_test(quick tools/reference ${Python3_EXECUTABLE} ${root}/tools/reference --check $<TARGET_FILE:hanse>)
hanse_test(quick tools ${Python3_EXECUTABLE} ${root}/tools/tools_test)
hanse_test(quick tools/prove ${Python3_EXECUTABLE} ${root}/tools/prove_test)
hanse_test(all tools/build ${Python3_EXECUTABLE} ${root}/tools/build_test)
hanse_test(all tools/sanitized ${root}/tools/sanitized_test)
foreach(part runner http isolation)
  hanse_test(all tools/test_${part} node ${root}/tests/e2e/harness/${part}_test.mjs)
endforeach()

# Unit tests outside the modules' test programs. Sanitizers bring their own allocator.
add_executable(allocator_test src/server/process/allocator_test_main.cpp src/server/process/allocator.cpp)
target_link_libraries(allocator_test PRIVATE PkgConfig::jemalloc fmt::fmt Threads::Threads)
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  hanse_test(quick server/process/allocator allocator_test)
else()
  set_target_properties(allocator_test PROPERTIES EXCLUDE_FROM_ALL ON)
endif()
hanse_test(quick contracts/forge ${root}/contracts/forge test)
hanse_test(all contracts/check ${root}/contracts/check)
hanse_test(quick contracts/relayer node --test ${root}/contracts/test/exchange/relayer.test.mjs)
hanse_test(quick fabric/wire/descriptors ${root}/tests/conformance/fabric/descriptors.mjs)
hanse_test(quick verifiers/typescript npm test --prefix ${root}/verifiers/typescript)
hanse_test(quick confidential/javascript node --test ${root}/tests/confidential/client.test.mjs
           ${root}/tests/confidential/wallet.test.mjs ${root}/tests/confidential/independence.test.mjs)

# The tests of the client APIs again, with the codec of a site between them and the node.
hanse_test(all access/rpc/encoded access_rpc_test)
set_tests_properties(access/rpc/encoded PROPERTIES ENVIRONMENT HANSE_PORT=encoded)

# These cases need a server, so the export test runs them.
set_tests_properties(apps/export/sql PROPERTIES ENVIRONMENT GTEST_FILTER=-SqlServer.*:PostgresqlServer.*:MysqlServer.*)
set_tests_properties(apps/export/streams PROPERTIES ENVIRONMENT GTEST_FILTER=-KafkaSinkTest.*)

# The simulator. The quick tier has the seeds that once found a bug, a sample of each mode, and the bugs injected into channels.
function(hanse_simulation tier name)
  hanse_test(${tier} sim/${name} hanse-sim ${ARGN})
endfunction()
hanse_simulation(quick sample_pbft --seeds 300 --from 3001 --threads 1)
hanse_simulation(quick sample_raft --consensus raft --seeds 300 --from 3001 --threads 1)
hanse_simulation(quick whole_rotation --whole --consensus rpbft --seeds 30 --threads 1 --twice-every 20)
hanse_simulation(quick handovers_whole --whole --handovers --seeds 50 --threads 1)
hanse_simulation(quick handovers_channel --handovers --channel --seeds 20 --threads 1)
hanse_simulation(quick restored_nonce --seed 717062)   # a leader seals upon proposals that it restored
hanse_simulation(quick clocks_set_right --seed 535865)   # most clocks jumped ahead and back
hanse_simulation(quick early_next_proposal --seed 30086289)   # the next leader has proposed already
hanse_simulation(quick lost_body --whole --seed 700109)   # a body is dropped while it arrives once more
hanse_simulation(quick needed_clock --whole --standbys --seed 9938)   # every quorum needs a sealer that is a day behind
hanse_simulation(quick removed_behind --whole --seed 7969)   # a group stalls after a removal
hanse_simulation(quick old_statuses --whole --seed 43020)   # a site sends them again and again
hanse_simulation(quick observers_backlog --consensus rpbft --seed 34795)   # which no sealer knows
hanse_simulation(quick recovered_head --lost-quorum --seed 30207117)   # a recovered sealer reports before it appends
hanse_simulation(quick forgotten_commit --lost-quorum --seed 30208968)   # a final block survives only as a claim
hanse_simulation(quick forged_clock --seed 755982635)   # a report seems millions of years old
hanse_simulation(all seeds --seeds 3000 --twice-every 50)
hanse_simulation(all seven --seeds 500 --nodes 7)
hanse_simulation(all byzantine --byzantine-only --seeds 2500 --all-probes)
hanse_simulation(all lost_quorum --lost-quorum --seeds 1000 --twice-every 50)
hanse_simulation(all raft --consensus raft --seeds 3000 --twice-every 50 --all-probes)
hanse_simulation(all rpbft --consensus rpbft --seeds 1000 --twice-every 50)
hanse_simulation(all whole --whole --seeds 300 --threads 1 --twice-every 50)
hanse_simulation(all whole_raft --whole --consensus raft --seeds 150 --threads 1 --twice-every 50)
hanse_simulation(all whole_standbys --whole --standbys --seeds 100 --threads 1 --twice-every 50)
hanse_simulation(all channel --channel --seeds 75 --threads 1 --twice-every 20)
hanse_simulation(all channel_byzantine --channel --byzantine-only --seeds 100 --threads 1 --twice-every 20)
hanse_simulation(all channel_raft --channel --consensus raft --seeds 80 --threads 1 --twice-every 20)
hanse_simulation(all channel_of_three --channel --consensus raft --nodes 3 --seeds 100 --threads 1)
hanse_simulation(all handovers --handovers --seeds 400 --threads 1 --twice-every 50)
hanse_simulation(all handovers_raft --handovers --consensus raft --seeds 400 --threads 1 --twice-every 50)
foreach(plant commit_not_durable no_ancestor_rule mix_views run_twice left_out_forgotten raft_vote_twice raft_half_is_majority
        lost_disk_votes epoch_end_ignored epoch_end_not_durable nested_unchecked prepare_without_parent sync_unchecked
        votes_below_base raft_any_log_wins raft_old_vote_counts)
  hanse_simulation(quick channel_${plant} --channel --plant ${plant} --threads 1)
endforeach()
hanse_test(all sim/plants ${root}/tests/sim/plants $<TARGET_FILE:hanse-sim> $<TARGET_FILE:hanse>)
set_tests_properties(sim/seeds sim/seven sim/byzantine sim/lost_quorum sim/plants PROPERTIES RUN_SERIAL ON COST 2000)   # on all cores

hanse_test(quick system/statetests ${root}/tests/e2e/statetests.mjs --sample)
set_tests_properties(system/statetests PROPERTIES ENVIRONMENT HANSE_STATETEST=$<TARGET_FILE:hanse-statetest>)

# End-to-end tests, with real processes and clients. They lease their ports (tests/e2e/harness/ports.mjs), so any of them
# can run in parallel.
function(hanse_system_test tier name)
  hanse_test(${tier} system/${name} ${ARGN})
  set_tests_properties(system/${name} PROPERTIES ENVIRONMENT "HANSE=$<TARGET_FILE:hanse>;HANSE_TIMEOUT_MIN_MS=60000"
                       REQUIRED_FILES ${CMAKE_BINARY_DIR}/tikv-double COST 100)
endfunction()
# Runs tests/e2e/SCRIPT.mjs. NAME is SCRIPT, or SCRIPT/PART if the script's stages are split among several entries.
function(hanse_scenario tier name)
  string(REGEX MATCH "[^/]+" script ${name})
  hanse_system_test(${tier} ${name} ${root}/tests/e2e/${script}.mjs ${ARGN})
endfunction()
set(light_load --client-pause-ms 100)
set(device --device $<TARGET_FILE:test-device>)
set(kill_points --syscalls rename --stride 19)

# Each main capability once. These need no Java, Kafka, SQL server or browser.
hanse_test(quick system/demo ${root}/demo/run --txs 500)   # with a user's timeouts
set_tests_properties(system/demo PROPERTIES ENVIRONMENT HANSE=$<TARGET_FILE:hanse>)
hanse_scenario(quick crash --rounds 3 --start-up-ms 60000)
hanse_scenario(quick failover --rounds 1 --gap-ms 60000)
hanse_scenario(quick raft)
hanse_scenario(quick groups)
hanse_scenario(quick chain-ids)
hanse_scenario(quick web3 --stages ethers,rpc --against hanse)
hanse_scenario(quick wasm)
hanse_scenario(quick proofs)
hanse_scenario(quick topics)
hanse_scenario(quick committee)
hanse_scenario(quick client-commands)
hanse_scenario(quick payments/signer --stages signer)
hanse_scenario(quick pay/files --stages files,approvals)
hanse_scenario(all pay/faults --stages limits,faults)
hanse_scenario(quick sm/suites --stages suites)
hanse_scenario(quick confidential/wallet --stages wallet)
hanse_scenario(quick backup/schedule --stages schedule,keys)
hanse_scenario(quick files/nodes --stages nodes)
hanse_scenario(quick snapshot --accounts 5000 ${light_load})
hanse_scenario(quick reconcile)
hanse_scenario(quick verdicts/group --stages group)
hanse_scenario(all verdicts/others --stages offline,channel,deployment,ethereum,fabric)
hanse_scenario(quick ethereum-migration/operations --stages operations)
hanse_scenario(quick calls --form pro)
hanse_scenario(quick max/growing --stages growing --txs 1000 ${light_load})
hanse_scenario(quick fabric/developer --stages developer,queries --ready-ms 60000 ${light_load})

hanse_scenario(all handover)
hanse_scenario(all current-nodes)
hanse_scenario(all payments/ledger --stages ledger,vote)
hanse_scenario(all payments/commands --stages commands,sm)
hanse_scenario(all payments/faults --stages faults --payments 2000)
hanse_scenario(all recovery/pbft --stages pbft,raft ${kill_points})
hanse_scenario(all recovery/rest --skip pbft,raft,rpbft,groups,kills ${kill_points})
hanse_scenario(all usage)
hanse_scenario(all environments)
hanse_scenario(all bench)
hanse_scenario(all privacy --sample)
hanse_scenario(all confidential/sm --stages sm)
hanse_scenario(all confidential/keys --stages keys)
hanse_scenario(all archive)
hanse_scenario(all repair)
hanse_scenario(all ethereum-migration/recorded --stages recorded,changes,kills --stride 9)
hanse_scenario(all retention)
hanse_scenario(all export/rest --skip faults --sql-test $<TARGET_FILE:apps_export_sql_test>
               --streams-test $<TARGET_FILE:apps_export_streams_test>)
hanse_scenario(all encryption --quick 1 ${light_load})
hanse_scenario(all lifecycle --groups 3 ${light_load})
hanse_scenario(all tracers)
hanse_scenario(all intruders)
hanse_scenario(all abuse)
hanse_scenario(all histories --runs 2)
hanse_scenario(all admission)
hanse_scenario(all pool)
hanse_scenario(all released --stored)
hanse_scenario(all fisco --sample)
hanse_scenario(all fisco2 --stages dev,tools,curves,monitor,rows,access,access-pro,java)
hanse_scenario(all sm/rest --skip suites)
hanse_scenario(all rules)
hanse_scenario(all operations --kills 4)
hanse_scenario(all quorum-checks)
hanse_scenario(all long-absence)
hanse_scenario(all backup/stale --stages stale)
hanse_scenario(all backup/kills --stages kills --syscalls rename --stride 11)
hanse_scenario(all governance)
hanse_scenario(all risks)
hanse_scenario(all certificates --rounds 1)
hanse_scenario(all pki --stride 5)
hanse_scenario(all wrong-pin ${device})
hanse_scenario(all hardware-keys --stages faults,organisation --quick ${device})
hanse_scenario(all light)
hanse_scenario(all access-clients --stages commands,directories,services,javascript)
hanse_scenario(all origins)
hanse_scenario(all access-tokens --expiry-ms 10000 --close-ms 60000 ${light_load})
hanse_scenario(all access --forms air,max --stride 5 --expiry-ms 8000 --close-ms 60000 ${light_load})
hanse_scenario(all files/rest --skip nodes)
hanse_scenario(all files/deploy --stages deploy)
hanse_scenario(all confined)
hanse_scenario(all shell)
hanse_scenario(all manual)
hanse_scenario(all runbooks --stages coverage,one-node,several-nodes)
hanse_scenario(all keys)
hanse_scenario(all kit/typescript --stages compile,library,typescript)
hanse_scenario(all builtin-interfaces)
foreach(stages facts,replay administrator,abuse,rights faults,roles operator,renewal,stored
        collections,expiry,contention,discovery,snapshots,retention,leaders,outage tls,limits,forks,activation,differential)
  string(REGEX MATCH "[^,]+" first ${stages})
  hanse_scenario(all fabric/${first} --stages ${stages} --kills 2 --rounds 1 --contenders 30 --ready-ms 60000 ${device} ${light_load})
endforeach()
hanse_scenario(all fabric-ca --stages server,keys,channel)
hanse_scenario(all services --stages sessions,nodes,mistakes,mixed --txs 6000 --wait-ms 60000 ${light_load})
hanse_scenario(all max/kills --stages kills --rounds 12 --txs 1000 ${light_load})
hanse_scenario(all tikv/faults --stages faults ${light_load})
hanse_scenario(all tikv/rest --skip faults,move,alone,members ${light_load})
hanse_scenario(all revocation --stages single)
hanse_scenario(all standby)
hanse_scenario(all standby-catch-up)
hanse_scenario(all etcd)
hanse_scenario(all server-tls)
hanse_scenario(all rotation --rounds 8 --gap-ms 60000)
hanse_scenario(all membership --blocks 100 --gap-ms 60000 ${light_load})
hanse_scenario(all verifiers --rounds 30)
foreach(stages develop,codecs workbench,tokens overview,wasm,hostile,keys operate access,forms risks results outages)
  string(REGEX MATCH "[^,]+" first ${stages})
  hanse_scenario(all console/${first} --stages ${stages} --first-block-ms 60000)
endforeach()
hanse_scenario(all sign-in)
hanse_scenario(all deploy --stages first-receipt --short)
hanse_scenario(all deploy/rebuild --stages rebuild --short)
hanse_system_test(all templates ${root}/tests/console/templates.mjs)
hanse_system_test(all projects ${root}/tests/console/projects.mjs)
hanse_system_test(all packaging ${Python3_EXECUTABLE} ${root}/packaging/packaging_test)
hanse_system_test(all verification ${Python3_EXECUTABLE} ${root}/packaging/verification_test)

# The longest tests start first, so that none of them runs alone at the end.
set_tests_properties(storage/kv apps/deploy storage/ledger sim/whole contracts/forge contracts/check system/released
                     system/export/rest system/fisco system/manual system/tikv/faults system/tikv/rest system/deploy
                     system/kit/typescript system/standby PROPERTIES COST 500)
