# SPDX-License-Identifier: GPL-3.0-or-later
quorate_library(NAME store
  SOURCES Activity.cpp Database.cpp Incidents.cpp Migrations.cpp OpenActs.cpp Profiles.cpp Runs.cpp Sql.cpp Store.cpp
    UsageDatabase.cpp UsageDays.cpp UsageFile.cpp UsageImport.cpp UsageNames.cpp UsagePools.cpp UsageSources.cpp UsageStore.cpp UsageSums.cpp UsageUndo.cpp
    ExportRows.cpp PastImports.cpp PoolSpans.cpp UsageDeletion.cpp
  LINKS quorate::domain Qt6::Sql quorate::metering)
