# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Compiles for arm64 on another machine (preset arm64; Debian's g++-aarch64-linux-gnu and, for the tests, qemu-user).
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_C_COMPILER_TARGET aarch64-linux-gnu)
set(CMAKE_CXX_COMPILER_TARGET aarch64-linux-gnu)
set(CMAKE_ASM_COMPILER_TARGET aarch64-linux-gnu)
execute_process(COMMAND ${CMAKE_CURRENT_LIST_DIR}/../tools/arm64_root OUTPUT_VARIABLE CMAKE_SYSROOT
                OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
set(CMAKE_CROSSCOMPILING_EMULATOR qemu-aarch64 -L ${CMAKE_SYSROOT})

set(CMAKE_FIND_ROOT_PATH_MODE_PROGRAM NEVER)
foreach(kind LIBRARY INCLUDE PACKAGE)
  set(CMAKE_FIND_ROOT_PATH_MODE_${kind} ONLY)
endforeach()
set(ENV{PKG_CONFIG_SYSROOT_DIR} ${CMAKE_SYSROOT})
set(ENV{PKG_CONFIG_LIBDIR} ${CMAKE_SYSROOT}/usr/lib/aarch64-linux-gnu/pkgconfig:${CMAKE_SYSROOT}/usr/share/pkgconfig)

# For cmake/bridge.cmake: the tools for C, and the Rust compiler that has a standard library for arm64.
set(TOOL_PREFIX aarch64-linux-gnu-)
set(RUST_TARGET aarch64-unknown-linux-gnu)
set(RUST_ENVIRONMENT RUSTC=${CMAKE_SYSROOT}/usr/bin/rustc LD_LIBRARY_PATH=${CMAKE_SYSROOT}/usr/lib/${CMAKE_HOST_SYSTEM_PROCESSOR}-linux-gnu)
