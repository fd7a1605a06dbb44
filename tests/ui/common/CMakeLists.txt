# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_samples SOURCES Samples.cpp LINKS quorate::ui_common)
quorate_program(NAME quorate_ui_gallery SOURCES gallery.cpp LINKS quorate::ui_samples)
quorate_test(NAME ui_common IN pane_tests LABEL ui GUI
  SOURCES
    DialogsTest.cpp
    OutsideTextTest.cpp
    TableViewTest.cpp
    ThemeTest.cpp
    WidgetTest.cpp
  LINKS quorate::ui_samples Qt6::Test)
