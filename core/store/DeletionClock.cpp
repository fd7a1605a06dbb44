// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/store/DeletionClock.h"

#include "core/base/SettledTime.h"
#include "core/store/Sql.h"

namespace quorate::store {
namespace {

constexpr std::chrono::hours kDeletionClockNotedEvery{1};

/// For a store that has not noted the clock yet: the latest time that its rows vouch for.
Result<TimePoint> latestRecordedTime(Database& file, TimePoint now)
{
    QSqlDatabase connection = file.database();
    return detail::execute(connection,
                           QStringLiteral("SELECT max(at) FROM (SELECT at FROM history UNION ALL "
                                          "SELECT at FROM incidents) WHERE at <= ?"),
                           {detail::toNumber(now)})
        .map([now](QSqlQuery query) {
            return query.next() && !query.isNull(0) ? detail::toTime(query.value(0)) : now;
        });
}

} // namespace

Result<TimePoint> deletionTime(Database& file, TimePoint now)
{
    const QString key = QStringLiteral("clock/settled");
    const auto stored = file.setting(key);
    if (!stored) {
        return fail(stored.error());
    }
    const Result<TimePoint> noted = fromIso(stored->section(u' ', 0, 0));
    auto start = noted ? noted : latestRecordedTime(file, now);
    if (!start) {
        return start;
    }
    SettledTime before{*start};
    if (const auto leap = fromIso(stored->section(u' ', 1, 1))) {
        before.leap = *leap;
    }
    const SettledTime after = before.after(now);
    if (noted && after.leap == before.leap
        && std::chrono::abs(after.at - before.at) < kDeletionClockNotedEvery) {
        return after.at;
    }
    const QString leap = after.leap ? toIso(*after.leap) : QString();
    return file.setSetting(key, toIso(after.at) + u' ' + leap).map([&after] { return after.at; });
}

} // namespace quorate::store
