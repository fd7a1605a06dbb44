# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME fault_replay LABEL unit
  SOURCES ReplayTest.cpp
  LINKS quorate::service
  PROGRAMS quorate-helper)

add_executable(fault_recorder Recorder.cpp)
target_link_libraries(fault_recorder PRIVATE quorate_flags quorate::service)
set_target_properties(fault_recorder PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
