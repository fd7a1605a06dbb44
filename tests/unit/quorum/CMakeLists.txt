# SPDX-License-Identifier: GPL-3.0-or-later
if(NOT TARGET quorate_fixtures) # they belong to the window's tests
  return()
endif()
quorate_test(NAME membership_unit IN service_tests LABEL unit
  SOURCES
    MembershipTest.cpp
    NodeLabelTest.cpp
    ServiceTest.cpp
  LINKS quorate::fixtures)
