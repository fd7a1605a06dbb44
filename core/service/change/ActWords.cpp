// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ActWords.h"

#include "core/domain/ClusterTraits.h"
#include "core/domain/PlatformFacts.h"

#include <algorithm>

namespace quorate::service {
namespace {

constexpr Millis kScaledLimitMin = Seconds(30);

} // namespace

ActTimes timesOf(const Act& act)
{
    const ActInfo& info = infoOf(act);
    const auto* drain = std::get_if<act::Drain>(&act); // allow for the operator's own timeout
    const Millis own = drain ? Seconds(drain->limitSeconds) + act::kDrainEnding : Millis(0);
    return {.expected = info.expected, .limit = std::max(info.limit, own)};
}

Millis scaled(Millis time, double speed)
{
    const Millis divided{static_cast<Millis::rep>(double(time.count()) / speed)};
    return speed > 1 ? std::max(divided, kScaledLimitMin) : divided;
}

Text titleOf(const QString& nodeName, const Act& act) { return actTitleOn(act, nodeName); }

Text consequenceOf(const QString& nodeName, const Act& act, const QString& platform)
{
    const bool hasPods = factsOf(platform).drainMovesPods;
    if (hasPods && std::holds_alternative<act::Drain>(act)) {
        return Text::tr("%1 will be cordoned and its pods evicted, as their disruption budgets "
                        "allow. DaemonSet pods and static pods keep running. No new pods are "
                        "scheduled on it until you return it to service.")
            .arg(nodeName);
    }
    if (hasPods && std::holds_alternative<act::Resume>(act)) {
        return Text::
            tr("%1 will be uncordoned and accept new pods again. Evicted pods do not move back.")
                .arg(nodeName);
    }
    return actText(infoOf(act).consequence, act, nodeName);
}

Text byHandConsequenceOf(const QString& nodeName, const Act& act, bool cordoned)
{
    const Text drain =
        cordoned
            ? Text::tr("%1 accepts no new work. If it has not been drained yet, drain it first")
            : Text::tr(
                "%1 still accepts work. Drain it first, or its workloads will be interrupted");
    return Text::sentences(
        {actText(infoOf(act).consequenceByHand, act, nodeName), drain.arg(nodeName),
         Text::tr("If you stop waiting or quit Quorate, there is nothing to undo")});
}

bool isOfNode(const Act& act) { return infoOf(act).scope != ActInfo::Scope::Cluster; }

bool isSingleAct(const Act& act) { return *infoOf(act).consequence != '\0'; }

bool acceptsOutage(const ClusterStatus& status, const Act& act, const QStringList& overrides)
{
    return overrides.contains(kOutageCheck) && std::holds_alternative<act::Reboot>(act)
           && traitsOf(status.identity).runsJobs;
}

std::optional<quorum::GateRequest> leavingBy(const NodeId& node, const Act& act, double speed)
{
    if (!takesVoterAway(act)) {
        return std::nullopt;
    }
    quorum::GateRequest request;
    request.leaving = node;
    request.expected =
        Millis(static_cast<Millis::rep>(double(timesOf(act).expected.count()) / speed));
    request.permanent = infoOf(act).isPermanent;
    request.drainOnly = std::holds_alternative<act::Drain>(act);
    return request;
}

quorum::GateRequest withoutProduct(const NodeId& node, Millis expected)
{
    quorum::GateRequest request;
    request.leaving = node;
    request.expected = expected;
    request.permanent = expected.count() == 0;
    request.drainOnly = true; // the node keeps its vote
    return request;
}

quorum::GateVerdict judgeAct(const ClusterStatus& status, TimePoint now,
                             const quorum::Policy& policy, const NodeId& node, const Act& act)
{
    if (auto leaving = leavingBy(node, act, status.speed)) {
        if (traitsOf(status.identity).runsJobs) {
            leaving->expected = Millis(0); // the estimate is for appliances
        }
        leaving->outageAccepted = acceptsOutage(status, act, policy.repairs);
        return quorum::decideLeave(*status.snapshot, now, *leaving, policy);
    }
    quorum::GateVerdict verdict;
    verdict.verdict = quorum::Verdict::Yes;
    verdict.sentence = status.assessment.sentence.text();
    return verdict;
}

} // namespace quorate::service
