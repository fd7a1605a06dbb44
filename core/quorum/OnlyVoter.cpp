// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/OnlyVoter.h"

#include "core/domain/OnlyVoter.h"

#include <algorithm>

namespace quorate::quorum {

std::optional<NodeId> onlyVoter(const ClusterSnapshot& snapshot, const Assessment& assessment)
{
    if (snapshot.nodes.size() == 1) {
        return snapshot.nodes.front().id;
    }
    const auto voter = std::ranges::find_if(assessment.verdicts, [&](const VoterVerdict& one) {
        return kindOf(assessment.kinds, one.node).isVoter;
    });
    const bool isAlone =
        assessment.verdicts.size() > 1 && voter != assessment.verdicts.end()
        && hasOneVoter(snapshot.identity.rules, assessment.voters, assessment.kinds);
    return isAlone ? std::optional(voter->node) : std::nullopt;
}

} // namespace quorate::quorum
