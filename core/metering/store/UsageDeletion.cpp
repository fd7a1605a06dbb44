// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/store/UsageDeletion.h"

#include "core/base/Error.h"
#include "core/base/Result.h"
#include "core/base/Text.h"
#include "core/base/Time.h"
#include "core/metering/Names.h"
#include "core/metering/Reading.h"
#include "core/metering/Sessions.h"
#include "core/metering/Usage.h"
#include "core/metering/Zone.h"
#include "core/metering/store/ExportRows.h"
#include "core/metering/store/PastImports.h"
#include "core/metering/store/UsageDatabase.h"
#include "core/metering/store/UsageDays.h"
#include "core/metering/store/UsageNames.h"
#include "core/metering/store/UsageSources.h"
#include "core/metering/store/UsageSums.h"

#include <QDateTime>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace quorate::store {
namespace {

/// Followed by a pool. The value is the time before which its sums were deleted.
constexpr QStringView kEmptiedPrefix = u"emptied/";

/// The store's id of a pool; 0 if it has none.
quint32 poolNumber(const metering::Names& names, const QString& pool)
{
    for (quint32 id = 0; id < names.tables[metering::field::Pool].size(); ++id) {
        if (names.text(metering::field::Pool, id) == pool) {
            return id;
        }
    }
    return 0;
}

/// Adds the pools of the remaining rows to `others`. A daemon's marks belong to no pool.
metering::Sessions rowsWithout(const metering::Sessions& rows, quint32 pool,
                               std::set<quint32>& others)
{
    using Kind = metering::Origin::Kind;
    metering::Sessions left(rows.base());
    for (std::size_t at = 0; at < rows.size(); ++at) {
        const metering::Session row = rows.at(at);
        if (row.origin.kind == Kind::Alive || row.origin.kind == Kind::Restart) {
            left.append(row);
        } else if (row.names[metering::field::Pool] != pool) {
            left.append(row);
            others.insert(row.names[metering::field::Pool]);
        }
    }
    return left;
}

Result<void> deletePoolRows(UsageDatabase& database, quint32 pool, std::set<quint32>& others)
{
    UsageDays days(database);
    Result<void> done;
    for (const UsageKind kind : {UsageKind::Sessions, UsageKind::Denials, UsageKind::Marks}) {
        const auto stored = done ? days.daysInUse(0, metering::kNever, kind) : fail(done.error());
        if (!stored) {
            return fail(stored.error());
        }
        for (const auto& [number, rows] : *stored) {
            const metering::Sessions left = rowsWithout(rows, pool, others);
            done = done && left.size() < rows.size() ? days.writeDay(kind, number, left) : done;
        }
    }
    return done;
}

/// The total of an hour is added up again from the other pools, so its peak is an upper bound.
Result<void> deletePoolSums(UsageDatabase& database, quint32 pool, std::set<quint32>& others)
{
    using metering::HourSum;
    auto sums = UsageSums(database).sums();
    if (!sums) {
        return fail(sums.error());
    }
    const auto deleted = std::erase_if(*sums, [pool](const HourSum& sum) {
        return sum.of != HourSum::Of::All && sum.pool == pool;
    });
    std::map<qint64, HourSum> totals;
    for (const HourSum& sum : *sums) {
        if (sum.of == HourSum::Of::Pool) {
            others.insert(sum.pool);
            HourSum& total = totals[sum.hour];
            total.hour = sum.hour;
            total.peak += sum.peak;
            total.usedMs += sum.usedMs;
            total.sessions += sum.sessions;
            total.denials += sum.denials;
        }
    }
    if (deleted == 0) {
        return {};
    }
    std::erase_if(*sums, [&totals](const HourSum& sum) { return !totals.contains(sum.hour); });
    for (HourSum& sum : *sums) {
        if (sum.of == HourSum::Of::All) {
            const qint64 peak = std::min(sum.peak, totals[sum.hour].peak);
            sum = totals[sum.hour];
            sum.peak = peak;
        }
    }
    return database.run(QStringLiteral("DELETE FROM meter_sums")).and_then([&] {
        return UsageSums(database).writeSums(*sums);
    });
}

Result<void> recordDeletion(UsageDatabase& database, const QString& pool)
{
    const auto until = UsageSums(database).sumsUntil();
    const auto count = until ? usageDeletions(database) : until;
    const auto done =
        count ? database.setFact(QStringLiteral("deletions"), *count + 1) : fail(count.error());
    return done && *until > 0 ? database.setFact(QString(kEmptiedPrefix.toString() + pool), *until)
                              : done;
}

struct PoolRecords {
    qint64 sessions = 0;
    qint64 denials = 0;
    metering::Span span{.from = metering::kNever};
    bool hasSums = false;
};

PoolRecords poolRecords(const metering::Usage& sessions, const metering::Usage& denials,
                        quint32 pool)
{
    PoolRecords found;
    const auto reach = [&found](qint64 time) {
        found.span = {std::min(found.span.from, time), std::max(found.span.until, time)};
    };
    for (const auto& [rows, count] : {std::pair(&sessions.sessions(), &found.sessions),
                                      {&denials.sessions(), &found.denials}}) {
        for (std::size_t at = 0; at < rows->size(); ++at) {
            if (rows->name(metering::field::Pool, at) == pool) {
                ++*count;
                reach(rows->start(at));
            }
        }
    }
    for (const metering::HourSum& sum : sessions.sums()) {
        if (sum.of == metering::HourSum::Of::Pool && sum.pool == pool) {
            found.sessions += sum.sessions;
            found.denials += sum.denials;
            found.hasSums = true;
            reach(sum.hour);
        }
    }
    return found;
}

} // namespace

