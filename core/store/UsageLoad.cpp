// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/Sql.h"
#include "core/store/UsageStore.h"

namespace quorate::store {

using metering::kDayMs;
using metering::kNever;
using metering::PoolSize;
using metering::Sessions;
using metering::Span;

Result<metering::Usage> UsageStore::load(Kind kind, std::optional<qint64> from,
                                         std::optional<qint64> until)
{
    auto known = names();
    auto sizes = known ? pools() : Result<std::vector<PoolSize>>(fail(known.error()));
    auto said = sizes ? terms() : Result<std::vector<metering::PoolTerms>>(fail(sizes.error()));
    auto told = said ? spans() : Result<std::vector<Span>>(fail(said.error()));
    auto kept = told ? sums() : Result<std::vector<metering::HourSum>>(fail(told.error()));
    const auto before = kept ? sumsUntil() : Result<qint64>(fail(kept.error()));
    if (!before) {
        return fail(before.error());
    }
    const QString wanted =
        QStringLiteral("FROM meter_days WHERE kind = ? AND last >= ? AND day * 86400000 < ?");
    const QVariantList values{int(kind), from.value_or(std::numeric_limits<qint64>::min()),
                              until.value_or(kNever)};
    const auto count =
        number(QStringLiteral("SELECT CAST(sum(sessions) AS BIGINT) ") + wanted, values);
    QSqlDatabase connection = database();
    auto query = detail::execute(
        connection, QStringLiteral("SELECT day, columns %1 ORDER BY day").arg(wanted), values);
    if (!query || !count) {
        return fail(!query ? query.error() : count.error());
    }
    std::optional<Sessions> all;
    while (query->next()) {
        const qint64 base = query->value(0).toLongLong() * kDayMs;
        auto read = Sessions::fromBytes(base, query->value(1).toByteArray());
        if (!read) {
            return fail(ErrorKind::Storage, QStringLiteral("usage-damaged"),
                        QStringLiteral("The usage data are damaged"),
                        QStringLiteral("Restore them from a backup"));
        }
        if (!all) {
            all = Sessions(base);
            all->append(*read);
            all->reserve(std::size_t(*count)); // now it knows how wide its columns are
        } else {
            all->append(*read);
        }
    }
    return metering::Usage(
        *std::move(known), all ? *std::move(all) : Sessions(),
        {*std::move(sizes), *std::move(said), *std::move(told), *std::move(kept), *before});
}

Result<Sessions> UsageStore::day(Kind kind, qint64 day)
{
    QSqlDatabase connection = database();
    auto query = detail::execute(
        connection, QStringLiteral("SELECT columns FROM meter_days WHERE kind = ? AND day = ?"),
        {int(kind), day});
    if (!query) {
        return fail(std::move(query).error());
    }
    if (!query->next()) {
        return Sessions(day * kDayMs);
    }
    auto sessions = Sessions::fromBytes(day * kDayMs, query->value(0).toByteArray());
    if (!sessions) {
        return fail(ErrorKind::Storage, QStringLiteral("usage-damaged"),
                    QStringLiteral("The usage data of day %1 are damaged").arg(day),
                    QStringLiteral("Restore them from a backup"));
    }
    return *std::move(sessions);
}

Result<void> UsageStore::writeDay(Kind kind, qint64 day, const Sessions& sessions)
{
    qint64 last = 0;
    for (std::size_t at = 0; at < sessions.size(); ++at) {
        last = std::max(last, sessions.end(at));
    }
    return run(
        QStringLiteral("INSERT INTO meter_days (kind, day, last, sessions, columns) VALUES (?, ?, "
                       "?, ?, ?) ON CONFLICT (kind, day) DO UPDATE SET last = excluded.last, "
                       "sessions = excluded.sessions, columns = excluded.columns"),
        {int(kind), day, last, qint64(sessions.size()), sessions.toBytes()});
}

Result<metering::Days> UsageStore::daysInUse(qint64 from, qint64 until)
{
    QSqlDatabase connection = database();
    auto query = detail::execute(
        connection,
        QStringLiteral(
            "SELECT day FROM meter_days WHERE kind = 0 AND last >= ? AND day * 86400000 < ?"),
        {from, until});
    if (!query) {
        return fail(std::move(query).error());
    }
    metering::Days days;
    while (query->next()) {
        days.try_emplace(query->value(0).toLongLong());
    }
    for (auto& [number, sessions] : days) {
        auto stored = day(Kind::Sessions, number);
        if (!stored) {
            return fail(std::move(stored).error());
        }
        sessions = *std::move(stored);
    }
    return days;
}

/// A log that was rotated gives back what the one before it took.
Result<void> UsageStore::takeReturns(const Sessions& returns, metering::MergeCounts& counts)
{
    if (returns.size() == 0) {
        return {};
    }
    Span all{kNever, 0};
    for (std::size_t at = 0; at < returns.size(); ++at) {
        all = {std::min(all.from, returns.start(at)), std::max(all.until, returns.start(at))};
    }
    const auto days = daysInUse(all.from, all.until);
    if (!days) {
        return fail(days.error());
    }
    Result<void> written;
    for (const auto& [number, sessions] : metering::returned(*days, returns, counts)) {
        written = written ? writeDay(Kind::Sessions, number, sessions) : written;
    }
    return written;
}

Result<std::vector<Span>> UsageStore::spans()
{
    QSqlDatabase connection = database();
    auto query = detail::execute(
        connection, QStringLiteral("SELECT since, until FROM meter_spans ORDER BY since"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<Span> all;
    while (query->next()) {
        all.push_back({query->value(0).toLongLong(), query->value(1).toLongLong()});
    }
    return all;
}

Result<std::map<QString, metering::Columns>> UsageStore::columnsOf()
{
    QSqlDatabase connection = database();
    auto query = detail::execute(
        connection,
        QStringLiteral("SELECT head, name, source FROM meter_columns ORDER BY head, place"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::map<QString, metering::Columns> all;
    while (query->next()) {
        all[query->value(0).toString()].emplace_back(query->value(1).toString(),
                                                     query->value(2).toString());
    }
    return all;
}

Result<void> UsageStore::keepColumns(const metering::Reading& reading)
{
    auto done =
        reading.columns.empty()
            ? Result<void>()
            : run(QStringLiteral("DELETE FROM meter_columns WHERE head = ?"), {reading.head});
    int place = 0;
    for (const auto& [name, column] : reading.columns) {
        done = done ? run(QStringLiteral("INSERT INTO meter_columns (head, place, name, source) "
                                         "VALUES (?, ?, ?, ?)"),
                          {reading.head, place++, name, column})
                    : done;
    }
    return done;
}

/// A file tells of the time from its first to its last moment.
Result<void> UsageStore::addSpan(const metering::Reading& reading)
{
    Span span{kNever, reading.seenAt.value_or(0)};
    for (const auto* days : {&reading.sessions, &reading.denials}) {
        for (const auto& [number, sessions] : *days) {
            for (std::size_t at = 0; at < sessions.size(); ++at) {
                const qint64 end = sessions.end(at);
                span.from = std::min(span.from, sessions.start(at));
                span.until = std::max(span.until, end == kNever ? sessions.start(at) : end);
            }
        }
    }
    for (std::size_t at = 0; at < reading.returns.size(); ++at) {
        span = {std::min(span.from, reading.returns.start(at)),
                std::max(span.until, reading.returns.start(at))};
    }
    span.from = std::min(span.from, reading.seenAt.value_or(kNever));
    if (auto told = setTold(reading, span.until); !told) {
        return told;
    }
    auto before = spans();
    if (!before || span.from == kNever) {
        return before ? Result<void>() : fail(std::move(before).error());
    }
    const std::vector<Span> all = metering::joined(*before, span);
    if (all == *before) {
        return {};
    }
    auto written = run(QStringLiteral("DELETE FROM meter_spans"));
    for (const Span& each : all) {
        written = written
                      ? run(QStringLiteral("INSERT INTO meter_spans (since, until) VALUES (?, ?)"),
                            {each.from, each.until})
                      : written;
    }
    return written;
}

Result<std::vector<PoolSize>> UsageStore::pools()
{
    QSqlDatabase connection = database();
    auto query = detail::execute(
        connection,
        QStringLiteral("SELECT pool, since, licences FROM meter_pools ORDER BY pool, since"));
    if (!query) {
        return fail(std::move(query).error());
    }
    std::vector<PoolSize> sizes;
    while (query->next()) {
        sizes.push_back(
            {query->value(0).toString(), query->value(1).toLongLong(), query->value(2).toInt()});
    }
    return sizes;
}

/// A size that the pool has already by then is not written again.
Result<void> UsageStore::setPool(const PoolSize& size)
{
    const auto present =
        number(QStringLiteral("SELECT licences FROM meter_pools WHERE pool = ? AND since "
                              "<= ? ORDER BY since DESC LIMIT 1"),
               {size.pool, size.since});
    if (!present) {
        return fail(present.error());
    }
    if (*present == size.licences && size.licences != 0) {
        return {};
    }
    return run(QStringLiteral("INSERT INTO meter_pools (pool, since, licences) VALUES (?, ?, ?) ON "
                              "CONFLICT (pool, since) DO UPDATE SET licences = excluded.licences"),
               {size.pool, size.since, size.licences});
}

} // namespace quorate::store
