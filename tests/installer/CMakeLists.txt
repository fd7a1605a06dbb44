# SPDX-License-Identifier: GPL-3.0-or-later
quorate_program(NAME secret_probe SOURCES SecretProbe.cpp LINKS quorate::secret)
if(WIN32)
  add_executable(stand_in_ssh StandInSsh.cpp)
  target_link_libraries(stand_in_ssh PRIVATE ws2_32)
  set_target_properties(stand_in_ssh PROPERTIES OUTPUT_NAME ssh)
  quorate_test(NAME windows_unit IN foundation_tests LABEL unit
    SOURCES WindowsTest.cpp
    LINKS quorate::power
    PROGRAMS console_probe)
  add_executable(console_probe ConsoleProbe.cpp)
  set_target_properties(console_probe PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
  add_dependencies(unit_tests secret_probe stand_in_ssh)
else()
  add_test(NAME tidy_settings COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/settings.sh)
  set_tests_properties(tidy_settings PROPERTIES LABELS tidy TIMEOUT 120)
endif()
