// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/metering/Sums.h"

#include <algorithm>

namespace quorate::metering {
namespace {

using Key = std::pair<qint64, std::vector<quint32>>; // an hour, and the names of a group
using Found = std::map<Key, HourSum>;

qint64 hourOf(qint64 time) { return time / kHourMs * kHourMs; }

/// Adds each hour's usage, and counts the sessions that ended by the end of the span.
void addUse(Found& found, const Usage& usage, const Groups& groups, const Span& span)
{
    std::vector<qint64> bounds;
    for (qint64 hour = span.from; hour <= span.until; hour += kHourMs) {
        bounds.push_back(hour);
    }
    const PeakTable table = peaks(usage, groups, std::move(bounds));
    std::vector<HourSum> sums(table.peaks.size());
    const Sessions& sessions = usage.sessions();
    for (std::size_t at = 0; at < sessions.size(); ++at) {
        const qint64 start = std::max(sessions.start(at), span.from);
        const qint64 end = std::min({sessions.end(at), span.until, usage.until()});
        std::size_t place =
            std::size_t((start - span.from) / kHourMs) * table.groups + groups.ofSession[at];
        sums[place].sessions += sessions.end(at) <= span.until ? 1 : 0;
        for (qint64 hour = hourOf(start); hour < end; hour += kHourMs, place += table.groups) {
            addUsed(sums[place].usedMs, std::min(end, hour + kHourMs) - std::max(start, hour),
                    sessions.count(at));
        }
    }
    for (std::size_t at = 0; at < sums.size(); ++at) {
        // An open session counts up to the end of the data.
        sums[at].peak = table.bounds[at / table.groups] <= usage.until() ? table.peaks[at] : 0;
        if (sums[at] != HourSum()) {
            found[{table.bounds[at / table.groups], groups.names[at % table.groups]}] = sums[at];
        }
    }
}

} // namespace

Result<std::vector<HourSum>> sumsOf(const Usage& usage, const Usage& denials, const Span& span)
{
    const std::vector<std::pair<HourSum::Of, std::vector<int>>> kinds{
        {HourSum::Of::All, {}},
        {HourSum::Of::Pool, {field::Pool}},
        {HourSum::Of::Product, {field::Pool, field::Product}}};
    std::vector<HourSum> all;
    for (const auto& [of, fields] : kinds) {
        const auto groups = group(usage, {}, fields);
        const auto refused = groups ? group(denials, {}, fields) : groups;
        if (!refused) {
            return fail(refused.error());
        }
        Found found;
        addUse(found, usage, *groups, span);
        for (std::size_t at = 0; at < denials.sessions().size(); ++at) {
            const qint64 time = std::max(denials.sessions().start(at), span.from);
            ++found[{hourOf(time), refused->names[refused->ofSession[at]]}].denials;
        }
        for (auto& [key, sum] : found) {
            const auto& [hour, names] = key;
            sum.of = of;
            sum.hour = hour;
            sum.pool = names.empty() ? 0 : names[0];
            sum.product = names.size() < 2 ? 0 : names[1];
            all.push_back(sum);
        }
    }
    std::ranges::stable_sort(all, {}, &HourSum::hour);
    return all;
}

Deleted deletedOf(const std::vector<HourSum>& sums, qint64 until)
{
    Deleted deleted{.until = until};
    for (const HourSum& sum : sums) {
        if (sum.of == HourSum::Of::All) {
            deleted.sessions += sum.sessions;
            deleted.denials += sum.denials;
        }
    }
    return deleted;
}

} // namespace quorate::metering
