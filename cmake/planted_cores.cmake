# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The cores once more, with planted bugs in them (src/base/plant.hpp): only the simulator links this library, and it
# links no other build of them. No other target may define HANSE_PLANTS.
set(planted_sources "")
foreach(core txpool ordering sync group)
  file(GLOB_RECURSE core_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/scheduling/${core}/*.cpp)
  list(APPEND planted_sources ${core_sources})
endforeach()
list(FILTER planted_sources EXCLUDE REGEX "(_test|_bench|_fuzz)\\.cpp$")
compile_together(planted_cores planted_sources)
if(planted_sources)
  add_library(planted_cores STATIC EXCLUDE_FROM_ALL ${planted_sources})
  target_compile_options(planted_cores PRIVATE -fno-exceptions)
  set(planted_scope PUBLIC)
else()
  add_library(planted_cores INTERFACE)
  set(planted_scope INTERFACE)
endif()
target_compile_definitions(planted_cores ${planted_scope} HANSE_PLANTS)
target_include_directories(planted_cores ${planted_scope} ${CMAKE_SOURCE_DIR}/src)
target_link_libraries(planted_cores ${planted_scope} module_protocol module_codec module_crypto module_base)

# The dispatcher of a group once more, for the same reason: group_host and what it drives, without threads and processes.
file(GLOB_RECURSE planted_host_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/node/group/*.cpp ${CMAKE_SOURCE_DIR}/src/node/queries/*.cpp
     ${CMAKE_SOURCE_DIR}/src/node/failover/*.cpp)
list(FILTER planted_host_sources EXCLUDE REGEX "(_test|_bench|_fuzz|/etcd|/etcd_messages)\\.cpp$")
compile_together(planted_host planted_host_sources)
add_library(planted_host STATIC EXCLUDE_FROM_ALL ${planted_host_sources})
# The executors' archive alone: as a target it would bring the product's cores, which have no plants.
target_link_libraries(planted_host PUBLIC planted_cores $<TARGET_FILE:module_node_executors> module_computing_trace_process
                      module_computing_executor module_computing_vm module_storage_ledger module_storage_state module_storage_kv module_access_site)

# What counts votes in the committee's contracts, and what rotates the sealers.
# As objects they come before the module's own, which then link nowhere.
set(planted_committee_files committee.cpp committee_change.cpp committee_count.cpp committee_vote.cpp sealers_act.cpp
    working_sealers.cpp)
list(TRANSFORM planted_committee_files PREPEND ${CMAKE_SOURCE_DIR}/src/computing/precompiled/governance/)
list(APPEND planted_committee_files ${CMAKE_SOURCE_DIR}/src/protocol/rotation.cpp)
set_source_files_properties(${planted_committee_files} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)   # so that they can be replaced
add_library(planted_committee OBJECT EXCLUDE_FROM_ALL ${planted_committee_files})
target_link_libraries(planted_committee PRIVATE planted_cores)
target_link_libraries(planted_host INTERFACE $<TARGET_OBJECTS:planted_committee>)

# A channel's consenter upon the planted cores, and the world that runs it.
file(GLOB planted_consenter_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/src/fabric/consenter/*.cpp)
list(FILTER planted_consenter_sources EXCLUDE REGEX "(_test|_bench|_fuzz)\\.cpp$")
compile_together(planted_consenter planted_consenter_sources)
add_library(planted_consenter STATIC EXCLUDE_FROM_ALL ${planted_consenter_sources})
target_link_libraries(planted_consenter PUBLIC planted_host)
file(GLOB channel_world_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/sim/channel/*.cpp)
compile_together(channel_world channel_world_sources)
add_library(channel_world STATIC EXCLUDE_FROM_ALL ${channel_world_sources})
target_compile_options(channel_world PRIVATE $<$<CONFIG:Release>:-O1>)   # its time goes into OpenSSL
target_link_libraries(channel_world PUBLIC planted_consenter yaml module_sim)
