# SPDX-License-Identifier: Apache-2.0
# Copyright the Hanse authors
# Writes version.cpp from version.cpp.in, when its text changes. Run by every build, as a script:
#   cmake -DSOURCE=… -DRELEASE=0.4.0 -DOUTPUT=… -P write_version.cmake
# A repository tells its commit; so does an archive that git made, by commit.txt. Any other tree has a release alone. Only a
# repository of these very sources is asked: they may lie in a folder of another one.
set(head "")
set(changes "")
if(EXISTS ${SOURCE}/.git)
  set(git git -C ${SOURCE} -c safe.directory=* --no-optional-locks)   # whoever builds the tree trusts it already
  execute_process(COMMAND ${git} show -s --no-show-signature "--format=%H %ct" HEAD OUTPUT_VARIABLE head ERROR_QUIET)
  execute_process(COMMAND ${git} status --porcelain --untracked-files=no OUTPUT_VARIABLE changes ERROR_QUIET)
else()
  file(READ ${SOURCE}/cmake/commit.txt head)
endif()

set(version ${RELEASE})
set(commit "")
if(head MATCHES "^([0-9a-f]+) ([0-9]+)")
  set(commit ${CMAKE_MATCH_1})
  set(ENV{SOURCE_DATE_EPOCH} ${CMAKE_MATCH_2})
  string(TIMESTAMP date %Y%m%d%H%M%S UTC)
  string(SUBSTRING ${commit} 0 12 short)
  string(APPEND version +${date}.${short})
  if(changes)
    string(APPEND version .modified)
  endif()
endif()
configure_file(${CMAKE_CURRENT_LIST_DIR}/version.cpp.in ${OUTPUT} @ONLY)
