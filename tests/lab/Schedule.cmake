# SPDX-License-Identifier: GPL-3.0-or-later
# Labels a test that needs a lab, and gives it one of the two slots in slots.json. A test that is not daily in schedule.txt is
# rare. The longest start first, and before them those whose duration is not known.
function(quorate_schedule_lab name)
  set(schedule ${CMAKE_SOURCE_DIR}/tests/lab/schedule.txt)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schedule})
  file(STRINGS ${schedule} row REGEX "^${name} ")
  set(seconds 1000)
  if(row MATCHES "^[^ ]+ +[^ ]+ +([0-9]+)")
    set(seconds ${CMAKE_MATCH_1})
  endif()
  math(EXPR cost "5000 + ${seconds}") # above any test without a lab
  set(labels integration lab)
  if(NOT row MATCHES " daily$")
    list(APPEND labels rare)
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" RESOURCE_GROUPS labs:1 COST ${cost})
endfunction()
