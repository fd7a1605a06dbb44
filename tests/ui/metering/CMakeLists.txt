# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME metering_ui IN pane_tests LABEL ui GUI
  SOURCES
    PaneTest.cpp
    RecordingTest.cpp
    ReimportTest.cpp
  LINKS quorate::ui_shell quorate::ui_metering quorate::fixtures Qt6::Test LibArchive::LibArchive)
