// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/UsageSummary.h"

#include <algorithm>
#include <set>

namespace quorate::report {
namespace {

using namespace metering;

constexpr std::size_t kCurveSteps = 400; ///< more cannot be told apart on paper
constexpr qint64 kMinuteMs = 60'000;

QString dayIn(qint64 utc, const Zone& zone) { return cellText(moment(utc), zone).left(10); }

/// What another size would have meant, for each pool in turn.
Result<QStringList> whatIfLines(const UsageReport& report, const UsageFacts& facts,
                                const Usage& denials, quint32 licences)
{
    QStringList lines;
    for (const PoolUse& use : facts.verdict.pools) {
        UsageReport own = report;
        own.selection.only = {{field::Pool, {use.pool}}};
        const auto asked = whatIf(own, denials, licences);
        if (!asked) {
            return fail(asked.error());
        }
        lines.append(
            (facts.verdict.pools.size() > 1 ? use.name + u':' + u' ' : QString())
            + Text::tr("With %1 licences: %2 denials on %3 days")
                  .arg(licences)
                  .arg(asked->refused)
                  .arg(asked->days)
            + (facts.deleted.until == 0
                   ? QString()
                   : Text::tr(", from %1 on").arg(dayIn(facts.deleted.until, report.zone))));
    }
    return lines;
}

/// Describes the active filters for a printed report.
QStringList filterLines(const UsageReport& report)
{
    const Names& names = report.usage.names();
    QStringList lines;
    for (const auto& [field, values] : report.selection.only) {
        QStringList shown;
        for (const QString& value : values) {
            shown.append(field == field::Pool ? names.shownPool(value)
                                              : report.names.shown(field, value));
        }
        lines.append(Text::tr("Filtered by %1: %2")
                         .arg(names.nameOf(field), shown.join(QStringLiteral(", "))));
    }
    return lines;
}

/// If there are too many hours, merges adjacent ones and keeps their maximum.
std::vector<double> coverCurve(const PeakTable& hourly, const Usage& usage,
                               const QStringList& pools)
{
    std::vector<double> curve;
    const std::size_t each = hourly.periods() / kCurveSteps + 1;
    for (std::size_t at = 0; hourly.groups > 1 && at < hourly.periods(); ++at) {
        if (at % each == 0) {
            curve.push_back(-1);
        }
        if (!usage.isGap(hourly.bounds[at], hourly.bounds[at + 1], pools)) {
            curve.back() = std::max(curve.back(), double(hourly.at(at, 1)));
        }
    }
    return curve;
}

} // namespace

Deleted deletedIn(const Usage& usage, const Selection& selection)
{
    return selection.from.value_or(0) < usage.sumsUntil()
               ? deletedOf(usage.sums(), usage.sumsUntil())
               : Deleted();
}

QString deletedText(const Deleted& deleted, const Zone& zone)
{
    return deleted.until == 0
               ? QString()
               : Text::tr("Before %1 there are only sums for each hour; %2 sessions and %3 "
                                "denials were deleted")
                     .arg(dayIn(deleted.until, zone))
                     .arg(deleted.sessions)
                     .arg(deleted.denials);
}

Result<UsageFacts> usageFacts(const UsageReport& report, const Usage& denials)
{
    const Usage& usage = report.usage;
    const auto all = group(usage, report.selection, {});
    auto pools = all ? poolUses(report, denials) : fail(all.error());
    auto verdict = pools ? verdictOf(report, denials, *pools) : fail(pools.error());
    if (!verdict) {
        return fail(verdict.error());
    }
    UsageFacts facts{.pools = *std::move(pools), .verdict = *std::move(verdict)};
    const auto bounds = [&](Period period) {
        return boundsOf(usage, report.selection, period, report.zone);
    };
    facts.hourly = totalPeaks(usage, report.selection, bounds(Period::Hour));
    facts.week = heatMap(facts.hourly, usage, report.zone, report.selection.pools());
    for (std::size_t at = 0; all->size() > 1 && at < facts.hourly.periods(); ++at) {
        if (facts.hourly.at(at, 1) > facts.peak) {
            facts.peak = facts.hourly.at(at, 1);
            facts.peakAt = facts.hourly.bounds[at];
        }
    }
    if (facts.peak > 0) {
        std::vector<qint64> minutes;
        for (int minute = 0; minute <= 60; ++minute) {
            minutes.push_back(facts.peakAt + minute * kMinuteMs);
        }
        const PeakTable hour = peaks(usage, *all, std::move(minutes));
        std::size_t minute = 0;
        while (hour.at(minute, 1) < facts.peak) {
            ++minute;
        }
        facts.peakAt = hour.bounds[minute];
    }
    if (facts.verdict.pools.size() == 1) {
        facts.available = licencesAt(usage, facts.verdict.pools.front().pool, facts.peakAt);
    }
    for (const Activity& of : activity(usage, *all, report.selection)) {
        facts.sessions += of.sessions;
    }
    for (std::size_t at = 0; at < usage.sessions().size(); ++at) {
        facts.open += all->ofSession[at] != 0 && usage.sessions().end(at) == kNever ? 1 : 0;
    }
    facts.deleted = deletedIn(usage, report.selection);
    return facts;
}

Result<WhatIf> whatIf(const UsageReport& report, const Usage& denials, quint32 licences)
{
    Selection selection{.from = report.selection.from, .until = report.selection.until};
    if (const auto pool = report.selection.only.find(field::Pool);
        pool != report.selection.only.end()) {
        selection.only.insert(*pool);
    }
    const auto all = group(report.usage, selection, {field::Pool});
    if (all && all->size() > 2) {
        return fail(ErrorKind::Validation, QStringLiteral("several-pools"),
                    Text::tr("Licences of different pools cannot be added up"),
                    Text::tr("Choose one pool first"));
    }
    return all ? Result<WhatIf>(metering::whatIf(report.usage, *all, selection, licences,
                                                 report.zone,
                                                 turnedAway(denials, report.usage, selection)))
               : fail(all.error());
}

Result<Cover> summary(const UsageReport& report, const UsageFacts& facts, const Usage& denials,
                      quint32 licences)
{
    const bool isOfSeveral = facts.verdict.pools.size() > 1;
    Cover cover{.title = Text::tr("Use of licences"),
                .lines = facts.verdict.findings + filterLines(report),
                .curve = coverCurve(facts.hourly, report.usage, report.selection.pools()),
                .limit = double(facts.available),
                .curveText =
                    isOfSeveral
                        ? Text::tr("Most in use at once in all pools together; each "
                                         "pool has its own limit")
                        : Text::tr("Most in use at once, from the first to the last hour"),
                .headline = headlineFor(facts.verdict.level)};
    if (facts.sessions == 0 || facts.hourly.periods() == 0) {
        cover.lines.append(Text::tr("No session is known for this selection"));
        return cover;
    }
    cover.curveFrom = dayIn(facts.hourly.bounds.front(), report.zone);
    cover.curveUntil = dayIn(facts.hourly.bounds.back() - 1, report.zone);
    cover.lines.append(Text::tr("%1 to %2, %3; %4 sessions")
                           .arg(cover.curveFrom, cover.curveUntil, report.zone.name())
                           .arg(facts.sessions));
    if (!isOfSeveral) {
        cover.lines.append((facts.available > 0 ? Text::tr("Peak %1 of %2 licences, on %3")
                                                      .arg(facts.peak)
                                                      .arg(facts.available)
                                                : Text::tr("Peak %1, on %2").arg(facts.peak))
                               .arg(cellText(moment(facts.peakAt), report.zone)));
    }
    if (facts.deleted.until != 0) {
        cover.lines.append(deletedText(facts.deleted, report.zone));
    }
    if (facts.open > 0) {
        cover.lines.append(
            Text::tr("%1 sessions have no end; they count as in use up to the end of "
                           "the data")
                .arg(facts.open));
    }
    const auto asked = licences > 0 ? whatIfLines(report, facts, denials, licences) : QStringList();
    if (!asked) {
        return fail(asked.error());
    }
    cover.lines += *asked;
    return cover;
}

} // namespace quorate::report
