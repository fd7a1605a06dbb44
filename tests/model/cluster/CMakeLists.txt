# SPDX-License-Identifier: GPL-3.0-or-later
quorate_test(NAME cluster_model IN pane_tests LABEL model GUI
  SOURCES
    HeadlineTest.cpp
    NodeReasonTest.cpp
    NodeRowsTest.cpp
    NodeTableTest.cpp
    OverviewFactsTest.cpp
    RunVerdictsTest.cpp
    TimelineTest.cpp
  LINKS quorate::ui_cluster quorate::fixtures Qt6::Test)
