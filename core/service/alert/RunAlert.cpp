// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/alert/RunAlert.h"

namespace quorate::service {

std::optional<Need> runAlert(const run::RunView* before, const run::RunView& now)
{
    if (before != nullptr && run::isEnded(before->phase)) {
        return std::nullopt;
    }
    if (run::isEnded(now.phase)) {
        const bool isGood = now.phase != run::RunPhase::Failed && !now.isDoubtful() && !now.nodeOut
                            && openTitles(now).isEmpty();
        Need need = runNeed(now, Text::tr("Run ended: %1"),
                            Text::sentences({now.sentence, now.cause, now.quorumNotice}));
        need.kind = Need::Kind::RunEnded;
        need.severity = isGood ? Severity::Info : Severity::Warning;
        need.since = now.endedAt;
        return need;
    }
    if (now.attention) {
        const bool isKnown =
            before != nullptr
            && (before->phase == run::RunPhase::Resuming
                    ? !now.attention->traits().isOfLease // else it is the former stop
                    : before->attention && before->attention->code == now.attention->code
                          && before->stepNumber == now.stepNumber);
        return isKnown ? std::nullopt : std::optional(stoppedRunNeed(now, *now.attention));
    }
    if (now.scheduledFor || (before != nullptr && !before->scheduledFor)) {
        return std::nullopt;
    }
    Need need = runNeed(now, Text::tr("Run started: %1"),
                        Text::tr("Run %1 by %2").arg(now.id.value, now.startedBy));
    need.kind = Need::Kind::RunStarted;
    need.severity = Severity::Info;
    need.since = now.startedAt;
    return need;
}

} // namespace quorate::service
