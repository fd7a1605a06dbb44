// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/quoratectl/Arguments.h"
#include "core/metering/report/Sheet.h"
#include "core/metering/store/UsageStore.h"

namespace quorate::ctl {

enum class Edge { Begin, End };
/// Parses a time option into milliseconds since 1970. For a date, `edge` picks its start or end.
[[nodiscard]] Result<std::optional<qint64>>
timeOption(const Arguments& arguments, const char* option, const metering::Zone& zone, Edge edge);

/// Without --zone: the zones of imports whose offset differs from `zone` at any of the `times`.
[[nodiscard]] QStringList overlookedZones(const Arguments& arguments, store::UsageStore& store,
                                          const metering::Zone& zone,
                                          const std::vector<qint64>& times);
/// Names those zones on standard error, if there are any.
void warnOfZones(const QStringList& overlooked, const metering::Zone& zone);
/// The few of `known` that are most similar to `name`, separated by commas.
[[nodiscard]] QString closestNames(const QString& name, const QStringList& known);
/// Writes the sheets as --json, --csv, --pdf or a text table, to the -o file or standard output.
/// Returns the exit code. The members of `more` are added to the JSON object.
[[nodiscard]] Result<int> writeSheets(const Arguments& arguments, const report::Cover& cover,
                                      const std::vector<report::Sheet>& sheets,
                                      const metering::Zone& zone, const QJsonObject& more = {});

/// `meter sessions`, `peaks`, `denials` and `report`.
[[nodiscard]] Result<int> reportUsage(const Arguments& arguments, store::UsageStore& store,
                                      const metering::Zone& zone);
/// Says on standard error what became of the rows of a table's earlier version.
void sayOldRows(const store::OldRows& rows);
/// Resolves a pool name to its key. An unknown name means a new pool.
[[nodiscard]] Result<QString> poolMeant(const QString& name, const metering::Names& names);

} // namespace quorate::ctl
