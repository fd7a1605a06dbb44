// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/check/Catalogue.h"

#include "core/quorum/OnlyVoter.h"
#include "core/quorum/Service.h"

#include <algorithm>
#include <set>

namespace quorate::procedure::detail {
namespace {

bool isAtWork(NodeState state)
{
    switch (state) {
    case NodeState::Draining:
    case NodeState::Updating:
    case NodeState::Restarting:
    case NodeState::Starting:
    case NodeState::Joining: return true;
    case NodeState::Ready:
    case NodeState::Drained:
    case NodeState::NotReady:
    case NodeState::Stopped:
    case NodeState::Unrecognised: return false;
    }
    return false;
}

Text stateFinding(const QString& name, NodeState state)
{
    return Text::tr("%1 reports the state \"%2\"").arg(name, displayName(state));
}

/// A non-voting member has no verdict, so its own reported state is used.
Finding judgeBystander(const CheckInput& in, const NodeRecord& node)
{
    const QString name = in.nameOf(node.id);
    if (!node.isReachable() || in.context.now - node.heardAt() > in.context.policy.freshnessMax) {
        return unknown(Text::tr("%1 is not responding").arg(name), node.id);
    }
    if (node.last->self.state != NodeState::Ready) {
        return failed(stateFinding(name, node.last->self.state), node.id);
    }
    return passed({});
}

} // namespace

Findings checkAllReady(const CheckInput& in)
{
    Findings out;
    for (const quorum::VoterVerdict& verdict : in.assessment.verdicts) {
        if (verdict.state == quorum::VoterState::Down) {
            out.push_back(failed(verdict.text, verdict.node));
        } else if (verdict.state == quorum::VoterState::Unknown) {
            out.push_back(unknown(verdict.text, verdict.node));
        }
    }
    std::size_t judged = in.assessment.verdicts.size();
    for (const NodeRecord& node : in.snapshot.nodes) {
        if (in.assessment.verdictOf(node.id) == nullptr && !in.isWorker(node)) {
            ++judged;
            Finding finding = judgeBystander(in, node);
            if (finding.outcome != CheckOutcome::Passed) {
                out.push_back(std::move(finding));
            }
        }
    }
    // While a node is silent the check waits for it, and what follows from that is no finding yet.
    const bool isWaiting = !in.context.policy.repairs.contains(quorum::kNotReady)
                           && std::ranges::count(out, CheckOutcome::Unknown, &Finding::outcome) > 0;
    for (const quorum::Problem& problem : openProblems(in.assessment, in.context.policy)) {
        if (!isWaiting && std::ranges::count(out, problem.text, &Finding::text) == 0) {
            out.push_back(
                {.outcome = CheckOutcome::Failed,
                 .node = problem.node.isEmpty() ? std::nullopt : std::optional(problem.node),
                 .text = problem.text,
                 .cure = Text::tr("Fix this first, or choose a procedure that repairs it."),
                 .problem = problem.id});
        }
    }
    if (out.empty() && in.snapshot.nodes.empty()) {
        out.push_back(unknown(Text::tr("No nodes are known")));
    } else if (out.empty()) {
        out.push_back(passed(Text::tr("%n of %n nodes ready", "%n of %n node ready", judged)));
    }
    return out;
}

Findings checkMargin(const CheckInput& in)
{
    const quorum::Assessment& a = in.assessment;
    const int needed = a.majority + in.context.policy.reserve;
    if (a.voters == 0) {
        return {unknown(Text::tr("No voters are known"))};
    }
    if (a.voters == 1 && a.ready == 1) {
        return {passed(Text::tr(
            "The cluster has only one node and is unavailable while that node is offline"))};
    }
    const std::optional<NodeId> only = quorum::onlyVoter(in.snapshot, a);
    const quorum::VoterVerdict* voter = only ? a.verdictOf(*only) : nullptr;
    if (voter != nullptr && voter->state == quorum::VoterState::Ready) {
        return {passed(Text::tr("The service is unavailable while %1 is offline")
                           .arg(in.nameOf(voter->node)))};
    }
    if (!a.rules.empty()) {
        // Most procedures leave a host such as a witness alone, so it counts only in its own turn.
        const auto mayLeave = [&](const NodeId& node) {
            return node == in.context.nextNode || kindOf(a.kinds, node).isUpgraded;
        };
        const auto marginAfter = [&](const quorum::RuleCount& count) {
            return count.margin
                   - (count.margin < 0 || std::ranges::any_of(count.holders, mayLeave) ? 1 : 0);
        };
        const auto tightest = std::ranges::min(a.rules, {}, marginAfter);
        if (marginAfter(tightest) >= in.context.policy.reserve) {
            return {passed(Text::tr("The availability rules are still met with one node offline"))};
        }
        const Text text = Text::tr("Taking a node offline would leave too few for the rule \"%1\"")
                              .arg(tightest.rule.toString());
        return {a.unknown > 0 ? unknown(text) : failed(text)};
    }
    const Text text =
        (a.proofMissing.isEmpty()
             ? Text::tr("Voters ready with one node offline: %1 of %2 (%3 required)")
             : Text::tr("Known voters ready with one node offline: %1 of %2 (%3 required)"))
            .arg(std::max(a.ready - 1, 0))
            .arg(a.voters)
            .arg(needed);
    if (a.ready - 1 >= needed) {
        return {passed(text)};
    }
    return {a.ready + a.unknown - 1 >= needed ? unknown(text) : failed(text)};
}

Findings checkDisagreements(const CheckInput& in)
{
    Findings out;
    for (const quorum::Disagreement& disagreement : in.assessment.disagreements) {
        out.push_back(failed(disagreement.text));
        if (disagreement.kind == quorum::DisagreementKind::Leader) {
            out.back().code = quorum::kTwoOwners;
        }
    }
    if (out.empty() && in.assessment.state == quorum::ClusterState::Unknown) {
        out.push_back(unknown(Text::tr("Too few nodes are responding to compare their reports")));
    }
    const auto countsMembers = [](const NodeRecord& node) {
        return node.last && node.last->cluster.voters;
    };
    if (out.empty() && in.isPolled() && std::ranges::none_of(in.snapshot.nodes, countsMembers)) {
        out.push_back(notVerified(Text::tr(
            "The nodes do not report their members, so a missing host would go unnoticed")));
    }
    if (out.empty()) {
        out.push_back(passed(Text::tr("All nodes report the same members and leader")));
    }
    return out;
}

namespace {

/// A cordon means that someone intends to take the node out. Before the run starts, one cordoned
/// node is allowed, because it can go first.
bool isCordonedByOthers(const CheckInput& in, const NodeRecord& node)
{
    const auto isCordoned = [&in](const NodeRecord& one) {
        return one.last && one.last->self.cordoned && !in.isWorker(one);
    };
    return isCordoned(node) && node.id != in.context.nextNode
           && (in.context.nextNode || std::ranges::count_if(in.snapshot.nodes, isCordoned) > 1);
}

} // namespace

Findings checkForeignWork(const CheckInput& in)
{
    Findings out;
    for (const OtherWork& work : in.snapshot.otherWork) {
        out.push_back({work.blocks ? CheckOutcome::Failed : CheckOutcome::NotVerified, std::nullopt,
                       work.text, work.cure});
    }
    for (const NodeRecord& node : in.snapshot.nodes) {
        if (isCordonedByOthers(in, node)) {
            out.push_back(failed(Text::tr("%1 is cordoned").arg(in.nameOf(node.id)), node.id));
        }
        if (node.last && isAtWork(node.last->self.state)) {
            out.push_back(failed(stateFinding(in.nameOf(node.id), node.last->self.state), node.id));
        }
    }
    if (out.empty()) {
        out.push_back(in.isPolled() ? notVerified(
                          Text::tr("The nodes do not report work that is done outside Quorate"))
                                    : passed(Text::tr("No node is busy with another operation")));
    }
    return out;
}

Findings checkOddVoters(const CheckInput& in)
{
    const quorum::Assessment& a = in.assessment;
    int voters = a.voters;
    const auto namesKinds = [](const AvailabilityRule& rule) { return !rule.kinds.isEmpty(); };
    if (!a.rules.empty()
        && (!a.kinds.empty() || a.unlistedVoters > 0
            || std::ranges::any_of(in.snapshot.identity.rules, namesKinds))) {
        const AvailabilityRule rule = votersRule(in.snapshot.identity.rules);
        if (std::ranges::count(a.rules, rule, &quorum::RuleCount::rule) == 0) {
            return {passed(Text::tr("No availability rule depends on a majority"))};
        }
        voters = rule.counted(a.voters, a.kinds) + a.unlistedVoters;
    }
    if (voters == 0) {
        return {unknown(Text::tr("No voters are known"))};
    }
    if (voters % 2 == 0) {
        return {failed(
            Text::tr("A cluster of %1 voters tolerates no more failures than a cluster of %2")
                .arg(voters)
                .arg(voters - 1))};
    }
    return {passed(Text::tr("%n voters", "%n voter", voters))};
}

Findings checkMixedVersions(const CheckInput& in)
{
    std::set<Version> versions;
    for (const NodeRecord& node : in.snapshot.nodes) {
        if (node.last && !node.last->self.version.isNull() && !in.isWorker(node)
            && !in.isDone(node.id)) {
            versions.insert(node.last->self.version);
        }
    }
    if (versions.empty() && in.context.doneNodes.empty()) {
        return {unknown(Text::tr("No node has reported its version"))};
    }
    if (versions.size() < 2) {
        return {passed(in.context.doneNodes.empty()
                           ? Text::tr("All nodes run the same version")
                           : Text::tr("The remaining nodes run the same version"))};
    }
    QStringList names;
    for (const Version& version : versions) {
        names.append(version.toString());
    }
    return {failed(Text::tr("The nodes run different versions: %1").arg(Text::list(names)))};
}

Findings checkBackup(const CheckInput& in)
{
    if (in.context.haveBackup) {
        return {passed(Text::tr("The backup and its key have been downloaded"))};
    }
    if (!in.context.nextNode) {
        return {passed(Text::tr("The run will create and download a backup first"))};
    }
    return {failed(Text::tr("This run has not downloaded a backup and its key yet"))};
}

Text keepSnapshots()
{
    return Text::tr(
        "Keep the snapshots from before the first node was upgraded. Do not replace them.");
}

Findings checkSnapshotTaken(const CheckInput& in)
{
    const Version& target = in.context.targetVersion;
    QStringList changed;
    for (const NodeRecord& node : in.snapshot.nodes) {
        if (!target.isNull() && node.last && node.last->self.version == target) {
            changed.append(in.nameOf(node.id));
        }
    }
    if (!changed.isEmpty()) {
        Finding finding =
            unknown(Text::tr("%1 already run %2, so new snapshots cannot roll the cluster back",
                             "%1 already runs %2, so new snapshots cannot roll the cluster back",
                             changed.size())
                        .arg(Text::list(changed), target.toString()));
        finding.cure = keepSnapshots();
        finding.code = kUpgradeBegun;
        return {finding};
    }
    return {unknown(Text::tr("Quorate cannot verify that snapshots exist"))};
}

} // namespace quorate::procedure::detail
