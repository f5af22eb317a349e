# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Optimisation levels and precompiled headers. Optimising takes most of a compilation's time, so only the sources that
# src/MODULES calls hot are optimised.
set(HANSE_HOT_FLAGS "-O2;-g1" CACHE STRING "compiler flags for hot sources")
set(HANSE_COLD_FLAGS "-O0" CACHE STRING "compiler flags for all other sources")

# Compiles `target` at the level "hot" or "cold", with cmake/headers/HEADER.hpp precompiled, and with GoogleTest too if
# TESTS follows. Each combination is precompiled once. Sources still include what they use: builds without unity units
# precompile none of the project's headers, and so check that.
function(compile_as target level header)
  string(TOUPPER ${level} upper)
  set(flags ${HANSE_${upper}_FLAGS})
  if(header STREQUAL "core")
    list(APPEND flags -fno-exceptions)
  elseif(NOT HANSE_TOGETHER)
    set(header host)
  endif()
  set(owner headers_${header}_${level})
  set(headers <cmake/headers/core.hpp> <cmake/headers/${header}.hpp>)   # Absolute paths would defeat ccache.
  if("TESTS" IN_LIST ARGN)
    string(APPEND owner _tests)
    list(APPEND headers <gtest/gtest.h>)
  endif()
  if(NOT TARGET ${owner})
    add_library(${owner} OBJECT EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/empty.cpp)
    target_compile_options(${owner} PRIVATE ${flags})
    target_precompile_headers(${owner} PRIVATE ${headers})
    if("TESTS" IN_LIST ARGN)
      target_link_libraries(${owner} PRIVATE GTest::gtest)
    endif()
  endif()
  target_compile_options(${target} PRIVATE ${flags})
  target_precompile_headers(${target} REUSE_FROM ${owner})
endfunction()

file(CONFIGURE OUTPUT ${CMAKE_BINARY_DIR}/empty.cpp CONTENT "")

add_library(shared_templates STATIC EXCLUDE_FROM_ALL cmake/headers/shared_templates.cpp)
compile_as(shared_templates hot host)
