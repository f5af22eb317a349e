# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The one Rust static library, and Tongsuo. Their scripts run in every build: each looks its result up in the user's cache,
# by the sources and the compilers. Ninja starts steps in the order of build.ninja, where a POST_BUILD command has the
# position of its target and any other custom command comes last.
find_program(CARGO cargo REQUIRED)
set(bridge_lib ${CMAKE_BINARY_DIR}/libhanse_bridge.a)
add_custom_target(bridge_build COMMENT "bridge (cargo)")
add_custom_command(TARGET bridge_build POST_BUILD BYPRODUCTS ${bridge_lib}
  COMMAND ${CMAKE_COMMAND} -E env CARGO=${CARGO} ${RUST_ENVIRONMENT} HANSE_STEP=libhanse_bridge.a
          ${timed} ${CMAKE_SOURCE_DIR}/bridge/build ${bridge_lib} ${RUST_TARGET} VERBATIM)
# Ninja makes each link wait for the file. A dependency on bridge_build would also delay the compilation of C++ sources.
add_library(bridge INTERFACE)
target_link_libraries(bridge INTERFACE ${bridge_lib} Threads::Threads ${CMAKE_DL_LIBS} m)

# Tongsuo behind bridge/tongsuo/hanse_sm.h: one object that shows no other name.
set(tongsuo_object ${CMAKE_BINARY_DIR}/hanse_sm.o)
add_custom_target(tongsuo_build COMMENT "tongsuo (make)")
add_custom_command(TARGET tongsuo_build POST_BUILD BYPRODUCTS ${tongsuo_object}
  COMMAND ${CMAKE_COMMAND} -E env CARGO=${CARGO} HANSE_STEP=hanse_sm.o
          ${timed} ${CMAKE_SOURCE_DIR}/bridge/tongsuo/build ${tongsuo_object} ${TOOL_PREFIX} VERBATIM)
add_library(tongsuo STATIC ${tongsuo_object})
set_target_properties(tongsuo PROPERTIES LINKER_LANGUAGE C)
target_link_libraries(tongsuo INTERFACE Threads::Threads)
