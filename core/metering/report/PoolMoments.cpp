// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/report/PoolMoments.h"

#include "core/metering/report/PoolPeaks.h"

#include <QRegularExpression>

#include <algorithm>
#include <set>

namespace quorate::report {
namespace {

/// A request that was not granted on retry either.
struct LostRequest {
    qint64 at = 0;
    bool isAtLimit = false;
};

/// FlexNet's error -4, which not every log gives by its number.
bool blamesLimit(const QString& reason)
{
    static const QRegularExpression limit(
        QStringLiteral(R"(\(-4,|licensed number of users already reached)"),
        QRegularExpression::CaseInsensitiveOption);
    return reason.contains(limit);
}

std::map<QString, std::vector<LostRequest>> lostRequests(const UsageReport& report,
                                                         const metering::Usage& denials)
{
    namespace field = metering::field;
    const metering::Sessions& all = denials.sessions();
    if (all.size() == 0) {
        return {};
    }
    std::map<QString, std::vector<LostRequest>> lost;
    for (const std::size_t at : metering::firstTriesInVain(denials, report.usage)) {
        const auto text = [&denials, &all, at](int of) {
            return denials.names().text(of, all.name(of, at));
        };
        const qint64 time = all.start(at);
        if (time >= report.selection.from.value_or(time)
            && time < report.selection.until.value_or(metering::kNever)) {
            lost[text(field::Pool)].push_back({time, blamesLimit(text(field::Reason))});
        }
    }
    return lost;
}

/// A request for several licences fails below the limit, so only a denial at the peak shows it.
int limitSeenAt(const std::set<qint64>& times, const PoolUse& use, const metering::Usage& usage)
{
    if (use.licences > 0 || use.peak == 0 || times.empty()) {
        return 0;
    }
    std::set<qint64> bounds = times;
    for (const qint64 time : times) {
        bounds.insert(time + 1);
    }
    const metering::PeakTable levels = metering::totalPeaks(
        usage, {.only = {{metering::field::Pool, {use.pool}}}}, {bounds.begin(), bounds.end()});
    for (std::size_t at = 0; at < levels.periods(); ++at) {
        if (times.contains(levels.bounds()[at]) && int(levels.at(at, 1)) == use.peak) {
            return use.peak;
        }
    }
    return 0;
}

void addDaysOut(PoolUse& use, const UsageReport& report, const std::vector<LostRequest>& lost,
                const std::vector<PoolPeak>& daily)
{
    const auto dayOf = [&](qint64 time) { return report.zone.toLocal(time) / metering::kDayMs; };
    std::set<qint64> times;
    std::set<qint64> days;
    for (const LostRequest& request : lost) {
        if (request.isAtLimit) {
            ++use.limitDenials;
            times.insert(request.at);
            days.insert(dayOf(request.at));
        }
    }
    use.denied = qint64(lost.size());
    use.limitSeen = limitSeenAt(times, use, report.usage);
    for (const PoolPeak& day : daily) {
        const int limit = std::max(use.limitSeen, day.licences);
        if (limit > 0 && day.peak >= limit) {
            days.insert(dayOf(day.from));
        }
    }
    use.daysOut = int(days.size());
    use.days = std::max(use.days, use.daysOut);
}

/// The first period in which the group has this peak, or else the last one.
std::size_t firstWithPeak(const metering::PeakTable& table, std::size_t group, int peak)
{
    std::size_t at = 0;
    while (at + 1 < table.periods() && int(table.at(at, group)) < peak) {
        ++at;
    }
    return at;
}

std::vector<qint64> minutesFrom(qint64 from, qint64 until)
{
    constexpr qint64 kMinute = 60'000;
    std::vector<qint64> minutes;
    for (qint64 time = from; time < until; time = (time / kMinute + 1) * kMinute) {
        minutes.push_back(time);
    }
    minutes.push_back(until);
    return minutes;
}

} // namespace

void addMoments(std::vector<PoolUse>& pools, const UsageReport& report,
                const metering::Usage& denials, const DailyPeaks& daily)
{
    auto lost = lostRequests(report, denials);
    // One pass serves all pools of a day.
    std::map<std::pair<qint64, qint64>, std::vector<PoolUse*>> byPeakDay;
    for (PoolUse& use : pools) {
        const auto days =
            poolPeaks(report.usage, daily.table, daily.groupOf.at(use.pool), use.pool);
        addDaysOut(use, report, lost[use.pool], days);
        if (const auto day = std::ranges::find(days, use.peak, &PoolPeak::peak);
            day != days.end()) {
            byPeakDay[{day->from, day->until}].push_back(&use);
        }
    }
    for (const auto& [day, uses] : byPeakDay) {
        const metering::PeakTable minutes =
            metering::peaks(report.usage, daily.groups, minutesFrom(day.first, day.second));
        for (PoolUse* use : uses) {
            use->peakAt =
                minutes.bounds()[firstWithPeak(minutes, daily.groupOf.at(use->pool), use->peak)];
        }
    }
}

} // namespace quorate::report
