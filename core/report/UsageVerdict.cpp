// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/UsageVerdict.h"

#include <QFileInfo>

#include <algorithm>
#include <array>
#include <set>
#include <utility>

namespace quorate::report {
namespace {

using namespace metering;
using Level = UsageVerdict::Level;

constexpr qsizetype kNamedMax = 5; ///< in one finding; the table of pools has them all

Text someOf(QStringList names)
{
    names.removeDuplicates();
    TextList shown;
    for (const QString& name : names.mid(0, kNamedMax)) {
        shown.append(name.isEmpty() ? namelessPool() : Text(name));
    }
    const Text first = Text::join(shown, ", ");
    return names.size() <= kNamedMax
               ? first
               : Text::tr("%1 and %2 more").arg(first, QString::number(names.size() - kNamedMax));
}

Text somePools(const Names& names, QStringList keys)
{
    for (QString& key : keys) {
        key = names.shownPool(key);
    }
    return someOf(keys);
}

/// Exports can overlap and contain the same rows, so their counts are not added up.
Text rejectedWarning(const std::vector<Caveat>& caveats)
{
    const auto file = [](const Caveat& caveat) { return QFileInfo(caveat.source).fileName(); };
    if (caveats.size() == 1) {
        return Text::tr(
                   "Usage may be higher than shown, because %n rows of %1 could not be imported",
                   "Usage may be higher than shown, because %n row of %1 could not be imported",
                   caveats.front().lines)
            .arg(file(caveats.front()));
    }
    QStringList counts;
    for (const Caveat& caveat : caveats) {
        counts.append(QStringLiteral("%1 (%2)").arg(file(caveat), QString::number(caveat.lines)));
    }
    return Text::tr(
               "Usage may be higher than shown, because rows were rejected in several imports: %1")
        .arg(someOf(counts));
}

double fullnessOf(int peak, int licences) { return licences > 0 ? double(peak) / licences : 0; }

/// The days without data between imports, and at the edges of a range of dates.
qint64 daysMissing(const Usage& usage, const std::vector<Span>& spans, const Selection& selection)
{
    const bool isRange = selection.from && selection.until;
    const qint64 from =
        isRange ? *selection.from : std::max(usage.from(), selection.from.value_or(0));
    const qint64 until =
        isRange ? *selection.until : std::min(usage.until(), selection.until.value_or(kNever));
    qint64 missing = 0;
    qint64 covered = from;
    const auto skipTo = [&](qint64 time) {
        const qint64 gap = std::min(time, until) - covered;
        missing += gap > kQuietMs ? gap : 0;
    };
    for (const Span& span : spans) {
        skipTo(span.from);
        covered = std::max(covered, span.until);
    }
    skipTo(until);
    return spans.empty() ? 0 : missing / kDayMs;
}

/// Licences were returned that the data never shows being taken. An earlier log settles that.
bool lacksEarlierLog(const Usage& usage, const Caveat& caveat)
{
    return std::ranges::none_of(usage.spansOf(caveat.pool), [&caveat](const Span& span) {
        return span.from < caveat.from && span.until >= caveat.from;
    });
}

/// The selected pools that have less data in the selected time than the store as a whole.
QStringList poolsWithOwnGaps(const Usage& usage, const Selection& selection)
{
    const qint64 from = selection.from.value_or(0);
    const qint64 until = selection.until.value_or(kNever);
    const qint64 missingForAll = daysMissing(usage, usage.spans(), selection);
    const QStringList selected = selection.pools();
    QStringList pools;
    std::set<QString> withoutData; // a cluster reports on its pools even if they are never used
    for (const PoolSize& size : usage.pools()) {
        if (PoolKey::from(size.pool).cluster.isEmpty()
            && licencesAt(usage, size.pool, until - 1) > 0
            && (selected.isEmpty() || selected.contains(size.pool))) {
            withoutData.insert(size.pool);
        }
    }
    for (quint32 id = 1; id < usage.names().tables[field::Pool].size(); ++id) {
        const QString pool = usage.names().text(field::Pool, id);
        withoutData.erase(pool);
        if (!pool.isEmpty() && (selected.isEmpty() || selected.contains(pool))
            && (usage.isGap(from, until, {pool})
                || daysMissing(usage, usage.spansOf(pool), selection) > missingForAll)) {
            pools.append(pool);
        }
    }
    return pools + QStringList(withoutData.begin(), withoutData.end());
}

QStringList poolsWithTrueDenials(const UsageReport& report, const Usage& denials)
{
    std::set<quint32> ids;
    const auto fates = denials.sessions().size() > 0 ? judgeDenials(denials, report.usage)
                                                     : std::vector<DenialFate>();
    for (std::size_t at = 0; at < fates.size(); ++at) {
        const qint64 time = denials.sessions().start(at);
        if (fates[at].isTrue() && time >= report.selection.from.value_or(time)
            && time < report.selection.until.value_or(kNever)) {
            ids.insert(denials.sessions().name(field::Pool, at));
        }
    }
    QStringList pools;
    for (const quint32 id : ids) {
        pools.append(denials.names().text(field::Pool, id));
    }
    return pools;
}

QString dateIn(qint64 utc, const Zone& zone)
{
    return cellText(moment(utc), zone).section(u' ', 0, 0);
}

/// A day, or the part of it in which a pool had one size.
struct PoolDay {
    QString date{};
    int peak = 0;
    int licences = 0;
};

void addPeaks(PoolUse& use, const std::vector<PoolDay>& days)
{
    for (const PoolDay& day : days) {
        if (day.peak > use.peak) {
            use.peak = day.peak;
            use.peakLicences = day.licences;
            use.peakDay = day.date;
        }
        if (std::pair(fullnessOf(day.peak, day.licences), day.peak)
            > std::pair(fullnessOf(use.fullestPeak, use.fullestLicences), use.fullestPeak)) {
            use.fullestPeak = day.peak;
            use.fullestLicences = day.licences;
            use.fullestDay = day.date;
        }
    }
    std::set<QString> sameState{use.fullestDay};
    std::set<QString> exceeded;
    for (const PoolDay& day : days) {
        const PoolState state = poolState(day.peak, day.licences);
        if (day.licences == use.fullestLicences
            && state == poolState(use.fullestPeak, use.fullestLicences)) {
            sameState.insert(day.date);
        }
        if (state == PoolState::Exceeded) {
            exceeded.insert(day.date);
        }
    }
    use.otherDays = int(sameState.size()) - 1;
    use.daysExceeded = int(exceeded.size());
}

/// Empty unless the pool's size changed in the selected time.
Text changeFinding(const PoolUse& use, const UsageReport& report)
{
    int changes = 0;
    int before = 0;
    Text last;
    for (const PoolSize& size : report.usage.pools()) {
        if (size.pool != use.pool) {
            continue;
        }
        if (before > 0 && size.licences != before
            && size.since > report.selection.from.value_or(report.usage.from())
            && size.since < report.selection.until.value_or(kNever)) {
            last =
                (++changes == 1
                     ? Text::tr("The number of licences for %1 changed from %2 to %3 on %4")
                     : Text::tr("The number of licences for %1 last changed on %4, from %2 to %3"))
                    .arg(use.title(), before, size.licences, dateIn(size.since, report.zone));
        }
        before = size.licences;
    }
    return last;
}

void addPoolFindings(UsageVerdict& verdict, const UsageReport& report)
{
    QStringList unknown;
    QStringList others;
    TextList changes;
    int named = 0;
    for (const PoolUse& use : verdict.pools) {
        changes.append(changeFinding(use, report));
        if (use.isUnassigned) {
            verdict.findings << Text::tr(
                "Some sessions name no product, so they are not counted against "
                "the licences of any pool");
        } else if (use.fullestLicences == 0) {
            unknown.append(use.name);
        } else if (use.state() > PoolState::Unknown) {
            if (named++ < kNamedMax) {
                verdict.findings << shortageText(use) << std::exchange(changes.back(), {});
                // The summary of a single pool states its peak.
                verdict.findings << (use.isFullestAtPeak() || verdict.pools.size() == 1
                                         ? Text()
                                         : peakText(use));
            } else {
                others.append(use.name);
            }
        }
    }
    if (!others.isEmpty()) {
        verdict.findings.append(Text::tr("Also near or over the limit: %1").arg(someOf(others)));
    }
    if (!unknown.isEmpty()) {
        verdict.findings.append(
            Text::tr("The number of licences is unknown for %1").arg(someOf(unknown)));
    }
    if (verdict.findings.isEmpty() && verdict.pools.size() > 1) {
        if (verdict.pools.front().state() == PoolState::Enough) {
            verdict.findings.append(Text::tr("No pool came close to its limit"));
        }
        verdict.findings.append(peakText(verdict.pools.front()));
    }
    changes.removeAll(Text());
    verdict.findings += changes.mid(0, kNamedMax);
    verdict.findings.removeAll(Text());
}

/// Empty unless the forecast is a warning or `isWanted`.
Text forecastFinding(const PoolUse& use, int licences, const Forecast& forecast, bool isWanted,
                     const Zone& zone)
{
    const auto day = [&zone](qint64 time) { return dateIn(time, zone); };
    switch (forecast.kind) {
    case Forecast::Kind::Reached:
        return Text::tr("%1 used all %n licences in the last full week of data",
                        "%1 used its only licence in the last full week of data", licences)
            .arg(use.title());
    case Forecast::Kind::At:
        return Text::tr("If the trend in all stored data continues, the typical weekly peak of %1 "
                        "reaches the limit of %2 around %3 (between %4 and %5)")
            .arg(use.title(), licences, day(forecast.at), day(forecast.earliest),
                 day(forecast.latest));
    case Forecast::Kind::TooShort:
        return isWanted ? Text::tr("A forecast needs 8 full weeks of data, but %n are available",
                                   "A forecast needs 8 full weeks of data, but %n is available",
                                   forecast.weeks)
                        : Text();
    case Forecast::Kind::Uncertain:
        return isWanted ? Text::tr(
                   "There is no forecast, because the weekly peaks show no steady growth")
                        : Text();
    case Forecast::Kind::Far: break;
    }
    return isWanted ? Text::tr("At the current growth rate, the limit of %1 will not be reached "
                               "within the forecast range")
                          .arg(licences)
                    : Text();
}

/// A forecast uses all data, however short the selected range.
void addForecasts(UsageVerdict& verdict, const UsageReport& report, const Groups& byPool)
{
    const Usage& usage = report.usage;
    const PeakTable weekly = peaks(usage, byPool, boundsOf(usage, {}, Period::Week, report.zone));
    const bool isWanted = verdict.pools.size() == 1 && verdict.level == Level::Good;
    TextList findings;
    for (std::size_t at = 1; at < byPool.size(); ++at) {
        const QString pool = usage.names().text(field::Pool, byPool.names[at][0]);
        const auto use = std::ranges::find(verdict.pools, pool, &PoolUse::pool);
        const int licences = licencesAt(usage, pool, kNever);
        if (use == verdict.pools.end() || licences == 0) {
            continue;
        }
        PeakTable own{weekly.bounds, 2, std::vector<quint32>(weekly.periods() * 2)};
        for (std::size_t week = 0; week < weekly.periods(); ++week) {
            own.peaks[week * 2 + 1] = weekly.at(week, at);
        }
        findings.append(forecastFinding(*use, licences,
                                        forecast(own, usage, quint32(licences), {pool}), isWanted,
                                        report.zone));
    }
    findings.removeAll(Text());
    std::ranges::sort(findings, {}, &Text::english);
    verdict.findings += findings.mid(0, kNamedMax);
}

Level levelOf(PoolState state)
{
    constexpr std::array kByState{Level::Good, Level::Unknown, Level::Warning, Level::Critical,
                                  Level::Critical};
    return kByState.at(std::size_t(state));
}

} // namespace

PoolState poolState(int peak, int licences)
{
    return licences <= 0                    ? PoolState::Unknown
           : peak > licences                ? PoolState::Exceeded
           : peak == licences               ? PoolState::Full
           : peak >= kNearlyFull * licences ? PoolState::NearlyFull
                                            : PoolState::Enough;
}

Result<std::vector<PoolUse>> poolUses(const UsageReport& report, const Usage& denials)
{
    const Usage& usage = report.usage;
    const auto groups = group(usage, {}, {field::Pool});
    if (!groups) {
        return fail(groups.error());
    }
    // Each peak is compared with the licences of its own time.
    const std::vector<qint64> whole = wholeOf(usage, report.selection);
    std::set<qint64> bounds(whole.begin(), whole.end());
    std::map<QString, std::size_t> groupOf;
    for (const PoolSize& size : usage.pools()) {
        bounds.insert(std::clamp(size.since, whole.front(), whole.back()));
        groupOf[size.pool] = 0;
    }
    for (std::size_t at = 1; at < groups->size(); ++at) {
        groupOf[usage.names().text(field::Pool, groups->names[at][0])] = at;
    }
    const std::set<qint64> resizes = bounds;
    for (const qint64 midnight :
         report.zone.bounds(Period::Day, std::max(whole.front(), usage.from()),
                            std::max(whole.back(), usage.from()))) {
        bounds.insert(std::clamp(midnight, whole.front(), whole.back()));
    }
    const PeakTable table = peaks(usage, *groups, {bounds.begin(), bounds.end()});
    std::vector<PoolDay> days(table.periods());
    for (std::size_t at = 0; at < days.size(); ++at) {
        days[at].date = dateIn(table.bounds[at], report.zone);
    }
    UsageReport unfiltered = report;
    unfiltered.selection.only.clear();
    const Coverage coverage = coverageOf(unfiltered);
    const QStringList denied = poolsWithTrueDenials(report, denials);
    const QStringList doubtful = coverage.doubtful + denied;
    const bool hasGaps = daysMissing(usage, usage.spans(), report.selection) > 0;
    std::vector<PoolUse> all;
    for (const auto& [pool, number] : groupOf) {
        const int licences = licencesAt(usage, pool, report.selection.until.value_or(kNever) - 1);
        PoolUse use{pool,    usage.names().shownPool(pool), licences, 0, usage.termsOf(pool), 0,
                    licences};
        for (std::size_t at = 0; at < days.size(); ++at) {
            days[at].peak = number == 0 ? 0 : int(table.at(at, number));
            days[at].licences = resizes.contains(table.bounds[at])
                                    ? licencesAt(usage, pool, table.bounds[at])
                                    : days[at - 1].licences;
        }
        use.peakLicences = licences;
        addPeaks(use, days);
        use.mayBeFuller = coverage.isIncomplete || hasGaps || doubtful.contains(pool);
        use.hasDenials = denied.contains(pool);
        use.isUnassigned = pool.isEmpty() && licences == 0 && groupOf.size() > 1;
        all.push_back(use);
    }
    std::ranges::sort(all, {}, &PoolUse::name);
    return all;
}

Coverage coverageOf(const UsageReport& report)
{
    const Usage& usage = report.usage;
    const qint64 from = report.selection.from.value_or(0);
    const qint64 until = report.selection.until.value_or(kNever);
    const auto pools = report.selection.only.find(field::Pool);
    std::vector<Caveat> rejected;
    Coverage coverage;
    QStringList crowded;
    QStringList begunEarlier;
    for (const Caveat& caveat : usage.caveats()) {
        if (caveat.from >= until || caveat.until < from) {
            continue;
        }
        if (caveat.pool.isEmpty()) {
            rejected.push_back(caveat);
        } else if (pools == report.selection.only.end() || pools->second.contains(caveat.pool)) {
            if (caveat.lines == 0) {
                crowded.append(caveat.pool);
            } else if (lacksEarlierLog(usage, caveat)) {
                begunEarlier.append(caveat.pool);
            }
        }
    }
    TextList& warnings = coverage.warnings;
    const bool hasNoData = usage.spans().empty()
                               ? usage.isEmpty()
                               : usage.isGap(from, until, report.selection.pools());
    if (hasNoData) {
        warnings.append(Text::tr("There is no usage data for this period"));
    }
    if (!rejected.empty()) {
        warnings.append(rejectedWarning(rejected));
    }
    if (!report.unreached.isEmpty()) {
        warnings.append(
            Text::tr("Recent usage could not be read from %1").arg(someOf(report.unreached)));
    }
    coverage.isIncomplete = !warnings.isEmpty();
    if (const qint64 days = daysMissing(usage, usage.spans(), report.selection);
        days > 0 && !hasNoData) {
        warnings.append(Text::tr("There is no usage data for %n days of this period",
                                 "There is no usage data for %n day of this period", days));
    }
    const QStringList partial =
        hasNoData ? QStringList() : poolsWithOwnGaps(usage, report.selection);
    if (!partial.isEmpty()) {
        warnings.append(Text::tr("The data for %1 does not cover the whole period")
                            .arg(somePools(usage.names(), partial)));
    }
    if (!crowded.isEmpty()) {
        warnings.append(Text::tr("Reservations filled the pool or requests were queued for %1")
                            .arg(someOf(crowded)));
    }
    if (!begunEarlier.isEmpty()) {
        warnings.append(
            Text::tr("Usage of %1 may be higher than shown, because licences were already in use "
                     "at the start of the log. Import the earlier log too")
                .arg(someOf(begunEarlier)));
    }
    coverage.doubtful = crowded + begunEarlier + partial;
    return coverage;
}

Result<UsageVerdict> verdictOf(const UsageReport& report, const Usage& denials,
                               const std::vector<PoolUse>& pools)
{
    const Selection& selection = report.selection;
    const auto byPool = group(report.usage, selection, {field::Pool});
    if (!byPool) {
        return fail(byPool.error());
    }
    UsageVerdict verdict{.coverage = coverageOf(report)};
    const PeakTable used = peaks(report.usage, *byPool, wholeOf(report.usage, selection));
    for (std::size_t at = 1; at < byPool->size(); ++at) {
        const QString pool = report.usage.names().text(field::Pool, byPool->names[at][0]);
        const auto use = std::ranges::find(pools, pool, &PoolUse::pool);
        if (use != pools.end() && use->peak > 0 && used.at(0, at) > 0) {
            verdict.pools.push_back(*use);
        }
    }
    std::ranges::sort(verdict.pools, std::greater(), [](const PoolUse& use) {
        return std::tuple(use.state(), fullnessOf(use.fullestPeak, use.fullestLicences), use.name);
    });
    addPoolFindings(verdict, report);
    if (verdict.pools.empty() && !verdict.coverage.isIncomplete) {
        verdict.findings.append(Text::tr("No licences were in use in this selection"));
    }
    if (denials.sessions().size() > 0) {
        verdict.trueDenials = std::ranges::count_if(
            turnedAway(denials, report.usage, selection).at, [&](qint64 time) {
                return time >= selection.from.value_or(time)
                       && time < selection.until.value_or(kNever);
            });
    }
    if (verdict.trueDenials > 0) {
        verdict.findings.append(Text::tr("%n requests were denied and not granted on retry",
                                         "%n request was denied and not granted on retry",
                                         verdict.trueDenials));
    }
    verdict.findings += verdict.coverage.warnings;
    const bool isPart = selection.only.size() > selection.only.count(field::Pool);
    verdict.level =
        std::max({verdict.pools.empty() ? Level::Unknown : levelOf(verdict.pools.front().state()),
                  isPart || !verdict.coverage.warnings.isEmpty() ? Level::Unknown : Level::Good,
                  verdict.trueDenials > 0 ? Level::Warning : Level::Good});
    if (isPart) {
        verdict.findings.append(Text::tr("Only usage that matches the filter is counted"));
    } else {
        addForecasts(verdict, report, *byPool);
    }
    return verdict;
}

} // namespace quorate::report
