# SPDX-License-Identifier: GPL-3.0-or-later
# A real Kubernetes for the tests of all folders: quorate::lab. README.md says what it can show and what not.
# Whoever uses it says LAB, and calls quorate_schedule_lab.
include(${CMAKE_SOURCE_DIR}/tests/lab/Schedule.cmake)
quorate_library(NAME lab
  SOURCES KubeLab.cpp LabClient.cpp
  LINKS quorate::support CURL::libcurl
  OWN_HEADERS)
quorate_test(NAME lab_smoke IN lab_tests LABEL integration TIMEOUT 1500 LAB
  SOURCES AccessTest.cpp SmokeTest.cpp WorkloadTest.cpp
  LINKS quorate::lab)
quorate_schedule_lab(lab_smoke)

# Builds the Kubernetes, unless that is done.
add_test(NAME lab_kubernetes COMMAND ${CMAKE_SOURCE_DIR}/dev lab)
set_tests_properties(lab_kubernetes PROPERTIES LABELS "integration;lab" TIMEOUT 1500 FIXTURES_SETUP kubernetes COST 20000)

if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  add_test(NAME schedule_of_labs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/schedule-test.sh ${quorate_test_list})
  add_test(NAME memory_of_labs COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/run-test.sh)
  set_tests_properties(schedule_of_labs memory_of_labs PROPERTIES LABELS tidy TIMEOUT 60)
endif()
