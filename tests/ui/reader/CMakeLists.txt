# SPDX-License-Identifier: GPL-3.0-or-later
# The real program on a virtual display, heard through AT-SPI by the library that the screen reader Orca uses.
if(CMAKE_SYSTEM_NAME STREQUAL Linux)
  add_test(NAME ui_screen_reader
    COMMAND dbus-run-session --config-file=${CMAKE_SOURCE_DIR}/tests/support/session-bus.conf --
      ${CMAKE_CURRENT_SOURCE_DIR}/upgrade.py ${CMAKE_BINARY_DIR}/bin)
  set_tests_properties(ui_screen_reader PROPERTIES LABELS integration TIMEOUT 600 COST 600
    ENVIRONMENT "${quorate_test_environment}")
  file(APPEND ${quorate_test_list} "ui_screen_reader integration quorate\n")
endif()
