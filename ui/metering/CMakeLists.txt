# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_metering
  SOURCES ImportController.cpp ImportDialog.cpp MeteringController.cpp MeteringPane.cpp PeakChart.cpp PoolDialog.cpp SessionTable.cpp UsageBar.cpp UsageTabs.cpp WeekMap.cpp
    SavedReport.cpp UsageCsv.cpp UsageTables.cpp UsageWords.cpp
  LINKS quorate::ui_cluster quorate::ui_common quorate::service quorate::metering_store quorate::metering_report Qt6::Widgets
        Qt6::Charts)
