// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"
#include "core/metering/Peaks.h"
#include "core/metering/report/UsageSheets.h"
#include "core/metering/store/UsageStore.h"

#include <memory>
#include <optional>
#include <vector>

// Reads the options of the meter commands, and warns of values that are probably not meant.

namespace quorate::ctl {

inline const OptionSpec kDatabaseOption{
    "--database", "URL", Text::tr("use a shared database: postgresql://user@host/database")};

/// The store given with --database, or the file in the home folder.
[[nodiscard]] QString usagePlace(const Arguments& arguments);
[[nodiscard]] Result<std::unique_ptr<store::UsageStore>> openUsage(const Arguments& arguments);

enum class Edge { Begin, End };
/// Parses a time option into milliseconds since 1970. For a date, `edge` picks its start or end.
[[nodiscard]] Result<std::optional<qint64>>
timeOption(const Arguments& arguments, const char* option, const metering::Zone& zone, Edge edge);
struct LocalPeriod {
    std::optional<TimePoint> from{};
    std::optional<TimePoint> until{};
};
/// --from and --to, by this computer's time zone.
[[nodiscard]] Result<LocalPeriod> localPeriodOf(const Arguments& arguments);
/// --within, in milliseconds.
[[nodiscard]] Result<qint64> withinOption(const Arguments& arguments);
/// --from, --to and --where.
[[nodiscard]] Result<metering::Selection>
selectionOf(const Arguments& arguments, const metering::Zone& zone, const metering::Names& names);
/// Warns of each --where that matches nothing, because its value may be mistyped.
void warnOfUnknownValues(const Arguments& arguments, const report::UsageReport& asked);
/// Resolves a pool name to its key. An unknown name means a new pool.
[[nodiscard]] Result<QString> poolMeant(const QString& name, const metering::Names& names);

/// Without --zone: the zones of imports whose offset differs from `zone` at any of the `times`.
[[nodiscard]] QStringList overlookedZones(const Arguments& arguments, store::UsageStore& store,
                                          const metering::Zone& zone,
                                          const std::vector<qint64>& times);
/// Names those zones on standard error, if there are any.
void warnOfZones(const QStringList& overlooked, const metering::Zone& zone);
/// The few of `known` that are most similar to `name`, separated by commas.
[[nodiscard]] QString closestNames(const QString& name, const QStringList& known);

} // namespace quorate::ctl
