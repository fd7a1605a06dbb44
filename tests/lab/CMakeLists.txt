# SPDX-License-Identifier: GPL-3.0-or-later
# A real Kubernetes for the tests of all folders: quorate::lab. README.md says what it can show and what not.
# Whoever uses it says LAB.
quorate_library(NAME lab
  SOURCES KubeLab.cpp LabClient.cpp
  LINKS quorate::support CURL::libcurl
  OWN_HEADERS)
quorate_test(NAME lab_smoke LABEL integration TIMEOUT 1500 LAB
  SOURCES AccessTest.cpp SmokeTest.cpp WorkloadTest.cpp
  LINKS quorate::lab)
set_tests_properties(lab_smoke PROPERTIES LABELS "integration;rare")

# Builds the Kubernetes, unless that is done.
add_test(NAME lab_kubernetes COMMAND ${CMAKE_SOURCE_DIR}/dev lab)
set_tests_properties(lab_kubernetes PROPERTIES LABELS integration TIMEOUT 1500 FIXTURES_SETUP lab COST 20000)
