# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The stand-in for a TiKV cluster (tests/tikv-double), beside the tests that start it. The product builds without Go.
find_program(GO go)
if(GO)
  set(double_folder ${CMAKE_SOURCE_DIR}/tests/tikv-double)
  file(GLOB double_sources CONFIGURE_DEPENDS ${double_folder}/*.go ${double_folder}/go.*)
  # Ninja knows a target and a file of the build folder by the same name, so the rule's output is a stamp.
  add_custom_command(
    OUTPUT ${CMAKE_BINARY_DIR}/tikv-double.built
    COMMAND ${CMAKE_COMMAND} -E env CGO_ENABLED=0 ${GO} build -buildvcs=false -trimpath -o ${CMAKE_BINARY_DIR}/tikv-double .
    COMMAND ${CMAKE_COMMAND} -E touch ${CMAKE_BINARY_DIR}/tikv-double.built
    DEPENDS ${double_sources} ${GO} WORKING_DIRECTORY ${double_folder} COMMENT "tikv-double (go)" VERBATIM)
  add_custom_target(tikv-double ALL DEPENDS ${CMAKE_BINARY_DIR}/tikv-double.built)
  add_dependencies(storage_kv_test tikv-double)
  add_dependencies(storage_ledger_test tikv-double)
else()
  add_custom_target(tikv-double COMMAND ${CMAKE_COMMAND} -E echo "tikv-double needs Go 1.27"
                    COMMAND ${CMAKE_COMMAND} -E false)
endif()

# The ledger's tests once more, on a store on TiKV (src/storage/kv/tikv/test_store.hpp).
hanse_test(all storage/ledger/tikv storage_ledger_test
           --gtest_filter=Ledger.*:ConsensusLog.*:Recovery.*:StateHistory.*:LogIndex.*:ProposedRows.*:CorruptRows.*)
set_tests_properties(storage/ledger/tikv PROPERTIES ENVIRONMENT HANSE_STORE=tikv)
