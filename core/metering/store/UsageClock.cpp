// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/store/UsageClock.h"

#include "core/base/SettledTime.h"
#include "core/metering/store/UsageSums.h"

namespace quorate::store {
namespace {

using metering::kDayMs;

Result<qint64> clockFact(UsageDatabase& database, const char* name)
{
    return database.number(QStringLiteral("SELECT value FROM meter_facts WHERE name = ?"),
                           {QString::fromLatin1(name)});
}

/// A user who may only read leaves this to the next who may write.
Result<void> keepClockFact(UsageDatabase& database, const char* name, qint64 value)
{
    auto kept = database.setFact(QString::fromLatin1(name), value);
    return !kept && kept.error().kind == ErrorKind::Forbidden ? Result<void>() : kept;
}

/// For a store that has not noted the clock yet: the latest time that its data vouches for.
Result<qint64> witnessedTime(UsageDatabase& database, qint64 keptDays, qint64 now)
{
    const auto reduced = UsageSums(database).sumsUntil();
    const auto used =
        database.number(QStringLiteral("SELECT max(last) FROM meter_days WHERE last <= ?"), {now});
    if (!reduced || !used) {
        return reduced ? used : reduced;
    }
    const qint64 lastReading = *reduced > 0 ? *reduced + keptDays * kDayMs : 0;
    const qint64 latest = std::max(*used, lastReading <= now ? lastReading : 0);
    return keptDays == 0 || latest == 0 ? now : latest;
}

} // namespace

Result<qint64> settledUsageTime(UsageDatabase& database, qint64 keptDays, qint64 now)
{
    const auto noted = clockFact(database, "clock-settled");
    auto leap = noted ? clockFact(database, "clock-leap") : noted;
    if (!leap) {
        return leap;
    }
    auto start = *noted != 0 ? noted : witnessedTime(database, keptDays, now);
    if (!start) {
        return start;
    }
    SettledTime before{TimePoint(Millis(*start))};
    if (*leap != 0) {
        before.leap = TimePoint(Millis(*leap));
    }
    const SettledTime after = before.after(TimePoint(Millis(now)));
    const qint64 settled = after.at.time_since_epoch().count();
    if (settled / kDayMs == *noted / kDayMs && after.leap == before.leap) {
        return settled;
    }
    return keepClockFact(database, "clock-settled", settled)
        .and_then([&] {
            return keepClockFact(database, "clock-leap",
                                 after.leap.value_or(TimePoint()).time_since_epoch().count());
        })
        .map([settled] { return settled; });
}

Result<qint64> repairedSumsUntil(UsageDatabase& database, qint64 now)
{
    auto until = UsageSums(database).sumsUntil();
    if (!until || *until <= now) {
        return until;
    }
    const auto sums = UsageSums(database).sums();
    if (!sums) {
        return fail(sums.error());
    }
    qint64 end = 0;
    for (const metering::HourSum& sum : *sums) {
        end = std::max(end, (sum.hour / kDayMs + 1) * kDayMs);
    }
    end = std::min(end, *until);
    return keepClockFact(database, "sums-until", end).map([end] { return end; });
}

} // namespace quorate::store
