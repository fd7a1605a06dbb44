# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME certificates_ui IN pane_tests LABEL ui GUI
  SOURCES
    ImportTest.cpp
    PaneTest.cpp
  LINKS quorate::ui_certificates quorate::fixtures quorate::forge)
