# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Unity builds: tools/together.py groups a target's sources into a few translation units. The presets tidy, fuzz and
# coverage turn this off, because they report on single sources.
option(HANSE_TOGETHER "compile several sources as one translation unit" ON)

# Replaces the sources in the list `list_name` with their units. Sources that have options of their own, or the
# property SKIP_UNITY_BUILD_INCLUSION, stay as they are.
function(compile_together target list_name)
  set(script ${CMAKE_SOURCE_DIR}/tools/together.py)
  set(directory ${CMAKE_BINARY_DIR}/together/${target})
  set(separate "")
  set(grouped "")
  set(stamp "")
  foreach(source IN LISTS ${list_name})
    get_source_file_property(options ${source} COMPILE_OPTIONS)
    get_source_file_property(includes ${source} INCLUDE_DIRECTORIES)
    get_source_file_property(skip ${source} SKIP_UNITY_BUILD_INCLUSION)
    if(options OR includes OR skip)
      list(APPEND separate ${source})
    else()
      list(APPEND grouped ${source})
    endif()
  endforeach()
  if(NOT HANSE_TOGETHER OR NOT grouped)
    return()
  endif()

  # Every edit runs CMake again, so only the edited target is regrouped.
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${grouped} ${script})
  foreach(input IN LISTS grouped script)
    file(MD5 ${input} digest)
    string(MD5 stamp "${stamp}${input}${digest}")
  endforeach()
  if(NOT stamp STREQUAL "${together_${target}}" OR NOT EXISTS ${directory}/units)
    execute_process(COMMAND ${Python3_EXECUTABLE} ${script} ${directory} ${grouped} COMMAND_ERROR_IS_FATAL ANY)
    set(together_${target} ${stamp} CACHE INTERNAL "")
  endif()
  file(READ ${directory}/units units)
  set(${list_name} ${units} ${separate} PARENT_SCOPE)
endfunction()
