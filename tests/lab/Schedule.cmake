# SPDX-License-Identifier: GPL-3.0-or-later
# Labels a test that needs a lab, and gives it one of the two slots in slots.json. A host case also waits for the image of its
# profile. A test that is not daily in schedule.txt is rare.
function(quorate_schedule_lab name)
  set(schedule ${CMAKE_SOURCE_DIR}/tests/lab/schedule.txt)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schedule})
  file(STRINGS ${schedule} row REGEX "^${name} ")
  set(labels integration lab)
  if(NOT row MATCHES " daily$")
    list(APPEND labels rare)
  endif()
  set_tests_properties(${name} PROPERTIES LABELS "${labels}" RESOURCE_GROUPS labs:1)
  if(row MATCHES "^[^ ]+ +([^ ]+)")
    set_property(TEST ${name} APPEND PROPERTY FIXTURES_REQUIRED ${CMAKE_MATCH_1})
  elseif(name MATCHES "^hosts_")
    set_property(TEST ${name} APPEND PROPERTY FIXTURES_REQUIRED debian-12)
  endif()
endfunction()
