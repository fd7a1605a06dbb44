# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME ui_metering
  SOURCES
    ImportController.cpp
    ImportController.h
    ImportDialog.cpp
    ImportDialog.h
    MeteringController.cpp
    MeteringController.h
    MeteringPane.cpp
    MeteringPane.h
    PeakChart.cpp
    PeakChart.h
    PoolCharts.cpp
    PoolDialog.cpp
    PoolDialog.h
    PoolTable.cpp
    PoolTable.h
    SavedReport.cpp
    SessionTable.cpp
    SessionTable.h
    UsageBar.cpp
    UsageBar.h
    UsageCsv.cpp
    UsageDetails.cpp
    UsageDetails.h
    UsageTables.cpp
    UsageWords.cpp
    WeekMap.cpp
    WeekMap.h
  LINKS quorate::ui_cluster quorate::ui_common quorate::service quorate::metering_store quorate::metering_report
    Qt6::Widgets Qt6::Charts)
