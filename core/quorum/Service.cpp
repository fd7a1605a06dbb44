// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Service.h"

#include "core/quorum/Overrides.h"
#include "core/quorum/Problems.h"

#include <algorithm>

namespace quorate::quorum {

QString toString(ServiceLevel level)
{
    switch (level) {
    case ServiceLevel::Serving: return QStringLiteral("serving");
    case ServiceLevel::Degraded: return QStringLiteral("degraded");
    case ServiceLevel::NotServing: return QStringLiteral("not-serving");
    case ServiceLevel::Unknown: break;
    }
    return QStringLiteral("unknown");
}

bool hasProblem(const Assessment& assessment, QLatin1String id)
{
    return std::ranges::count(assessment.service.problems, id, &Problem::id) > 0;
}

ClusterState overallState(const Assessment& assessment)
{
    switch (assessment.service.state) {
    case ServiceLevel::Serving: return assessment.state;
    case ServiceLevel::Degraded: return ClusterState::AtRisk;
    case ServiceLevel::NotServing: return ClusterState::Lost;
    case ServiceLevel::Unknown: break;
    }
    return assessment.service.problems.empty() ? assessment.state : ClusterState::Unknown;
}

bool isNotInstalled(const Assessment& assessment)
{
    return std::ranges::any_of(assessment.service.problems, [](const Problem& problem) {
        return problem.id == kNotInstalled && problem.node.isEmpty();
    });
}

bool hasLostQuorum(const Assessment& assessment)
{
    return assessment.state == ClusterState::Lost && !isNotInstalled(assessment);
}

Text verdictWord(const Assessment& assessment)
{
    if (isNotInstalled(assessment)) {
        return Text::tr("Not installed");
    }
    const ClusterState state = overallState(assessment);
    const bool isOfService = state != assessment.state || !assessment.service.headline.isEmpty();
    if (state == ClusterState::Lost && state != assessment.state) {
        return Text::tr("Not serving");
    }
    if (state == ClusterState::Lost && !assessment.rules.empty()) {
        return Text::tr("Rule broken");
    }
    return state == ClusterState::AtRisk && isOfService ? Text::tr("Degraded") : displayName(state);
}

bool isQuorumRule(const QString& id)
{
    return id == kNotReady || id == kPartition || id == kNoOwner || id == kTwoOwners
           || id == u"quorum-margin" || id == u"quorum";
}

Policy withOverrides(Policy policy, const QStringList& overrides)
{
    std::ranges::remove_copy_if(overrides, std::back_inserter(policy.repairs), isQuorumRule);
    return policy;
}

bool isUnderRepair(const Assessment& assessment, const Policy& policy)
{
    return std::ranges::any_of(assessment.service.problems, [&](const Problem& problem) {
        return excusesProblem(policy.repairs, problem);
    });
}

bool toleratesErrors(const Policy& policy)
{
    return policy.repairs.contains(kNodeError) || policy.repairs.contains(u"node-conditions");
}

std::vector<Problem> openProblems(const Assessment& assessment, const Policy& policy)
{
    std::vector<Problem> open = assessment.service.problems;
    const bool isStarting =
        policy.repairs.contains(kNotReady) && std::ranges::count(open, kNotReady, &Problem::id) > 0;
    std::erase_if(open, [&](const Problem& problem) {
        const VoterVerdict* voter = assessment.verdictOf(problem.node);
        const bool followsFromDownNode = problem.id == kNotServing || problem.id == kNoOwner
                                         || problem.id == kNotInstalled
                                         || problem.id == kStoreUnreachable
                                         || (voter != nullptr && voter->state != VoterState::Ready);
        return problem.id == kNotReady || problem.id == kNodeError || problem.id == kLostSight
               || excusesProblem(policy.repairs, problem) || (isStarting && followsFromDownNode)
               || (problem.id == detail::kPeerUnreachable && policy.repairs.contains(kPartition))
               || (problem.id == kNoSuccessor && isUnderRepair(assessment, policy));
    });
    return open;
}

std::optional<bool> reaches(const Observation& from, const NodeRecord& peer)
{
    const std::map<QString, bool>& peers = from.self.service.peers;
    if (peers.empty()) {
        return std::nullopt; // there may be thousands of nodes
    }
    for (const QString& key : detail::peerKeysOf(peer)) {
        if (const auto found = peers.find(key); found != peers.end()) {
            return found->second;
        }
    }
    return std::nullopt;
}

} // namespace quorate::quorum
