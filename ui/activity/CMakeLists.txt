# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_activity
  SOURCES
    ActivityPane.cpp
    ActivityPane.h
    ActivitySearch.cpp
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
