# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Adds a CTest entry to a tier: `quick` for `./dev test`, or `all` for what `./dev test --all` adds.
#
# The command runs under a supervisor, which ends its leftover processes and reports its CPU time. Exit code 77 means
# skipped. The time limit only detects hangs. COMMAND may be a target.
function(hanse_test tier name command)
  if(TARGET ${command})
    set(command ${CMAKE_CROSSCOMPILING_EMULATOR} $<TARGET_FILE:${command}>)
  endif()
  add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/tests/e2e/harness/supervise ${command} ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ${tier} SKIP_RETURN_CODE 77)
endfunction()
