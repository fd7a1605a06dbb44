// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/store/UsageDays.h"

#include <QDate>
namespace quorate::store {

using metering::kDayMs;
using metering::Sessions;

Result<Sessions> UsageDays::day(UsageKind kind, qint64 day)
{
    auto query = m_database.query(
        QStringLiteral("SELECT columns FROM meter_days WHERE kind = ? AND day = ?"),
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
                    Text::tr("The usage data for %1 is damaged")
                        .arg(QDate(1970, 1, 1).addDays(day).toString(Qt::ISODate)),
                    Text::tr("Restore it from a backup"));
    }
    return *std::move(sessions);
}

Result<void> UsageDays::writeDay(UsageKind kind, qint64 day, const Sessions& sessions)
{
    qint64 last = 0;
    for (std::size_t at = 0; at < sessions.size(); ++at) {
        last = std::max(last, sessions.end(at));
    }
    return m_database.run(
        QStringLiteral("INSERT INTO meter_days (kind, day, last, sessions, columns) VALUES (?, ?, "
                       "?, ?, ?) ON CONFLICT (kind, day) DO UPDATE SET last = excluded.last, "
                       "sessions = excluded.sessions, columns = excluded.columns"),
        {int(kind), day, last, qint64(sessions.size()), sessions.toBytes()});
}

Result<metering::Days> UsageDays::daysInUse(qint64 from, qint64 until, UsageKind kind)
{
    auto query = m_database.query(
        QStringLiteral(
            "SELECT day FROM meter_days WHERE kind = ? AND last >= ? AND day * 86400000 < ?"),
        {int(kind), from, until});
    if (!query) {
        return fail(std::move(query).error());
    }
    metering::Days days;
    while (query->next()) {
        days.try_emplace(query->value(0).toLongLong());
    }
    for (auto& [number, sessions] : days) {
        auto stored = day(kind, number);
        if (!stored) {
            return fail(std::move(stored).error());
        }
        sessions = *std::move(stored);
    }
    return days;
}

Result<std::optional<qint64>> UsageDays::firstUnsettled(qint64 from)
{
    const auto marks = m_database.number(
        QStringLiteral("SELECT count(*) FROM meter_days WHERE kind = 2 AND last >= ?"),
        {from * kDayMs});
    if (!marks || *marks == 0) {
        return marks.map([](qint64) { return std::optional<qint64>(); });
    }
    // The marks before `from` may have ended sessions for want of better knowledge.
    const auto before = m_database.number(
        QStringLiteral("SELECT coalesce(max(day), ?) FROM meter_days WHERE kind = 2 AND day < ?"),
        {from, from});
    const auto first = before.and_then([this](qint64 day) {
        return m_database.number(
            QStringLiteral(
                "SELECT coalesce(min(day), ?) FROM meter_days WHERE kind = 0 AND last >= ?"),
            {day, day * kDayMs});
    });
    return first.map([&before](qint64 day) { return std::optional(std::min(day, *before)); });
}

} // namespace quorate::store
