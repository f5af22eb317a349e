# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# The one Rust static library. bridge/build keeps what it compiled for the next clone; the lock file pins every crate.
find_program(CARGO cargo REQUIRED)
set(bridge_lib ${CMAKE_BINARY_DIR}/libhanse_bridge.a)
file(GLOB_RECURSE bridge_sources CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/bridge/src/*.rs
  ${CMAKE_SOURCE_DIR}/bridge/tables/src/*.rs ${CMAKE_SOURCE_DIR}/bridge/wasm/src/*.rs)
add_custom_command(
  OUTPUT ${bridge_lib}
  COMMAND ${CMAKE_COMMAND} -E env CARGO=${CARGO} ${RUST_ENVIRONMENT} HANSE_STEP=libhanse_bridge.a
          ${timed} ${CMAKE_SOURCE_DIR}/bridge/build ${bridge_lib} ${RUST_TARGET}
  DEPENDS ${bridge_sources} ${CMAKE_SOURCE_DIR}/bridge/Cargo.toml ${CMAKE_SOURCE_DIR}/bridge/Cargo.lock ${CMAKE_SOURCE_DIR}/bridge/build
  COMMENT "bridge (cargo)" USES_TERMINAL VERBATIM)
add_custom_target(bridge_build DEPENDS ${bridge_lib})
# Ninja makes each link wait for the file. A dependency on bridge_build would also delay the compilation of C++ sources.
add_library(bridge INTERFACE)
target_link_libraries(bridge INTERFACE ${bridge_lib} Threads::Threads ${CMAKE_DL_LIBS} m)

# Tongsuo behind bridge/tongsuo/hanse_sm.h: one object that shows no other name.
set(tongsuo_folder ${CMAKE_SOURCE_DIR}/bridge/tongsuo)
set(tongsuo_object ${CMAKE_BINARY_DIR}/hanse_sm.o)
add_custom_command(
  OUTPUT ${tongsuo_object}
  COMMAND ${CMAKE_COMMAND} -E env CARGO=${CARGO} HANSE_STEP=hanse_sm.o
          ${timed} ${tongsuo_folder}/build ${tongsuo_object} ${TOOL_PREFIX}
  DEPENDS ${tongsuo_folder}/build ${tongsuo_folder}/Cargo.lock ${tongsuo_folder}/hanse_sm.h ${tongsuo_folder}/session.c
    ${tongsuo_folder}/cold.h ${tongsuo_folder}/cold.mk
  COMMENT "tongsuo (make)" VERBATIM)
add_library(tongsuo STATIC ${tongsuo_object})
set_target_properties(tongsuo PROPERTIES LINKER_LANGUAGE C)
target_link_libraries(tongsuo INTERFACE Threads::Threads)
