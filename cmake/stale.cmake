# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Rebuilds the outputs that a system update has made stale. Ninja updates CMake's inputs before any other target, so the
# check (cmake/stale) runs as the command that generates one of those inputs.
set(CMAKE_LINK_DEPENDS_USE_LINKER OFF)   # CMake's own file would replace this one, and Ninja deletes it.
add_link_options(LINKER:--dependency-file=$<TARGET_PROPERTY:NAME>.link.d)

set(stale_stamp ${CMAKE_BINARY_DIR}/system.stamp)
file(TOUCH ${stale_stamp})
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${stale_stamp})
add_custom_command(OUTPUT always COMMAND true COMMENT "Starting")
set_source_files_properties(${CMAKE_BINARY_DIR}/always PROPERTIES SYMBOLIC ON)
add_custom_command(
  OUTPUT ${stale_stamp}
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_CURRENT_LIST_DIR}/stale ${CMAKE_SOURCE_DIR} ${stale_stamp} ${CMAKE_CXX_COMPILER}
  DEPENDS always COMMENT "Checking the system's headers, libraries and compilers" VERBATIM)
add_custom_target(system_check DEPENDS ${stale_stamp})
