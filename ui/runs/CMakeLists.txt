# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_runs
  SOURCES
    RunsPane.cpp
    RunsPane.h
    RunsVerdict.cpp
  LINKS quorate::ui_upgrade quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
