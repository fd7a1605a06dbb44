// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ActWords.h"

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

QString titleOf(const QString& nodeName, const Act& act)
{
    const ActInfo& info = infoOf(act);
    if (*info.titleOn != '\0') {
        return actText(info.titleOn, act, nodeName);
    }
    return isOfNode(act) ? QStringLiteral("%1 %2").arg(actTitle(act), nodeName) : actTitle(act);
}

QString consequenceOf(const QString& nodeName, const Act& act)
{
    return actText(infoOf(act).consequence, act, nodeName);
}

QString byHandConsequenceOf(const QString& nodeName, const Act& act, bool cordoned)
{
    const QString drain =
        cordoned
            ? Text::tr("%1 takes no new work; if it is not drained yet, do that first.")
            : Text::tr("%1 still takes work: drain it first, or what runs there is cut off.");
    return Text::tr(
               "%1 %2 If Quorate exits meanwhile, or you stop waiting, there is nothing to undo.")
        .arg(actText(infoOf(act).consequenceByHand, act, nodeName), drain.arg(nodeName));
}

bool isOfNode(const Act& act) { return infoOf(act).scope != ActInfo::Scope::Cluster; }

bool isSingleAct(const Act& act) { return *infoOf(act).consequence != '\0'; }

std::optional<quorum::GateRequest> leavingBy(const NodeId& node, const Act& act, double speed)
{
    if (!takesVoterAway(act)) {
        return std::nullopt;
    }
    quorum::GateRequest request;
    request.leaving = node;
    request.verb = QString::fromLatin1(infoOf(act).verb);
    request.expected =
        Millis(static_cast<Millis::rep>(double(timesOf(act).expected.count()) / speed));
    request.permanent = infoOf(act).isPermanent;
    request.drainOnly = std::holds_alternative<act::Drain>(act);
    return request;
}

quorum::GateVerdict judgeAct(const ClusterStatus& status, TimePoint now,
                             const quorum::Policy& policy, const NodeId& node, const Act& act)
{
    if (auto leaving = leavingBy(node, act, status.speed)) {
        if (!status.identity.rules.empty()) {
            leaving->expected = Millis(0); // the estimate is for appliances
        }
        return quorum::decideLeave(*status.snapshot, now, *leaving, policy);
    }
    quorum::GateVerdict verdict;
    verdict.verdict = quorum::Verdict::Yes;
    verdict.sentence = status.assessment.sentence.text();
    return verdict;
}

} // namespace quorate::service
