// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/ExportRows.h"

#include "core/base/Result.h"
#include "core/metering/Merge.h"
#include "core/metering/Names.h"
#include "core/metering/Reading.h"
#include "core/metering/Sessions.h"
#include "core/metering/Usage.h"
#include "core/store/PoolSpans.h"
#include "core/store/UsageDatabase.h"
#include "core/store/UsageDays.h"
#include "core/store/UsageNames.h"
#include "core/store/UsageSources.h"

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

/// Followed by [PATH,SETTINGS,FIRST START,LAST START,POOL]. The value is the number of rows.
constexpr QStringView kExportPrefix = u"rows/";

using RowCounts = std::map<QString, qint64>; ///< by pool
using DayVisitor = std::function<Result<void>(UsageKind, qint64, const metering::Sessions&)>;

QString exportFact(const ExportRows& table, const QString& pool)
{
    const QJsonArray parts{table.path, table.settings, table.starts.from, table.starts.until, pool};
    return kExportPrefix.toString()
           + QString::fromUtf8(QJsonDocument(parts).toJson(QJsonDocument::Compact));
}

Result<void> deleteExportFact(UsageDatabase& database, const ExportRows& table, const QString& pool)
{
    return database.run(QStringLiteral("DELETE FROM meter_facts WHERE name = ?"),
                        {exportFact(table, pool)});
}

Result<void> replaceExport(UsageDatabase& database, const ExportRows& old, const ExportRows& table)
{
    Result<void> done;
    for (const auto& row : old.rows) {
        done = done ? deleteExportFact(database, old, row.first) : done;
    }
    for (const auto& row : table.rows) {
        done = done ? database.run(
                   QStringLiteral("INSERT INTO meter_facts (name, value) VALUES (?, ?)"),
                   {exportFact(table, row.first), row.second})
                    : done;
    }
    return done;
}

metering::Span startsIn(const metering::Reading& reading)
{
    metering::Span starts{metering::kNever, 0};
    for (const metering::Days* days : {&reading.sessions, &reading.denials}) {
        for (const auto& day : *days) {
            for (std::size_t at = 0; at < day.second.size(); ++at) {
                const qint64 start = day.second.start(at);
                starts = {std::min(starts.from, start), std::max(starts.until, start)};
            }
        }
    }
    return starts;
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

/// The earlier version's period becomes unknown until the new one is stored. A pool that loses its
/// last row, such as a misspelt one, no longer covers any period.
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
    auto done = visitDays(database, starts, remove);
    const auto left =
        done ? storedRows(database, {0, metering::kNever - 1}, *table.names) : fail(done.error());
    if (!left) {
        return fail(left.error());
    }
    const auto sums = database.number(QStringLiteral("SELECT count(*) FROM meter_sums"));
    done = sums.map([](qint64 /*count*/) {});
    PoolSpans covers(database);
    for (const QString& pool : pools) {
        const bool isEmptied = done && *sums == 0 && !left->contains(pool);
        done = done ? covers.cut(pool, isEmptied ? metering::Span{0, metering::kNever} : starts)
                    : done;
    }
    UsageNames names(database);
    return done.and_then([&covers] { return covers.all(); }).and_then([&](const auto& spans) {
        return UsageSources(database, names).setSpans(spans);
    });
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
    const auto removed = removable.empty()
                             ? Result<void>()
                             : removeOldRows(database, table, earlier.starts, removable);
    return removed.map([&old] { return old; });
}

} // namespace

bool ExportRows::isEditedIn(const metering::Reading& preview) const
{
    const metering::Span now = startsIn(preview);
    const bool isWhole = preview.rows < metering::Preview::kRowsMax;
    const bool isShorter = now.from > starts.from + metering::kDayMs
                           || (isWhole && now.until < starts.until - metering::kDayMs);
    return (now.from == starts.from || now.until == starts.until) && !isShorter
           && sharesAPool(*this, preview);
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
            table =
                all.insert(table, {.path = parts.at(0).toString(),
                                   .settings = parts.at(1).toObject(),
                                   .starts = {parts.at(2).toInteger(), parts.at(3).toInteger()}});
        }
        table->rows[parts.at(4).toString()] = facts->value(1).toLongLong();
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
    const auto found = std::ranges::find(*all, table.path, &ExportRows::path);
    const ExportRows earlier = found == all->end() ? ExportRows() : *found;
    const metering::Span starts = startsIn(*table.reading);
    // A rolling export begins and ends later than the one before it.
    const bool isSamePeriod =
        starts.until == earlier.starts.until
        || (starts.from / metering::kDayMs <= earlier.starts.from / metering::kDayMs
            && starts.until >= earlier.starts.from);
    const bool isNewVersion =
        earlier.settings == table.settings
        && (table.removesOldRows || (isSamePeriod && sharesAPool(earlier, *table.reading)));
    ExportRows next = isNewVersion ? earlier : ExportRows{table.path, table.settings, starts};
    auto old = isNewVersion ? handleOldRows(database, table, next) : OldRows();
    auto before = old ? storedRows(database, starts, *table.names) : fail(old.error());
    const auto merged = before ? merge() : fail(before.error());
    auto after = merged ? storedRows(database, starts, *table.names) : fail(merged.error());
    if (!after) {
        return fail(after.error());
    }
    for (const QString& pool : tablePools(*table.reading)) {
        next.rows[pool] += (*after)[pool] - (*before)[pool];
    }
    next.starts = old->pools.isEmpty() ? starts
                                       : metering::Span{std::min(starts.from, next.starts.from),
                                                        std::max(starts.until, next.starts.until)};
    return replaceExport(database, earlier, next).and_then([&old] { return old; });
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
