# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Precompiled headers, one for each set of flags: hosts, cores (no exceptions), tests, and modules that are optimised
# for size. Sources still include what they use; the preset fuzz compiles without these.
set(core_headers <algorithm> <array> <cstdint> <cstring> <deque> <expected> <functional> <map> <memory> <optional>
    <ranges> <set> <span> <string> <string_view> <unordered_map> <utility> <variant> <vector> <fmt/format.h>)
set(host_headers ${core_headers} <atomic> <chrono> <condition_variable> <filesystem> <fstream> <future> <mutex> <thread>)

# The first target of the list precompiles the headers, and the others reuse them.
function(share_headers targets)
  list(POP_FRONT targets owner)
  target_precompile_headers(${owner} PRIVATE ${ARGN})
  foreach(target IN LISTS targets)
    if(TARGET ${target})
      target_precompile_headers(${target} REUSE_FROM ${owner})
    endif()
  endforeach()
endfunction()

foreach(module IN LISTS HANSE_MODULES)
  get_property(kind GLOBAL PROPERTY kind_${module})
  get_target_property(type module_${module} TYPE)
  if(type STREQUAL "INTERFACE_LIBRARY")
  elseif(kind STREQUAL "core")
    list(APPEND core_targets module_${module})
  elseif(module IN_LIST HANSE_SMALL_MODULES)
    list(APPEND small_targets module_${module})
  else()
    list(APPEND host_targets module_${module})
  endif()
  list(APPEND host_targets bench_${module})
  if(module MATCHES ${HANSE_UNOPTIMISED_TESTS})
    list(APPEND unoptimised_test_targets ${module}_test)
  else()
    list(APPEND test_targets ${module}_test)
  endif()
endforeach()
share_headers("${host_targets};planted_host;planted_committee;planted_consenter;channel_world" ${host_headers})
share_headers("${core_targets};planted_cores" ${core_headers})
share_headers("${small_targets}" ${host_headers} <nlohmann/json.hpp>)
share_headers("${test_targets}" ${host_headers} <gtest/gtest.h>)
share_headers("${unoptimised_test_targets}" ${host_headers} <gtest/gtest.h>)
