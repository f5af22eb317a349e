# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The console's page as one object, and the Solidity compiler beside the program. web/build keeps what it made for the next clone.
file(GLOB_RECURSE page_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/web/src/* ${CMAKE_SOURCE_DIR}/web/templates/*
     ${CMAKE_SOURCE_DIR}/verifiers/typescript/src/* ${CMAKE_SOURCE_DIR}/wallet/src/* ${CMAKE_SOURCE_DIR}/contracts/src/*.sol)
file(GLOB page_settings LIST_DIRECTORIES false ${CMAKE_SOURCE_DIR}/web/*)
add_custom_command(
  OUTPUT ${CMAKE_BINARY_DIR}/page.s
  COMMAND ${CMAKE_COMMAND} -E env HANSE_STEP=page.s
          ${timed} ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/web/build ${CMAKE_BINARY_DIR}
  DEPENDS ${page_sources} ${page_settings}
  COMMENT "page (vite)" VERBATIM)
enable_language(ASM)
add_library(page STATIC EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/page.s)
target_compile_options(page PRIVATE -Wno-unused-command-line-argument)   # The assembler needs no definitions.
target_link_libraries(module_server_console INTERFACE ZLIB::ZLIB page)

# The project templates and the contract library, also next to the program.
add_custom_target(kit COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/packaging/kit.py ${CMAKE_BINARY_DIR}/kit
                  COMMENT "developer kit" VERBATIM)
