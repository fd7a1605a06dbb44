// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/store/ExportRows.h"

#include "core/base/Result.h"
#include "core/metering/Merge.h"
#include "core/metering/Names.h"
#include "core/metering/Reading.h"
#include "core/metering/Sessions.h"
#include "core/metering/Usage.h"
#include "core/metering/store/PoolSpans.h"
#include "core/metering/store/UsageDatabase.h"
#include "core/metering/store/UsageDays.h"
#include "core/metering/store/UsageNames.h"
#include "core/metering/store/UsageSources.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <vector>

namespace quorate::store {
namespace {

/// Followed by [PATH,SETTINGS,FIRST START,LAST START,END,POOL]. The value is the number of rows.
constexpr QStringView kExportPrefix = u"rows/";

using RowCounts = std::map<QString, qint64>; ///< by pool
using DayVisitor = std::function<Result<void>(UsageKind, qint64, const metering::Sessions&)>;

QString exportFact(const ExportRows& table, const QString& pool)
{
    const QJsonArray parts{table.path,         table.settings, table.starts.from,
                           table.starts.until, table.end,      pool};
    return kExportPrefix.toString()
           + QString::fromUtf8(QJsonDocument(parts).toJson(QJsonDocument::Compact));
}

Result<void> deleteExportFact(UsageDatabase& database, const ExportRows& table, const QString& pool)
{
    return database.deleteFact(exportFact(table, pool));
}

Result<void> deleteExport(UsageDatabase& database, const ExportRows& table)
{
    Result<void> done;
    for (const auto& row : table.rows) {
        done = done ? deleteExportFact(database, table, row.first) : done;
    }
    return done;
}

Result<void> insertExport(UsageDatabase& database, const ExportRows& table)
{
    Result<void> done;
    for (const auto& row : table.rows) {
        done = done ? database.run(
                   QStringLiteral("INSERT INTO meter_facts (name, value) VALUES (?, ?)"),
                   {exportFact(table, row.first), row.second})
                    : done;
    }
    return done;
}

/// The latest time that a row states.
qint64 lastTimeOf(const metering::Sessions& rows, std::size_t at)
{
    return rows.end(at) == metering::kNever ? rows.start(at) : rows.end(at);
}

/// Fills only `starts` and `end`.
ExportRows periodOf(const metering::Reading& reading)
{
    ExportRows period{.starts = {metering::kNever, 0}};
    for (const metering::Days* days : {&reading.sessions, &reading.denials}) {
        for (const auto& day : *days) {
            for (std::size_t at = 0; at < day.second.size(); ++at) {
                period.starts.from = std::min(period.starts.from, day.second.start(at));
                period.starts.until = std::max(period.starts.until, day.second.start(at));
                period.end = std::max(period.end, lastTimeOf(day.second, at));
            }
        }
    }
    return period;
}

/// Includes the empty name of rows without a product.
std::set<QString> tablePools(const metering::Reading& reading)
{
    std::set<QString> pools;
    for (quint32 id = 0; id < reading.names.tables[metering::field::Pool].size(); ++id) {
        pools.insert(reading.names.text(metering::field::Pool, id));
    }
    return pools;
}

bool sharesAPool(const ExportRows& earlier, const metering::Reading& reading)
{
    return std::ranges::any_of(tablePools(reading), [&earlier](const QString& pool) {
        return earlier.rows.contains(pool) && earlier.rows.at(pool) > 0;
    });
}

bool startsWithin(qint64 start, metering::Span starts)
{
    return start >= starts.from && start <= starts.until;
}

Result<void> visitDays(UsageDatabase& database, metering::Span starts, const DayVisitor& visit)
{
    Result<void> done;
    for (const UsageKind kind : {UsageKind::Sessions, UsageKind::Denials}) {
        const auto days = UsageDays(database).daysInUse(starts.from, starts.until + 1, kind);
        if (!days) {
            return fail(days.error());
        }
        for (const auto& day : *days) {
            done = done ? visit(kind, day.first, day.second) : done;
        }
    }
    return done;
}

void countRows(RowCounts& counts, const metering::Sessions& rows, metering::Span starts,
               const metering::Names& names)
{
    std::map<quint32, qint64> byId;
    for (std::size_t at = 0; at < rows.size(); ++at) {
        if (startsWithin(rows.start(at), starts)) {
            ++byId[rows.name(metering::field::Pool, at)];
        }
    }
    for (const auto& pool : byId) {
        counts[names.text(metering::field::Pool, pool.first)] += pool.second;
    }
}

Result<RowCounts> storedRows(UsageDatabase& database, metering::Span starts,
                             const metering::Names& names)
{
    RowCounts counts;
    const auto count = [&](UsageKind /*kind*/, qint64 /*day*/, const metering::Sessions& rows) {
        countRows(counts, rows, starts, names);
        return Result<void>();
    };
    return visitDays(database, starts, count).map([&counts] { return counts; });
}

metering::Comparison comparedDay(const TableImport& table, UsageKind kind, qint64 day,
                                 const metering::Sessions& stored)
{
    const metering::Days& days =
        kind == UsageKind::Sessions ? table.reading->sessions : table.reading->denials;
    return metering::compared(stored, days.contains(day) ? table.translated(days.at(day))
                                                         : metering::Sessions(stored.base()));
}

Result<void> removeOldRows(UsageDatabase& database, const TableImport& table, metering::Span starts,
                           const std::set<QString>& pools)
{
    const auto remove = [&](UsageKind kind, qint64 day, const metering::Sessions& stored) {
        metering::Comparison rows = comparedDay(table, kind, day, stored);
        for (std::size_t at = 0; at < rows.missing.size(); ++at) {
            const metering::Session row = rows.missing.at(at);
            const QString pool =
                table.names->text(metering::field::Pool, row.names[metering::field::Pool]);
            if (!startsWithin(row.start, starts) || !pools.contains(pool)) {
                rows.present.append(row);
            }
        }
        return rows.present.size() == stored.size()
                   ? Result<void>()
                   : UsageDays(database).writeDay(kind, day, metering::sorted(rows.present));
    };
    return visitDays(database, starts, remove);
}

/// The earlier version no longer covers its period. Only the time of the remaining rows stays
/// known.
Result<void> forgetPeriod(UsageDatabase& database, const ExportRows& earlier,
                          const TableImport& import)
{
    const metering::Names& names = *import.names;
    const metering::Span period{earlier.starts.from, earlier.end};
    std::map<QString, std::vector<metering::Span>> known;
    const auto collect = [&](UsageKind /*kind*/, qint64 /*day*/, const metering::Sessions& rows) {
        std::map<quint32, metering::Span> byId;
        for (std::size_t at = 0; at < rows.size(); ++at) {
            metering::Span& span = byId.try_emplace(rows.name(metering::field::Pool, at),
                                                    metering::Span{metering::kNever, 0})
                                       .first->second;
            // A long session does not show that anything else was recorded in its time.
            const qint64 last = std::min(lastTimeOf(rows, at), rows.start(at) + metering::kQuietMs);
            span = {std::min(span.from, rows.start(at)), std::max(span.until, last)};
        }
        for (const auto& pool : byId) {
            auto& spans = known[names.text(metering::field::Pool, pool.first)];
            spans = metering::joined(spans, pool.second);
        }
        return Result<void>();
    };
    auto done = visitDays(database, period, collect);
    PoolSpans covers(database);
    for (const auto& pool : earlier.rows) {
        done = done ? covers.cut(pool.first, period, known[pool.first]) : done;
    }
    UsageSources sources(database);
    return done.and_then([&] { return sources.forgetCaveats(earlier.path, period); })
        .and_then([&] { return sources.forgetCaveats(import.path, period); })
        .and_then([&covers] { return covers.all(); })
        .and_then([&sources](const auto& spans) { return sources.setSpans(spans); });
}

/// Takes the rows that it removes off `earlier`.
Result<OldRows> handleOldRows(UsageDatabase& database, const TableImport& table,
                              ExportRows& earlier)
{
    RowCounts stored;
    RowCounts missing;
    const auto count = [&](UsageKind kind, qint64 day, const metering::Sessions& rows) {
        countRows(stored, rows, earlier.starts, *table.names);
        countRows(missing, comparedDay(table, kind, day, rows).missing, earlier.starts,
                  *table.names);
        return Result<void>();
    };
    if (const auto counted = visitDays(database, earlier.starts, count); !counted) {
        return fail(counted.error());
    }
    OldRows old;
    std::set<QString> removable;
    for (auto& own : earlier.rows) {
        const QString& pool = own.first;
        const bool isSole = stored[pool] == own.second;
        const qint64 left = missing[pool] - std::max<qint64>(stored[pool] - own.second, 0);
        if (table.removesOldRows && isSole && left > 0) {
            removable.insert(pool);
            old.removed += left;
            own.second -= left;
        } else if (left > 0 || (table.removesOldRows && own.second > 0 && missing[pool] > 0)) {
            old.left += std::max<qint64>(left, 0);
            old.pools.append(pool);
            old.areMixed = old.areMixed || !isSole;
        }
    }
    auto done = removable.empty() ? Result<void>()
                                  : removeOldRows(database, table, earlier.starts, removable);
    done = done && table.removesOldRows ? forgetPeriod(database, earlier, table) : done;
    return done.map([&old] { return old; });
}

/// The record of the table's own path, or, with `withRenamed`, that and the record of its earlier
/// name as one.
ExportRows earlierVersion(const std::vector<ExportRows>& all, const TableImport& table,
                          bool withRenamed)
{
    const auto found = std::ranges::find(all, table.path, &ExportRows::path);
    const ExportRows own = found == all.end() ? ExportRows() : *found;
    const auto other = std::ranges::find_if(all, [&table](const ExportRows& each) {
        return each.path == table.earlierPath && each.settings == table.settings;
    });
    ExportRows both = withRenamed && other != all.end() ? *other : own;
    if (both.path != own.path && both.settings == own.settings) {
        both.starts = {std::min(both.starts.from, own.starts.from),
                       std::max(both.starts.until, own.starts.until)};
        both.end = std::max(both.end, own.end);
        for (const auto& pool : own.rows) {
            both.rows[pool.first] += pool.second;
        }
    }
    return both;
}

/// The old rows of a similar file that is kept. One that shares few rows is another export.
Result<OldRows> rowsLeftUnderOtherName(UsageDatabase& database, const TableImport& table,
                                       ExportRows both)
{
    return handleOldRows(database, table, both).map([&both](const OldRows& old) {
        return old.left * 2 <= both.rowCount() ? old : OldRows();
    });
}

/// Whether `table`, whose rows begin within `starts`, takes the place of `earlier`.
bool isNewVersionOf(const ExportRows& earlier, const TableImport& table, metering::Span starts)
{
    // A rolling export begins and ends later than the one before it.
    const bool isSamePeriod =
        starts.until == earlier.starts.until
        || (starts.from / metering::kDayMs <= earlier.starts.from / metering::kDayMs
            && starts.until >= earlier.starts.from);
    return earlier.settings == table.settings
           && (table.removesOldRows || (isSamePeriod && sharesAPool(earlier, *table.reading)));
}

/// Calls `merge`, and adds to `counts` the rows that it stored for each of the table's pools.
Result<void> mergeAndCount(UsageDatabase& database, const TableImport& table, metering::Span starts,
                           const std::function<Result<void>()>& merge, RowCounts& counts)
{
    auto before = storedRows(database, starts, *table.names);
    const auto merged = before ? merge() : fail(before.error());
    auto after = merged ? storedRows(database, starts, *table.names) : fail(merged.error());
    if (!after) {
        return fail(after.error());
    }
    for (const QString& pool : tablePools(*table.reading)) {
        counts[pool] += (*after)[pool] - (*before)[pool];
    }
    return {};
}

} // namespace

bool ExportRows::isEditedIn(const metering::Reading& preview) const
{
    const metering::Span now = periodOf(preview).starts;
    const bool isWhole = preview.rows < metering::Preview::kRowsMax;
    const bool isShorter = now.from > starts.from + metering::kDayMs
                           || (isWhole && now.until < starts.until - metering::kDayMs);
    // Correcting a mistyped date can shorten the period, but it keeps the rows.
    constexpr qint64 kRowsPerAddedOne = 10; // duplicates and rejected rows were not stored
    const qint64 added = preview.rows - rowCount();
    const bool isNarrowed = isWhole && now.from >= starts.from && now.until <= starts.until
                            && added >= 0 && added * kRowsPerAddedOne <= preview.rows;
    return (isNarrowed || ((now.from == starts.from || now.until == starts.until) && !isShorter))
           && sharesAPool(*this, preview);
}

qint64 ExportRows::rowCount() const
{
    qint64 count = 0;
    for (const auto& pool : rows) {
        count += pool.second;
    }
    return count;
}

Result<std::vector<ExportRows>> exportRows(UsageDatabase& database)
{
    auto facts =
        database.query(QStringLiteral("SELECT name, value FROM meter_facts WHERE name LIKE ?"),
                       {QString(kExportPrefix.toString() + u'%')});
    if (!facts) {
        return fail(facts.error());
    }
    std::vector<ExportRows> all;
    while (facts->next()) {
        const QString fact = facts->value(0).toString().mid(kExportPrefix.size());
        const QJsonArray parts = QJsonDocument::fromJson(fact.toUtf8()).array();
        auto table = std::ranges::find(all, parts.at(0).toString(), &ExportRows::path);
        if (table == all.end()) {
            table = all.insert(table, {.path = parts.at(0).toString(),
                                       .settings = parts.at(1).toObject(),
                                       .starts = {parts.at(2).toInteger(), parts.at(3).toInteger()},
                                       .end = parts.at(4).toInteger()});
        }
        table->rows[parts.last().toString()] = facts->value(1).toLongLong();
    }
    return all;
}

Result<OldRows> trackRows(UsageDatabase& database, const TableImport& table,
                          const std::function<Result<void>()>& merge)
{
    const auto all = exportRows(database);
    if (!all) {
        return fail(all.error());
    }
    const ExportRows earlier = earlierVersion(*all, table, table.removesOldRows);
    const ExportRows period = periodOf(*table.reading);
    const metering::Span starts = period.starts;
    const bool isNewVersion = isNewVersionOf(earlier, table, starts);
    ExportRows next = isNewVersion ? earlier : ExportRows{table.path, table.settings, starts};
    auto old = isNewVersion ? handleOldRows(database, table, next) : OldRows();
    const bool keepsPeriod = old && !old->pools.isEmpty();
    if (old && !table.removesOldRows && !table.earlierPath.isEmpty()) {
        old = rowsLeftUnderOtherName(database, table, earlierVersion(*all, table, true));
    }
    const auto merged =
        old ? mergeAndCount(database, table, starts, merge, next.rows) : fail(old.error());
    if (!merged) {
        return fail(merged.error());
    }
    next.path = table.path;
    next.starts = keepsPeriod ? metering::Span{std::min(starts.from, next.starts.from),
                                               std::max(starts.until, next.starts.until)}
                              : starts;
    next.end = table.removesOldRows && !keepsPeriod ? period.end : std::max(period.end, next.end);
    old->period = {starts.from, period.end};
    Result<void> done;
    for (const ExportRows& each : *all) {
        done = done && (each.path == table.path || each.path == earlier.path)
                   ? deleteExport(database, each)
                   : done;
    }
    return done.and_then([&] { return insertExport(database, next); }).and_then([&old] {
        return old;
    });
}

Result<void> forgetExportRows(UsageDatabase& database, const QString& pool)
{
    return exportRows(database).and_then([&](const std::vector<ExportRows>& all) {
        Result<void> done;
        for (const ExportRows& table : all) {
            done = done ? deleteExportFact(database, table, pool) : done;
        }
        return done;
    });
}

} // namespace quorate::store
