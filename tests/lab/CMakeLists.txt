# SPDX-License-Identifier: GPL-3.0-or-later
# A real Kubernetes for the tests of all folders: quorate::lab. README.md says what it can show and what not.
# Whoever uses it says LAB, and calls quorate_schedule_lab.
include(${CMAKE_SOURCE_DIR}/tests/lab/Schedule.cmake)
quorate_library(NAME lab OWN_HEADERS
  SOURCES
    KubeLab.cpp
    LabClient.cpp
  LINKS quorate::support CURL::libcurl)
quorate_test(NAME lab_smoke IN lab_tests LABEL integration LAB TIMEOUT 1500
  SOURCES
    AccessTest.cpp
    SmokeTest.cpp
    WorkloadTest.cpp
  LINKS quorate::lab)
quorate_schedule_lab(lab_smoke)

# These build the Kubernetes and the hosts' images, unless that is done. ctest adds them to the tests that need them.
foreach(lab IN ITEMS kubernetes debian-12 newest)
  add_test(NAME lab_${lab} COMMAND ${CMAKE_SOURCE_DIR}/dev lab ${lab})
  set_tests_properties(lab_${lab} PROPERTIES LABELS "integration;lab;rare" TIMEOUT 1500 FIXTURES_SETUP ${lab} RESOURCE_LOCK apt)
endforeach()

if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  add_test(NAME schedule_of_labs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/schedule_test.py ${CMAKE_BINARY_DIR})
  add_test(NAME memory_of_labs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/labs_test.py)
  set_tests_properties(schedule_of_labs memory_of_labs PROPERTIES LABELS tidy TIMEOUT 120)
endif()
