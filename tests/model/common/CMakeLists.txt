# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME ui_common_model IN pane_tests LABEL model GUI
  SOURCES TableModelTest.cpp
  LINKS quorate::ui_common)
