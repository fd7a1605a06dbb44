# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_updates
  SOURCES
    ClusterWork.cpp
    EstateTables.cpp
    GapCard.cpp
    UpdatesPane.cpp
    UpdatesPane.h
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
