# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Precompiled headers: what nearly every source includes is parsed twice, for code with exceptions and for cores, which have
# none, and not by each of 500 sources. Sources name what they use all the same; the preset fuzz compiles without these.
set(common_headers <algorithm> <array> <atomic> <chrono> <cstdint> <cstring> <deque> <expected> <functional> <map> <memory> <mutex>
    <optional> <ranges> <set> <span> <string> <string_view> <thread> <unordered_map> <utility> <variant> <vector> <fmt/format.h>)

function(share_headers owner)
  target_precompile_headers(${owner} PRIVATE ${common_headers})
  foreach(target IN LISTS ARGN)
    if(TARGET ${target} AND NOT target STREQUAL owner)
      target_precompile_headers(${target} REUSE_FROM ${owner})
    endif()
  endforeach()
endfunction()

set(with_exceptions planted_host planted_committee planted_consenter channel_world)
set(cores planted_cores)
foreach(module IN LISTS HANSE_MODULES)
  get_property(kind GLOBAL PROPERTY kind_${module})
  get_target_property(type module_${module} TYPE)
  if(type STREQUAL "INTERFACE_LIBRARY")
  elseif(kind STREQUAL "core")
    list(APPEND cores module_${module})
  else()
    list(APPEND with_exceptions module_${module})
  endif()
  list(APPEND with_exceptions ${module}_test bench_${module})
endforeach()
share_headers(module_base ${with_exceptions})
share_headers(module_scheduling_txpool ${cores})
