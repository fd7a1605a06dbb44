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

/// The licences that all pools of the selection had at a moment.
int availableAt(const Usage& usage, const Groups& byPool, qint64 at)
{
    int all = 0;
    for (std::size_t group = 1; group < byPool.size(); ++group) {
        const int licences =
            licencesAt(usage, usage.names().text(field::Pool, byPool.names[group][0]), at);
        if (licences == 0) {
            return 0; // one unknown pool size makes the total unknown
        }
        all += licences;
    }
    return all;
}

QString forecastText(const UsageFacts& facts, const Zone& zone)
{
    if (facts.isPart) {
        return QStringLiteral("Only what the filter lets through is counted");
    }
    switch (facts.forecast.kind) {
    case Forecast::Kind::TooShort:
        return QStringLiteral("The data covers %1 full weeks; a forecast needs eight")
            .arg(facts.forecast.weeks);
    case Forecast::Kind::Reached:
        return QStringLiteral("All licences are in use at peak times already");
    case Forecast::Kind::Uncertain:
        return QStringLiteral("The weekly peaks show no steady growth to make a forecast from");
    case Forecast::Kind::Far:
        return QStringLiteral("At current growth, %1 licences will last longer than the period the "
                              "data covers")
            .arg(facts.availableNow);
    case Forecast::Kind::At:
        return QStringLiteral(
                   "At current growth, %1 licences will fall short around %2 (between %3 and %4)")
            .arg(facts.availableNow)
            .arg(dayIn(facts.forecast.at, zone), dayIn(facts.forecast.earliest, zone),
                 dayIn(facts.forecast.latest, zone));
    }
    return {};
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
        lines.append(QStringLiteral("Filtered by %1: %2")
                         .arg(names.nameOf(field), shown.join(QStringLiteral(", "))));
    }
    return lines;
}

/// If there are too many hours, merges adjacent ones and keeps their maximum.
std::vector<double> coverCurve(const PeakTable& hourly, const Usage& usage)
{
    std::vector<double> curve;
    const std::size_t each = hourly.periods() / kCurveSteps + 1;
    for (std::size_t at = 0; hourly.groups > 1 && at < hourly.periods(); ++at) {
        if (at % each == 0) {
            curve.push_back(-1);
        }
        if (!usage.isGap(hourly.bounds[at], hourly.bounds[at + 1])) {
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
               : QStringLiteral("Before %1 there are only sums for each hour; %2 sessions and %3 "
                                "denials were deleted")
                     .arg(dayIn(deleted.until, zone))
                     .arg(deleted.sessions)
                     .arg(deleted.denials);
}

Result<UsageFacts> usageFacts(const UsageReport& report)
{
    const Usage& usage = report.usage;
    const auto all = group(usage, report.selection, {});
    const auto byPool = all ? group(usage, report.selection, {field::Pool}) : all;
    if (!byPool) {
        return fail(byPool.error());
    }
    UsageFacts facts;
    const auto bounds = [&](Period period) {
        return boundsOf(usage, report.selection, period, report.zone);
    };
    facts.hourly = totalPeaks(usage, report.selection, bounds(Period::Hour));
    facts.week = heatMap(facts.hourly, usage, report.zone);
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
    facts.available = availableAt(usage, *byPool, facts.peakAt);
    facts.availableNow = availableAt(usage, *byPool, kNever);
    facts.isPart = report.selection.only.size() > report.selection.only.count(field::Pool);
    if (facts.availableNow > 0 && !facts.isPart) {
        // The forecast uses all data, however short the selected range.
        const Selection ever{.only = report.selection.only};
        facts.forecast =
            forecast(peaks(usage, *all, boundsOf(usage, ever, Period::Week, report.zone)), usage,
                     quint32(facts.availableNow));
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
    const auto all = group(report.usage, selection, {});
    return all ? Result<WhatIf>(metering::whatIf(report.usage, *all, selection, licences,
                                                 report.zone,
                                                 turnedAway(denials, report.usage, selection)))
               : fail(all.error());
}

Result<Cover> summary(const UsageReport& report, const Usage& denials, quint32 licences)
{
    const auto facts = usageFacts(report);
    if (!facts) {
        return fail(facts.error());
    }
    Cover cover{.title = QStringLiteral("Use of licences"),
                .curve = coverCurve(facts->hourly, report.usage),
                .limit = double(facts->available),
                .curveText =
                    QStringLiteral("Most in use at once, from the first to the last hour")};
    cover.lines = filterLines(report);
    if (facts->sessions == 0 || facts->hourly.periods() == 0) {
        cover.lines.append(QStringLiteral("No session is known for this selection"));
        return cover;
    }
    cover.lines.append(QStringLiteral("%1 to %2, %3; %4 sessions")
                           .arg(dayIn(facts->hourly.bounds.front(), report.zone),
                                dayIn(facts->hourly.bounds.back() - 1, report.zone),
                                report.zone.name())
                           .arg(facts->sessions));
    cover.lines.append((facts->available > 0 ? QStringLiteral("Peak %1 of %2 licences, on %3")
                                                   .arg(facts->peak)
                                                   .arg(facts->available)
                                             : QStringLiteral("Peak %1, on %2").arg(facts->peak))
                           .arg(cellText(moment(facts->peakAt), report.zone)));
    cover.lines.append(
        facts->available > 0
            ? forecastText(*facts, report.zone)
            : QStringLiteral(
                "The number of licences is unknown: quoratectl meter pools POOL --licences N"));
    if (facts->deleted.until != 0) {
        cover.lines.append(deletedText(facts->deleted, report.zone));
    }
    if (facts->open > 0) {
        cover.lines.append(
            QStringLiteral("%1 sessions have no end; they count as in use up to the end of "
                           "the data")
                .arg(facts->open));
    }
    if (licences > 0) {
        const auto asked = whatIf(report, denials, licences);
        if (!asked) {
            return fail(asked.error());
        }
        cover.lines.append(
            QStringLiteral("With %1 licences: %2 denials on %3 days")
                .arg(licences)
                .arg(asked->refused)
                .arg(asked->days)
            + (facts->deleted.until == 0
                   ? QString()
                   : QStringLiteral(", from %1 on").arg(dayIn(facts->deleted.until, report.zone))));
    }
    return cover;
}

} // namespace quorate::report