TextList deletionRisks(const metering::Usage& sessions, const metering::Usage& denials,
                       const QString& pool, const Text& title, const metering::Zone& zone,
                       bool isShared)
{
    const PoolRecords found = poolRecords(sessions, denials, poolNumber(sessions.names(), pool));
    const auto day = [&zone](qint64 time) {
        const QDate date = QDateTime::fromMSecsSinceEpoch(zone.toLocal(time), kUtc).date();
        return date.toString(Qt::ISODate);
    };
    TextList risks{found.span.from == metering::kNever
                       ? Text::tr("Pool \"%1\" has no sessions or denials").arg(title)
                       : Text::tr("Pool \"%1\" has %2 and %3 (first on %4, last on %5)")
                             .arg(title, Text::tr("%n sessions", "%n session", found.sessions),
                                  Text::tr("%n denials", "%n denial", found.denials),
                                  day(found.span.from), day(found.span.until)),
                   Text::tr("Deleting its usage cannot be undone")};
    if (found.hasSums) {
        risks.append(Text::tr("Usage before %1 is older than the retention period, so it cannot be "
                              "imported again")
                         .arg(day(sessions.sumsUntil())));
    }
    if (isShared) {
        risks.append(
            Text::tr("The database is shared, so the deletion affects everyone who uses it"));
    }
    return risks;
}

Result<void> mayDeleteUsage(const metering::Names& names, const QString& pool)
{
    if (!metering::PoolKey::from(pool).cluster.isEmpty()) {
        return fail(ErrorKind::Validation, QStringLiteral("cluster-pool"),
                    Text::tr("The usage of \"%1\" is reported by a cluster and cannot be deleted")
                        .arg(names.shownPool(pool)));
    }
    if (!pool.isEmpty() && poolNumber(names, pool) == 0) {
        return fail(ErrorKind::NotFound, QStringLiteral("no-usage"),
                    Text::tr("No usage is stored for \"%1\"").arg(pool));
    }
    return {};
}

Result<void> deletePoolUsage(UsageDatabase& database, const QString& pool)
{
    const auto work = [&]() -> Result<void> {
        UsageNames table(database);
        const auto names = table.names();
        if (!names) {
            return fail(names.error());
        }
        const quint32 id = poolNumber(*names, pool);
        std::set<quint32> others;
        auto done = mayDeleteUsage(*names, pool);
        done = done ? deletePoolRows(database, id, others) : done;
        done = done ? deletePoolSums(database, id, others) : done;
        QStringList remaining;
        for (const quint32 other : others) {
            remaining.append(names->text(metering::field::Pool, other));
        }
        done = done ? UsageSources(database).forgetPool(pool, remaining) : done;
        done = done ? forgetExportRows(database, pool) : done;
        done = done ? forgetFilesOf(database, pool) : done;
        done = done ? table.forgetNames(UINT32_MAX, UINT32_MAX, pool) : done;
        return done ? recordDeletion(database, pool) : done;
    };
    // Otherwise SQLite leaves deleted data in the file.
    const auto ready = database.isShared()
                           ? Result<void>()
                           : database.run(QStringLiteral("PRAGMA secure_delete = ON"));
    return ready ? database.inTransaction(work) : ready;
}

Result<qint64> usageDeletions(UsageDatabase& database)
{
    return database.number(
        QStringLiteral("SELECT value FROM meter_facts WHERE name = 'deletions'"));
}

Result<SpansByPool> withoutDeleted(UsageDatabase& database, SpansByPool spans,
                                   const metering::Names& names,
                                   const std::vector<metering::PoolSize>& sizes)
{
    for (const metering::PoolSize& size : sizes) {
        if (!size.pool.isEmpty() && metering::PoolKey::from(size.pool).cluster.isEmpty()
            && !spans.contains(size.pool) && poolNumber(names, size.pool) == 0) {
            spans.try_emplace(size.pool);
        }
    }
    auto facts =
        database.query(QStringLiteral("SELECT name, value FROM meter_facts WHERE name LIKE ?"),
                       {QString(kEmptiedPrefix.toString() + u'%')});
    if (!facts) {
        return fail(facts.error());
    }
    while (facts->next()) {
        const qint64 until = facts->value(1).toLongLong();
        auto& own = spans[facts->value(0).toString().mid(kEmptiedPrefix.size())];
        std::erase_if(own, [until](const metering::Span& span) { return span.until < until; });
        for (metering::Span& span : own) {
            span.from = std::max(span.from, until);
        }
    }
    return spans;
}

} // namespace quorate::store
