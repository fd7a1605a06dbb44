// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/Unserved.h"

#include "core/quorum/Service.h"
#include "core/run/Availability.h"

#include <algorithm>

namespace quorate::run {
namespace {

/// Older results say nothing about the present. The probe's take up to 10 s to reach the journal.
constexpr Millis kSightingLife = Seconds(15);

bool isStoppedWithUsers(const RunView& view)
{
    return view.phase == RunPhase::Paused && !view.scheduledFor && !view.createsCluster;
}

bool saysServed(const quorum::Assessment& verdict)
{
    return verdict.service.state == quorum::ServiceLevel::Serving
           || verdict.service.state == quorum::ServiceLevel::Degraded;
}

/// Against a good verdict, a brief failure does not count. Nor does one on a node that is not
/// ready, because a probe may ask only its own host.
bool isFailureCredible(const ProbeRecord& probe, const quorum::Assessment& verdict)
{
    if (!saysServed(verdict)) {
        return true;
    }
    const quorum::VoterVerdict* source = verdict.verdictOf(probe.spans.back().source);
    const auto served =
        std::find_if(probe.spans.rbegin(), probe.spans.rend(), std::mem_fn(&ProbeSpan::isServed));
    const TimePoint servedUntil = served == probe.spans.rend() ? TimePoint() : served->until;
    return (source == nullptr || source->state != quorum::VoterState::Down)
           && probe.longestInterruption(servedUntil) > kBriefInterruption;
}

/// A probe that was served all along proves less, because it may only read while writes fail.
bool hasRecoveredSince(const ProbeRecord& probe, TimePoint since)
{
    return std::ranges::any_of(probe.spans, [since](const ProbeSpan& span) {
        return !span.isServed && span.until >= since;
    });
}

std::optional<Unserved> findUnserved(const ProbeRecord& probe, const quorum::Assessment& verdict,
                                     TimePoint assessedAt)
{
    std::optional<Unserved> polled;
    const bool isAssumed = hasProblem(verdict, quorum::kLostSight);
    if (isAssumed || verdict.service.state == quorum::ServiceLevel::NotServing) {
        polled = Unserved{.seenAt = assessedAt, .isAssumed = isAssumed};
    }
    if (probe.spans.empty()) {
        return polled;
    }
    const ProbeSpan& last = probe.spans.back();
    if ((polled || saysServed(verdict)) && assessedAt - last.until > kSightingLife) {
        return polled;
    }
    if (!last.isServed && isFailureCredible(probe, verdict)) {
        return Unserved{.seenAt = last.until};
    }
    if (isAssumed || hasRecoveredSince(probe, verdict.oldestInput.value_or(assessedAt))) {
        return std::nullopt;
    }
    return polled;
}

} // namespace

void noteUnserved(RunView& view, const procedure::Plan& plan, const RunState& state, TimePoint now)
{
    if (!view.attention || !isStoppedWithUsers(view)) {
        return;
    }
    const SnapshotPtr& polls = state.live.snapshot;
    std::optional<Unserved>& found = view.attention->unserved;
    found = polls ? findUnserved(view.probe, quorum::assess(*polls, polls->takenAt, plan.policy),
                                 polls->takenAt)
                  : findUnserved(view.probe, {}, now);
    if (found) {
        found->isCurrent = !state.live.overlay && now - found->seenAt <= kSightingLife;
    }
}

Attention attentionNow(const RunView& view, const quorum::Assessment& verdict, TimePoint now)
{
    Attention stop = view.attention.value_or(Attention());
    if (!isStoppedWithUsers(view)) {
        return stop;
    }
    const bool isProbeOld = stop.unserved && !stop.unserved->isCurrent;
    const auto found = findUnserved(isProbeOld ? ProbeRecord() : view.probe, verdict, now);
    if (found || verdict.service.state != quorum::ServiceLevel::Unknown) {
        stop.unserved = found;
    }
    if (stop.unserved && now - stop.unserved->seenAt > kSightingLife) {
        stop.unserved->isCurrent = false;
    }
    return stop;
}

Text unservedText(const Attention& stop)
{
    if (!stop.unserved) {
        return {};
    }
    const auto& [seenAt, isCurrent, isAssumed] = *stop.unserved;
    if (isCurrent) {
        return isAssumed ? Text::tr("Assume that users are not served")
                         : Text::tr("Users are not served");
    }
    return (isAssumed ? Text::tr("No responding node served users when the run last checked (%1)")
                      : Text::tr("Users were not served when the run last checked (%1)"))
        .arg(startTimeText(seenAt));
}

Text outageFirst(const RunSummary& view, const Text& text)
{
    return view.attention ? Text::join({unservedText(*view.attention), text}, ". ") : text;
}

Text unharmedText(const Attention& stop)
{
    return stop.unserved && stop.reassures ? Text() : stop.unharmed;
}

QJsonValue attentionJson(const std::optional<Attention>& attention)
{
    if (!attention) {
        return {};
    }
    return QJsonObject{{QStringLiteral("code"), attention->code},
                       {QStringLiteral("title"), attention->title.english()},
                       {QStringLiteral("unharmed"), unharmedText(*attention).english()},
                       {QStringLiteral("outage"), unservedText(*attention).english()},
                       {QStringLiteral("next"), attention->next.english()}};
}

} // namespace quorate::run
