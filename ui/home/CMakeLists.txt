# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_home
  SOURCES HappenedChart.cpp HomePage.cpp WelcomePage.cpp
    HomeDates.cpp HomeFacts.cpp
  LINKS quorate::ui_cluster quorate::ui_common quorate::service Qt6::Widgets)
