// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/report/Incidents.h"

#include "core/domain/OnlyVoter.h"
#include "core/report/ReportText.h"
#include "core/run/Availability.h"
#include "core/run/Checkpoint.h"
#include "core/run/Queries.h"

#include <algorithm>

namespace quorate::report::detail {
namespace {

/// Whether the run waits for a person although neither the plan nor a person asked it to.
bool isUnplannedStop(const run::RunState& state)
{
    return state.attention && state.phase == run::RunPhase::Paused
           && !state.attention->traits().isPlanned;
}

/// Whether nothing that the run does explains why the node is out of service.
bool isUnexplained(const procedure::Plan& plan, const run::RunState& state, const NodeRecord& node)
{
    const std::optional<run::Attention>& stop = run::turnOfNode(state, node.id).attention;
    const bool hasFailed = stop && stop->isFailure();
    if (run::isHeld(state, node.id)) {
        return hasFailed || std::ranges::count(state.watch.silent, node.id) > 0;
    }
    if (state.current < 0 || state.current >= std::ssize(plan.steps)) {
        return false;
    }
    const procedure::PlanStep& step = plan.steps[std::size_t(state.current)];
    const bool isStopped =
        step.span == procedure::Span::Outage || step.span == procedure::Span::Spread;
    // A peer that responds may be busy with a handover, or with copying data to the node.
    return !isStopped
           && (node.isReachable() ? isUnplannedStop(state) && !node.last->self.cordoned
                                  : !node.isUnknown());
}

/// To the second, which toDurationText is not.
QString exactDuration(Millis duration, bool isUpperBound = false)
{
    const qint64 seconds = std::chrono::round<Seconds>(duration).count();
    return duration < std::chrono::minutes(10) ? u"%1 s"_s.arg(seconds)
           : isUpperBound                      ? upperBoundText(duration)
                                               : toDurationText(duration);
}

/// How much of an absence Quorate saw.
struct AbsenceCoverage {
    TimePoint earliest{}; ///< it may have begun in a gap
    Millis monitored{0};
    bool meetsGap = false;
};

AbsenceCoverage coverageOf(TimePoint from, TimePoint end, const std::vector<run::Gap>& gaps)
{
    AbsenceCoverage coverage{.earliest = from, .monitored = end - from};
    for (const run::Gap& gap : gaps) {
        if (gap.from < end && gap.until >= from) {
            coverage.meetsGap = true;
            coverage.earliest = std::min(coverage.earliest, gap.from);
            coverage.monitored -= std::min(gap.until, end) - std::max(gap.from, from);
        }
    }
    return coverage;
}

void addInterruptions(std::vector<Incident>& out, const run::RunView& view,
                      const std::vector<run::Gap>& plannedOutages)
{
    const TimePoint outage = run::outageStart(view).value_or(TimePoint::max());
    bool wasServed = false; // a repair has not caused the failure that it began with
    for (const run::ProbeSpan& span : view.probe.spans) {
        wasServed = wasServed || span.isServed;
        const bool isPlanned = std::ranges::any_of(plannedOutages, [&span](const run::Gap& time) {
            return time.from <= span.from + run::kBriefInterruption && span.until <= time.until;
        });
        if (wasServed && !span.isServed && !isPlanned && span.until < outage
            && span.until - span.from > run::kBriefInterruption) {
            out.push_back({u"service"_s,
                           {},
                           span.from,
                           span.until - span.from,
                           &span != &view.probe.spans.back(),
                           u"%1 failed"_s.arg(view.probe.title.english())});
        }
    }
}

/// What the checkpoint reveals about the time before a take-over.
void addInherited(std::vector<Incident>& out, const procedure::Plan& plan,
                  const run::RunState& state, const QJsonObject& checkpoint)
{
    const TimePoint start = state.startedAt.value_or(TimePoint{});
    if (const auto since = fromIso(checkpoint[run::kAbandonedAt].toString())) {
        out.push_back({u"interrupted"_s,
                       {},
                       *since,
                       std::max(start - *since, Millis(0)),
                       true,
                       u"%1 recorded no progress"_s.arg(state.lineage.previousBy),
                       u"The run was then taken over without a hand-over"_s});
    }
    for (std::size_t index = 0; index < state.steps.size(); ++index) {
        if (const run::StepProgress& step = state.steps[index];
            step.attempts > 1 && step.startedAt) {
            const procedure::PlanStep& planned = plan.steps[index];
            out.push_back(
                {u"stop"_s, planned.node.value_or(NodeId{}), *step.startedAt,
                 step.endedAt.value_or(start) - *step.startedAt, step.endedAt.has_value(),
                 u"Step %1 (%2) was under way"_s.arg(planned.id.value, planned.title.english()),
                 u"It took %1 attempts before the take-over"_s.arg(step.attempts)});
        }
    }
}

} // namespace

Incident IncidentFinder::Absence::until(const NodeId& node, TimePoint end, bool isOver,
                                        const std::vector<run::Gap>& gaps) const
{
    if (isInherited) {
        return {
            u"node"_s,
            node,
            from,
            isOver ? end - from : Millis(0),
            isOver,
            u"%1 was already out of service or unreachable at the take-over, and stayed so"_s.arg(
                node.value),
            u"The total time is not known"_s};
    }
    const Millis silent = silence + (end - silentSince.value_or(end));
    const bool wasOnlySilent = silent >= end - from; // it may have served all the time
    const auto [earliest, monitored, meetsGap] = coverageOf(from, end, gaps);
    QString detail;
    if (meetsGap && isOver) {
        detail = u"Quorate was monitoring for only %1 of that time"_s.arg(exactDuration(monitored));
    } else if (meetsGap) {
        detail = Text::sentences({earliest < from ? u"It may have begun up to %1 earlier"_s.arg(
                                      exactDuration(from - earliest, true))
                                                  : QString(),
                                  u"Only monitored time is counted"_s})
                     .english();
    } else if (!wasOnlySilent && silent >= Seconds(1)) {
        detail = u"It could not be reached for %1 of that time"_s.arg(exactDuration(silent));
    }
    return {
        u"node"_s,
        node,
        isOver ? earliest : from,
        isOver ? end - earliest : monitored,
        isOver,
        (wasOnlySilent ? u"%1 could not be reached"_s : u"%1 was out of service"_s).arg(node.value),
        detail,
        meetsGap && isOver};
}

void IncidentFinder::after(const procedure::Plan& plan, const run::RunEvent& happened,
                           const run::RunState& state)
{
    if (m_runningAt && std::holds_alternative<run::event::Resumed>(happened.body)) {
        const TimePoint since = state.live.memory.gapSince.value_or(*m_runningAt);
        m_ended.push_back({u"interrupted"_s,
                           {},
                           since,
                           happened.at - since,
                           true,
                           u"Quorate was interrupted, and recorded nothing"_s});
    }
    const bool isAtWork = state.phase == run::RunPhase::Running && state.stage != run::Stage::Ask
                          && state.stage != run::Stage::Window;
    m_runningAt = isAtWork ? std::optional(happened.at) : std::nullopt;
    if (const auto* started = std::get_if<run::event::Started>(&happened.body);
        started != nullptr && started->inherited) {
        addInherited(m_ended, run::planOf(plan, state), state, started->inherited->checkpoint);
        m_inheritsAbsences = plan.purpose == procedure::Purpose::Maintenance;
    }
    watchStops(state, happened.at);
    watchOnlyVoter(plan, state, happened.at);
    if (const SnapshotPtr& snapshot = state.live.snapshot) {
        m_observedAt = std::max(m_observedAt, snapshot->takenAt);
        for (const NodeRecord& node : snapshot->nodes) {
            watchNode(run::planOf(plan, state), state, node, m_observedAt);
        }
    }
    // Unchanged polls are not journalled, but the return of a voter would have been.
    const run::VotersPoint count =
        state.votersSeen.empty() ? run::VotersPoint{} : state.votersSeen.back();
    const bool areVoters = count.known && count.voters - count.ready == std::ssize(m_absent);
    m_absentUntil = areVoters && state.engine >= run::EngineVersion::Verifies
                        ? state.endedAt.value_or(happened.at)
                        : m_observedAt;
}

void IncidentFinder::watchNode(const procedure::Plan& plan, const run::RunState& state,
                               const NodeRecord& node, TimePoint at)
{
    if (run::isInService(state, node.id)) {
        m_seenInService.insert(node.id);
        if (const auto over = m_absent.extract(node.id);
            over && over.mapped().isUnplanned
            && (at - over.mapped().from) * plan.speed >= run::kUnplannedSilence) {
            m_ended.push_back(over.mapped().until(node.id, at, true, run::gapsOf(state)));
        }
        return;
    }
    const bool wasSeen = m_seenInService.contains(node.id);
    if ((!wasSeen && !m_inheritsAbsences) || (!node.last && !node.error)) {
        return;
    }
    const TimePoint since = std::min(node.failingSince.value_or(at), at);
    Absence& absence =
        m_absent.try_emplace(node.id, Absence{.from = since, .isInherited = !wasSeen})
            .first->second;
    if (node.isReachable()) {
        absence.silence += at - std::exchange(absence.silentSince, std::nullopt).value_or(at);
    } else if (!absence.silentSince) {
        absence.silentSince = since;
    }
    absence.isUnplanned = absence.isUnplanned || isUnexplained(plan, state, node);
}

void IncidentFinder::watchOnlyVoter(const procedure::Plan& plan, const run::RunState& state,
                                    TimePoint at)
{
    const bool isOut = hasOneVoter(plan.cluster.rules, plan.voters, plan.kinds) && state.nodeOut
                       && !isUnplannedStop(state) && kindOf(plan.kinds, *state.nodeOut).isVoter;
    if (std::exchange(m_isOnlyVoterOut, isOut)) {
        m_plannedOutages.back().until = at;
    } else if (isOut) {
        m_plannedOutages.push_back({at, at});
    }
}

void IncidentFinder::watchStops(const run::RunState& state, TimePoint at)
{
    if (state.phase == run::RunPhase::Resuming) { // it may return to the same stop
        return;
    }
    if (m_stop && !isUnplannedStop(state)) {
        m_stop->duration = at - m_stop->from;
        m_stop->isOver = true;
        m_ended.push_back(*std::exchange(m_stop, std::nullopt));
    } else if (!m_stop && isUnplannedStop(state)) {
        m_stop = Incident{u"stop"_s,
                          {},
                          at,
                          {},
                          false,
                          u"The run was stopped"_s,
                          state.attention->title.english()};
    }
}

std::vector<Incident> IncidentFinder::finish(const run::RunView& view, TimePoint now) const
{
    std::vector<Incident> all = m_ended;
    for (const auto& [node, absence] : m_absent) {
        if (absence.isUnplanned) {
            all.push_back(absence.until(node, m_absentUntil, false, view.gaps));
            if (view.endedAt) {
                all.back().detail =
                    Text::sentences({u"The run ended at %1 without seeing it return"_s.arg(
                                         timeText(view.endedAt)),
                                     all.back().detail})
                        .english();
            }
        }
    }
    if (m_stop) {
        all.emplace_back(*m_stop).duration = std::max(now - m_stop->from, Millis(0));
    }
    addInterruptions(all, view, m_plannedOutages);
    std::ranges::stable_sort(all, {}, &Incident::from);
    return all;
}

QString unmonitoredText(const run::RunView& view, TimePoint now)
{
    Millis total{0};
    for (const run::Gap& gap : view.gaps) {
        total += std::min(gap.until, view.endedAt.value_or(now)) - gap.from;
    }
    return total < Seconds(1) || view.votersSeen.empty()
               ? QString()
               : u"The run did not monitor the cluster for %1 in total. Outages in that time may be missing from this report."_s
                     .arg(exactDuration(total));
}

QString sentenceOf(const Incident& incident)
{
    const QString length = incident.duration < Seconds(1)
                               ? (incident.isOver ? u" briefly"_s : QString())
                               : (incident.wasUnwatched ? u" for up to %1"_s
                                  : incident.isOver     ? u" for %1"_s
                                                        : u" for at least %1"_s)
                                     .arg(exactDuration(incident.duration, incident.wasUnwatched));
    return Text::sentences(
               {u"%1%2 from %3%4"_s.arg(incident.subject, length, timeText(incident.from),
                                        incident.isOver ? QString() : u", with no end recorded"_s),
                incident.detail})
        .english();
}

} // namespace quorate::report::detail
