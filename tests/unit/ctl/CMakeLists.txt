# SPDX-License-Identifier: GPL-3.0-or-later
if(NOT TARGET quorate_fixtures) # they belong to the window's tests
  return()
endif()
quorate_test(NAME ctl_unit IN service_tests LABEL unit
  SOURCES
    ArgumentsTest.cpp
    HelpTest.cpp
    ReferenceTest.cpp
    StopWishTest.cpp
  LINKS quorate::quoratectl quorate::fixtures
  PROGRAMS quoratectl)
