# SPDX-License-Identifier: GPL-3.0-or-later
quorate_program(NAME secret_probe SOURCES SecretProbe.cpp LINKS quorate::secret)
if(WIN32)
  add_executable(stand_in_ssh StandInSsh.cpp)
  target_link_libraries(stand_in_ssh PRIVATE ws2_32)
  set_target_properties(stand_in_ssh PROPERTIES AUTOMOC OFF OUTPUT_NAME ssh)
  add_dependencies(unit_tests secret_probe stand_in_ssh)
endif()
