# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The C++ standard library is that of the g++ on PATH, whichever compiler is used. Cross builds use Debian's.
if(CMAKE_CROSSCOMPILING)
  return()
endif()

execute_process(COMMAND g++ -dumpversion OUTPUT_VARIABLE gcc_version OUTPUT_STRIP_TRAILING_WHITESPACE
                COMMAND_ERROR_IS_FATAL ANY)
if(gcc_version VERSION_LESS 16)
  message(FATAL_ERROR "Hanse needs GCC 16 or later, but g++ is version ${gcc_version}")
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET libgcc PARENT_PATH gcc_directory)
  cmake_path(NORMAL_PATH gcc_directory)
  add_compile_options(--gcc-install-dir=${gcc_directory})
  add_link_options(--gcc-install-dir=${gcc_directory})
endif()

# The packages run on hosts that have only their distribution's older libstdc++.
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  add_link_options(-static-libstdc++)
endif()
