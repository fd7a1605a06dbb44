// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/recovery/Trouble.h"

#include "core/quorum/Service.h"
#include "core/service/alert/PlannedTrouble.h"
#include "core/service/progress/Headline.h"
#include "core/service/progress/PlannedWork.h"
#include "core/service/team/OtherRuns.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// Names all nodes that are out for the same reason as this one.
Trouble troubleOfVoter(const quorum::Assessment& now, const quorum::VoterVerdict& voter,
                       const Cause& cause)
{
    using enum quorum::VoterReason;
    QStringList names;
    for (const quorum::VoterVerdict& other : now.verdicts) {
        if (other.reason == voter.reason
            && std::ranges::count(cause.nodes, other.node)
                   == std::ranges::count(cause.nodes, voter.node)) {
            names.append(other.name);
        }
    }
    if (names.size() == 1 && !voter.cited) {
        return {voter.text, {}, voter.node};
    }
    const bool responds = voter.reason == SaysNotReady || voter.reason == IsolatedFromPeers
                          || voter.reason == NoMajority;
    return {(responds ? Text::tr("%1 are not ready", "%1 is not ready", names.size())
                      : Text::tr("%1 are not responding", "%1 is not responding", names.size()))
                .arg(Text::list(names)),
            voter.cited
                ? Text::join({names.size() > 1 ? voter.name : QString(), voter.cited->text}, ": ")
                : Text(),
            voter.node};
}

} // namespace

std::optional<Trouble> mainTrouble(const ClusterStatus& status, const std::vector<WayOut>& ways)
{
    const std::vector<quorum::Problem>& problems = status.assessment.service.problems;
    const Cause cause = ways.empty() ? Cause() : ways.front().cause;
    if (problems.empty()) {
        return std::nullopt;
    }
    const quorum::Problem& first =
        *std::ranges::max_element(problems, {}, [&cause](const quorum::Problem& problem) {
            return std::tuple(problem.id == quorum::kTwoOwners && problem.isOutage,
                              problem.id == cause.id,
                              std::ranges::count(cause.nodes, problem.node) > 0);
        });
    if (const auto* voter = status.assessment.verdictOf(first.node);
        voter != nullptr && first.id == quorum::kNotReady) {
        return troubleOfVoter(status.assessment, *voter, cause);
    }
    return Trouble{first.text,
                   {},
                   first.node.isEmpty() && !cause.nodes.empty() ? cause.nodes.front() : first.node};
}

bool isExplainedByWork(const ClusterService& cluster, const RunService& runs, TimePoint now)
{
    const StatusPtr status = cluster.status();
    const OtherRunPtr other = otherRunUnderWay(*status);
    const bool isAtWork = hasMovingRun(runs, status->identity.id) || isTakingVoterAway(cluster)
                          || (other && !other->needsPerson());
    return isAtWork
           && (isPlannedTrouble(cluster, runs, now)
               || isInPlannedOutage(*status, activeRunOf(runs, *status))
               || (status->assessment.service.problems.size() == 1
                   && status->assessment.service.headline.isEmpty()));
}

} // namespace quorate::service
