// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/store/UsageStore.h"

#include "core/metering/store/PoolSpans.h"
#include "core/metering/store/UsageClock.h"
#include "core/metering/store/UsageDeletion.h"

namespace quorate::store {

using metering::HourSum;
using metering::kDayMs;
using metering::kNever;
using metering::PoolSize;
using metering::Sessions;
using metering::Span;

Result<std::unique_ptr<UsageStore>> UsageStore::open(const QString& place)
{
    std::unique_ptr<UsageStore> store(new UsageStore);
    return store->m_database.open(place).map([&store] { return std::move(store); });
}

Result<metering::Usage> UsageStore::load(UsageKind kind, std::optional<qint64> from,
                                         std::optional<qint64> until)
{
    auto known = m_names.names();
    auto sizes = known ? m_pools.pools() : Result<std::vector<PoolSize>>(fail(known.error()));
    auto said =
        sizes ? m_pools.terms() : Result<std::vector<metering::PoolTerms>>(fail(sizes.error()));
    auto told = said ? m_sources.spans() : Result<std::vector<Span>>(fail(said.error()));
    auto kept = told ? m_sums.sums() : Result<std::vector<metering::HourSum>>(fail(told.error()));
    const auto before = kept ? m_sums.sumsUntil() : Result<qint64>(fail(kept.error()));
    auto caveats = before ? m_sources.caveats() : fail(before.error());
    if (!caveats) {
        return fail(caveats.error());
    }
    metering::PoolsAndSpans facts{*std::move(sizes), *std::move(said), *std::move(told),
                                  *std::move(kept),  *before,          *std::move(caveats)};
    auto byPool = PoolSpans(m_database).load(*known, facts).and_then([&] {
        return withoutDeleted(m_database, facts.poolSpans, *known, facts.pools);
    });
    if (!byPool) {
        return fail(byPool.error());
    }
    facts.poolSpans = *std::move(byPool);
    const QString wanted =
        QStringLiteral("FROM meter_days WHERE kind = ? AND last >= ? AND day * 86400000 < ?");
    const QVariantList values{int(kind), from.value_or(std::numeric_limits<qint64>::min()),
                              until.value_or(kNever)};
    const auto count =
        m_database.number(QStringLiteral("SELECT CAST(sum(sessions) AS BIGINT) ") + wanted, values);
    auto query =
        m_database.query(QStringLiteral("SELECT day, columns %1 ORDER BY day").arg(wanted), values);
    if (!query || !count) {
        return fail(!query ? query.error() : count.error());
    }
    std::optional<Sessions> all;
    while (query->next()) {
        const qint64 base = query->value(0).toLongLong() * kDayMs;
        auto read = Sessions::fromBytes(base, query->value(1).toByteArray());
        if (!read) {
            return fail(ErrorKind::Storage, QStringLiteral("usage-damaged"),
                        Text::tr("The usage data is damaged"),
                        Text::tr("Restore it from a backup"));
        }
        if (!all) {
            all = Sessions(base);
            all->append(*read);
            all->reserve(std::size_t(*count)); // the column widths are known now
        } else {
            all->append(*read);
        }
    }
    return metering::Usage(*std::move(known), all ? *std::move(all) : Sessions(), std::move(facts));
}

Result<void> UsageStore::deleteUsage(const QString& pool)
{
    return deletePoolUsage(m_database, pool);
}
Result<qint64> UsageStore::keptDays()
{
    return m_database.number(
        QStringLiteral("SELECT value FROM meter_facts WHERE name = 'kept-days'"));
}

Result<void> UsageStore::setKeptDays(int days)
{
    return m_database.setFact(QStringLiteral("kept-days"), days);
}

/// Deletes the days before `until`, except for sessions still in use after it.
Result<void> UsageStore::deleteUntil(qint64 until)
{
    if (auto deleted =
            m_database.run(QStringLiteral("DELETE FROM meter_days WHERE day < ? AND last <= ?"),
                           {until / kDayMs, until});
        !deleted) {
        return deleted;
    }
    for (const UsageKind kind : {UsageKind::Sessions, UsageKind::Marks}) {
        const auto left = m_days.daysInUse(until, until, kind);
        if (!left) {
            return fail(left.error());
        }
        for (const auto& [number, stored] : *left) {
            auto written = m_days.writeDay(kind, number, metering::endingAfter(stored, until));
            if (!written) {
                return written;
            }
        }
    }
    return {};
}

Result<metering::Deleted> UsageStore::reduce(qint64 now)
{
    const auto days = keptDays();
    const auto settled = days ? settledUsageTime(m_database, *days, now) : days;
    const auto before = settled ? repairedSumsUntil(m_database, now) : settled;
    if (!before) {
        return fail(before.error());
    }
    const qint64 until = *days == 0 ? 0 : (*settled / kDayMs - *days) * kDayMs;
    Result<void> done;
    if (until > *before) {
        // Otherwise SQLite leaves deleted data in the file.
        done = m_database.isShared() ? done
                                     : m_database.run(QStringLiteral("PRAGMA secure_delete = ON"));
        done = done ? m_database.inTransaction([this, until] { return reduceUntil(until); }) : done;
    }
    if (!done && done.error().kind == ErrorKind::Forbidden) {
        done = {}; // left to the next user who may write
    }
    const auto all = done ? m_sums.sums() : Result<std::vector<HourSum>>(fail(done.error()));
    const auto reached = all ? m_sums.sumsUntil() : Result<qint64>(fail(all.error()));
    return reached ? Result<metering::Deleted>(metering::deletedOf(*all, *reached))
                   : fail(reached.error());
}

Result<void> UsageStore::reduceUntil(qint64 until)
{
    const auto before = m_sums.sumsUntil(); // another process may have just done it
    if (!before || *before >= until) {
        return before ? Result<void>() : fail(before.error());
    }
    const auto sessions = load(UsageKind::Sessions, {}, until);
    const auto denials = sessions ? load(UsageKind::Denials, {}, until) : sessions;
    if (!denials) {
        return fail(denials.error());
    }
    qint64 first = until;
    for (const metering::Usage* usage : {&*sessions, &*denials}) {
        if (usage->sessions().size() > 0) {
            first = std::min(first, usage->sessions().start(0) / kDayMs * kDayMs);
        }
    }
    const auto sums = metering::sumsOf(*sessions, *denials, {std::max(first, *before), until});
    auto done = sums ? m_sums.writeSums(*sums) : Result<void>(fail(sums.error()));
    done = done ? deleteUntil(until) : done;
    done = done ? m_names.forgetNames() : done;
    return done ? m_database.setFact(QStringLiteral("sums-until"), until) : done;
}

} // namespace quorate::store
