# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Link-time and profile-guided optimisation of the C++ code, with GCC. Both are off unless requested; see
# docs/internals/building.md.
option(HANSE_LTO "use link-time optimisation" OFF)
set(HANSE_PGO "" CACHE STRING "profile-guided optimisation: generate, use or empty")

if(HANSE_LTO)
  set(CMAKE_INTERPROCEDURAL_OPTIMIZATION ON)
  # Code for optional CPU instructions must stay in its own objects.
  list(APPEND HANSE_SIMD_FLAGS -fno-lto)
endif()

# GCC names a profile after its object file, so both phases need the same build directory.
set(profiles ${CMAKE_BINARY_DIR}/profiles)
if(HANSE_PGO STREQUAL "generate")
  add_compile_options(-fprofile-generate=${profiles} -fprofile-update=atomic)
  add_link_options(-fprofile-generate=${profiles})
elseif(HANSE_PGO STREQUAL "use")
  if(NOT EXISTS ${profiles})
    message(FATAL_ERROR "${profiles} does not exist; build with -DHANSE_PGO=generate and run a workload first")
  endif()
  # Without partial training, GCC would optimise all untrained code for size, such as the kernels for other CPUs.
  add_compile_options(-fprofile-use=${profiles} -fprofile-partial-training -fprofile-correction -Wno-missing-profile)
elseif(HANSE_PGO)
  message(FATAL_ERROR "HANSE_PGO must be generate, use or empty")
endif()

if(HANSE_LTO OR HANSE_PGO)
  add_compile_options(-Wno-error)   # GCC's warnings depend on its inlining.
endif()
