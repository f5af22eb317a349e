# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
cmake_minimum_required(VERSION 4.4)
project(hanse VERSION 0.5.0 LANGUAGES CXX C)
set(prerelease "")   # "-dev" between releases.

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)   # No source is a C++ module.
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
add_compile_options(-Wall -Wextra -Wno-missing-field-initializers -Werror=return-type -Werror=unused-result)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  add_compile_options(-Wno-array-bounds -Wno-stringop-overflow)   # gcc sees them in inlined std::vector inserts
  add_compile_options(-Wno-subobject-linkage)   # it mistakes the sources of a unity build for headers
  add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-fpch-preprocess>)   # ccache asks for it where headers are precompiled
else()
  add_compile_options(-ffp-contract=off)   # As with GCC in ISO mode, a * b + c rounds twice.
  set(CMAKE_LINKER_TYPE LLD)
endif()
include(cmake/standard_library.cmake)
# Warnings are errors in the configuration that CI builds.
if(CMAKE_BUILD_TYPE STREQUAL "Release" AND "${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^Clang 22")
  add_compile_options(-Werror)
endif()
if(NOT CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
  # All nodes of a chain compute alike: on arm64 a plain char has no sign, and gcc fuses a * b + c, which rounds once.
  add_compile_options(-fsigned-char -ffp-contract=off)
endif()

file(RELATIVE_PATH to_sources ${CMAKE_BINARY_DIR} ${CMAKE_SOURCE_DIR}/)
add_compile_options(-ffile-prefix-map=${CMAKE_SOURCE_DIR}/= -ffile-prefix-map=${to_sources}=)

add_link_options(LINKER:--as-needed)
add_link_options(LINKER:-z,noexecstack)   # the bridge's Keccak in assembly does not say that it needs none

set(timed ${CMAKE_SOURCE_DIR}/cmake/timed)
set(CMAKE_CXX_COMPILER_LAUNCHER ${timed})
set(CMAKE_CXX_LINKER_LAUNCHER ${timed})
find_program(CCACHE ccache)
if(CCACHE)
  set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_SOURCE_DIR}/cmake/compile ${CCACHE})
endif()

enable_testing()
include(cmake/libraries.cmake)    # outside packages, found once
include(cmake/stale.cmake)        # what an update of the system makes stale
include(cmake/optimisation.cmake) # optional link-time and profile-guided optimisation
include(cmake/bridge.cmake)       # the Rust static library behind bridge/hanse_bridge.h
include(cmake/version.cmake)      # the object that knows the commit
include(cmake/headers.cmake)      # optimisation levels and precompiled headers
include(cmake/tiers.cmake)        # the function that adds a test
include(cmake/module.cmake)       # the library, tests and benchmarks of each module in src/MODULES
include(cmake/page.cmake)         # the console's page, built from web/
include(cmake/programs.cmake)     # the executables
include(cmake/tests.cmake)        # the simulator runs, end-to-end tests and project checks
include(cmake/tikv_double.cmake)  # the server that the tests of the store on TiKV start
