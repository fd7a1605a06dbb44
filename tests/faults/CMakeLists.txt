# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME fault_replay IN service_tests LABEL unit
  SOURCES ReplayTest.cpp
  LINKS quorate::service
  PROGRAMS quorate-helper)

quorate_program(NAME fault_recorder SOURCES Recorder.cpp LINKS quorate::service)
set_target_properties(fault_recorder PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
