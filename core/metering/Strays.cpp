// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Strays.h"

#include "core/metering/Reading.h"
#include "core/metering/Sessions.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <vector>

namespace quorate::metering {
namespace {

constexpr qint64 kTimesPerStray = 20; ///< at most 5% of a table's times are stray at either end

/// Start and end times that are not separated by more than kStrayDistanceMs.
struct TimeGroup {
    Span span{kNever, 0};
    qint64 times = 0;

    void add(const TimeGroup& more)
    {
        span = {std::min(span.from, more.span.from), std::max(span.until, more.span.until)};
        times += more.times;
    }
};

std::map<qint64, TimeGroup> timesByDay(const Reading& table)
{
    std::map<qint64, TimeGroup> byDay;
    for (const Days* days : {&table.sessions, &table.denials, &table.marks}) {
        for (const auto& [number, rows] : *days) {
            TimeGroup& own = byDay[number];
            for (std::size_t at = 0; at < rows.size(); ++at) {
                const qint64 start = rows.start(at);
                const qint64 end = rows.end(at) == kNever ? start : rows.end(at);
                own.add({{start, start}, 1});
                (end / kDayMs == number ? own : byDay[end / kDayMs]).add({{end, end}, 1});
            }
        }
    }
    return byDay;
}

std::vector<TimeGroup> timeGroupsOf(const Reading& table)
{
    std::vector<TimeGroup> groups;
    for (const auto& day : timesByDay(table)) {
        if (groups.empty() || day.second.span.from - groups.back().span.until > kStrayDistanceMs) {
            groups.emplace_back();
        }
        groups.back().add(day.second);
    }
    return groups;
}

Span mainPeriodAmong(const std::vector<TimeGroup>& groups)
{
    TimeGroup all;
    for (const TimeGroup& group : groups) {
        all.add(group);
    }
    const qint64 straysMax = all.times / kTimesPerStray;
    TimeGroup main;
    qint64 before = 0;
    for (const TimeGroup& group : groups) {
        if (before + group.times > straysMax && all.times - before > straysMax) {
            main.add(group);
        }
        before += group.times;
    }
    return main.span;
}

} // namespace

void addStrayGaps(Reading& table)
{
    const std::vector<TimeGroup> groups = timeGroupsOf(table);
    const Span main = mainPeriodAmong(groups);
    for (std::size_t at = 1; at < groups.size(); ++at) {
        const Span gap{groups[at - 1].span.until, groups[at].span.from};
        if (gap.until <= main.from || gap.from >= main.until) {
            table.caveats.push_back(
                {.kind = Caveat::Kind::Silence, .from = gap.from, .until = gap.until});
            table.mainPeriod = main;
        }
    }
}

} // namespace quorate::metering
