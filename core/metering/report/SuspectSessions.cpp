// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/report/SuspectSessions.h"

#include "core/base/Text.h"
#include "core/metering/Names.h"
#include "core/metering/Sessions.h"
#include "core/metering/Strays.h"
#include "core/metering/Usage.h"
#include "core/metering/report/Sheet.h"
#include "core/metering/report/UsageSheets.h"
#include "core/metering/report/UsageVerdict.h"

#include <QStringList>

#include <algorithm>
#include <cstddef>

namespace quorate::report {
namespace {

// A wrong end raises every later peak, and a mistyped year takes a session out of its month.
constexpr qint64 kLongSessionDays = 7;
constexpr qint64 kSessionsPerSuspect = 20; ///< more than 5% is normal use
constexpr qint64 kAlmostAYearMs = 300 * metering::kDayMs;
constexpr std::size_t kIsolatedMax = 10; ///< more sessions together are a short export

} // namespace

Text isolatedSessionsFinding(const UsageReport& report)
{
    const metering::Sessions& sessions = report.usage.sessions();
    const std::size_t all = sessions.size();
    const QStringList selected = report.selection.pools();
    const metering::Names& names = report.usage.names();
    QStringList times;
    std::size_t first = 0; // of a group of sessions that start close to each other
    for (std::size_t next = 1; next <= all; ++next) {
        if (next < all
            && sessions.start(next) - sessions.start(next - 1) <= metering::kStrayDistanceMs) {
            continue;
        }
        for (std::size_t at = first; next - first <= kIsolatedMax && at < next; ++at) {
            const QString pool =
                names.text(metering::field::Pool, sessions.name(metering::field::Pool, at));
            const bool isShort =
                sessions.end(at) - sessions.start(at) <= kLongSessionDays * metering::kDayMs;
            if (isShort && !report.usage.sampledPools().contains(pool)
                && (selected.isEmpty() || selected.contains(pool))) {
                times.append(cellText(moment(sessions.start(at)), report.zone));
            }
        }
        first = next;
    }
    if (times.isEmpty() || times.size() * kSessionsPerSuspect > qint64(all)) {
        return {};
    }
    return Text::tr("%n sessions are dated far from all others (%1). If their dates are "
                    "mistyped, usage may be higher than shown",
                    "%n session is dated far from all others (%1). If its date is mistyped, "
                    "usage may be higher than shown",
                    times.size())
        .arg(someOf(times));
}

Text longSessionsFinding(const UsageReport& report)
{
    const metering::Usage& usage = report.usage;
    const metering::Sessions& sessions = usage.sessions();
    const QStringList selected = report.selection.pools();
    const auto poolOf = [&](std::size_t at) {
        return usage.names().text(metering::field::Pool, sessions.name(metering::field::Pool, at));
    };
    const auto lengthOf = [&](std::size_t at) {
        return std::min(sessions.end(at), usage.until()) - sessions.start(at);
    };
    const qint64 from = report.selection.from.value_or(0);
    const std::size_t begun = usage.sessionAt(report.selection.until.value_or(metering::kNever));
    qint64 all = 0;
    qint64 count = 0;
    std::size_t longest = 0;
    for (std::size_t at = 0; at < begun; ++at) {
        if (sessions.end(at) <= from) {
            continue;
        }
        ++all;
        if (lengthOf(at) > kLongSessionDays * metering::kDayMs
            && !usage.sampledPools().contains(poolOf(at))
            && (selected.isEmpty() || selected.contains(poolOf(at)))) {
            longest = count == 0 || lengthOf(at) > lengthOf(longest) ? at : longest;
            ++count;
        }
    }
    if (count == 0 || (count * kSessionsPerSuspect > all && lengthOf(longest) < kAlmostAYearMs)) {
        return {};
    }
    const Text pool = someOf({usage.names().shownPool(poolOf(longest))});
    const QString start = cellText(moment(sessions.start(longest)), report.zone);
    const Text example =
        sessions.end(longest) == metering::kNever
            ? Text::tr("%1 from %2, with no end time").arg(pool, start)
            : Text::tr("%1 from %2 to %3")
                  .arg(pool, start, cellText(moment(sessions.end(longest)), report.zone));
    return Text::tr("%n sessions last more than %1 days (the longest: %2). If their times are "
                    "wrong, the peaks are too high",
                    "%n session lasts more than %1 days (%2). If its times are wrong, the peaks "
                    "are too high",
                    count)
        .arg(kLongSessionDays, example);
}

} // namespace quorate::report
