// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Sql.h"
#include "core/store/UsageStore.h"

// What is too old becomes sums. See core/metering/Sums.h.

namespace quorate::store {

using metering::HourSum;
using metering::kDayMs;
using metering::Sessions;

namespace {

constexpr std::size_t kRowsAtOnce = 500;
const QString kSetFact =
    QStringLiteral("INSERT INTO meter_facts (name, value) VALUES (?, ?) ON CONFLICT (name) DO "
                   "UPDATE SET value = excluded.value");

} // namespace

Result<qint64> UsageStore::keptDays()
{
    return number(QStringLiteral("SELECT value FROM meter_facts WHERE name = 'kept-days'"));
}

Result<void> UsageStore::setKeptDays(int days)
{
    return run(kSetFact, {QStringLiteral("kept-days"), days});
}

Result<qint64> UsageStore::sumsUntil()
{
    return number(QStringLiteral("SELECT value FROM meter_facts WHERE name = 'sums-until'"));
}

Result<std::vector<HourSum>> UsageStore::sums()
{
    QSqlDatabase connection = database();
    auto query = detail::execute(
        connection,
        QStringLiteral("SELECT kind, hour, pool, product, peak, used, sessions, denials "
                       "FROM meter_sums ORDER BY hour, kind, pool, product"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<HourSum> all;
    while (query->next()) {
        all.push_back({.of = HourSum::Of(query->value(0).toInt()),
                       .hour = query->value(1).toLongLong(),
                       .pool = query->value(2).toUInt(),
                       .product = query->value(3).toUInt(),
                       .peak = query->value(4).toLongLong(),
                       .usedMs = query->value(5).toLongLong(),
                       .sessions = query->value(6).toLongLong(),
                       .denials = query->value(7).toLongLong()});
    }
    return all;
}

Result<void> UsageStore::writeSums(const std::vector<HourSum>& sums)
{
    Result<void> written;
    for (std::size_t from = 0; written && from < sums.size(); from += kRowsAtOnce) {
        QStringList rows;
        for (std::size_t at = from; at < std::min(from + kRowsAtOnce, sums.size()); ++at) {
            const HourSum& sum = sums[at];
            QStringList cells;
            for (const qint64 cell :
                 {qint64(sum.of), sum.hour, qint64(sum.pool), qint64(sum.product), sum.peak,
                  sum.usedMs, sum.sessions, sum.denials}) {
                cells.append(QString::number(cell));
            }
            rows.append(QLatin1Char('(') + cells.join(QLatin1Char(',')) + QLatin1Char(')'));
        }
        written = run(QStringLiteral("INSERT INTO meter_sums (kind, hour, pool, product, peak, "
                                     "used, sessions, denials) VALUES ")
                      + rows.join(QLatin1Char(',')));
    }
    return written;
}

/// Of days before `until`, what was in use after it stays.
Result<void> UsageStore::deleteUntil(qint64 until)
{
    if (auto deleted = run(QStringLiteral("DELETE FROM meter_days WHERE day < ? AND last <= ?"),
                           {until / kDayMs, until});
        !deleted) {
        return deleted;
    }
    const auto left = daysInUse(until, until);
    if (!left) {
        return fail(left.error());
    }
    for (const auto& [number, stored] : *left) {
        auto written = writeDay(Kind::Sessions, number, metering::endingAfter(stored, until));
        if (!written) {
            return written;
        }
    }
    return {};
}

Result<metering::Deleted> UsageStore::reduce(qint64 now)
{
    const auto days = keptDays();
    const auto before = days ? sumsUntil() : days;
    if (!before) {
        return fail(before.error());
    }
    const qint64 until = *days == 0 ? 0 : (now / kDayMs - *days) * kDayMs;
    Result<void> done;
    if (until > *before) {
        // What SQLite deletes would otherwise be left in the file.
        done = m_isShared ? done : run(QStringLiteral("PRAGMA secure_delete = ON"));
        done = done ? inTransaction([this, until] { return reduceUntil(until); }) : done;
    }
    const auto all = done ? sums() : Result<std::vector<HourSum>>(fail(done.error()));
    const auto reached = all ? sumsUntil() : Result<qint64>(fail(all.error()));
    return reached ? Result<metering::Deleted>(metering::deletedOf(*all, *reached))
                   : fail(reached.error());
}

Result<void> UsageStore::reduceUntil(qint64 until)
{
    const auto before = sumsUntil(); // another program may just have done it
    if (!before || *before >= until) {
        return before ? Result<void>() : fail(before.error());
    }
    const auto sessions = load(Kind::Sessions, {}, until);
    const auto denials = sessions ? load(Kind::Denials, {}, until) : sessions;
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
    auto done = sums ? writeSums(*sums) : Result<void>(fail(sums.error()));
    done = done ? deleteUntil(until) : done;
    done = done ? forgetNames() : done;
    return done ? run(kSetFact, {QStringLiteral("sums-until"), until}) : done;
}

} // namespace quorate::store
