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
foreach(room IN LISTS HANSE_ROOMS)
  get_property(kind GLOBAL PROPERTY kind_${room})
  get_target_property(type room_${room} TYPE)
  if(type STREQUAL "INTERFACE_LIBRARY")
  elseif(kind STREQUAL "core")
    list(APPEND cores room_${room})
  else()
    list(APPEND with_exceptions room_${room})
  endif()
  list(APPEND with_exceptions ${room}_test bench_${room})
endforeach()
share_headers(room_base ${with_exceptions})
share_headers(room_scheduling_txpool ${cores})
