// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/LongSessions.h"

#include "core/base/Text.h"
#include "core/metering/Sessions.h"
#include "core/metering/Usage.h"
#include "core/report/Sheet.h"
#include "core/report/UsageSheets.h"
#include "core/report/UsageVerdict.h"

#include <QStringList>

#include <algorithm>
#include <cstddef>

namespace quorate::report {
namespace {

constexpr qint64 kLongSessionDays = 7;
constexpr qint64 kSessionsPerLongOne = 20; ///< where more than 5% are long, that is normal use

} // namespace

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
            && (selected.isEmpty() || selected.contains(poolOf(at)))) {
            longest = count == 0 || lengthOf(at) > lengthOf(longest) ? at : longest;
            ++count;
        }
    }
    if (count == 0 || count * kSessionsPerLongOne > all) {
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
