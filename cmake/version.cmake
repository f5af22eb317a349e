# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The one object that knows the commit: every other is the same in each commit that does not change its source.
add_custom_target(write_version BYPRODUCTS ${CMAKE_BINARY_DIR}/version.cpp
  COMMAND ${CMAKE_COMMAND} -DSOURCE=${CMAKE_SOURCE_DIR} -DRELEASE=${PROJECT_VERSION}${prerelease} -DOUTPUT=${CMAKE_BINARY_DIR}/version.cpp
          -P ${CMAKE_SOURCE_DIR}/cmake/write_version.cmake
  COMMENT "commit" VERBATIM)
add_library(version STATIC ${CMAKE_BINARY_DIR}/version.cpp)
add_dependencies(version write_version)
