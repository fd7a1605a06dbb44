// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/Standing.h"

#include <algorithm>

namespace quorate::quorum {

Standing standingOf(const ClusterSnapshot& snapshot, const Assessment& assessment,
                    const NodeRecord& node)
{
    if (assessment.verdictOf(node.id) != nullptr) {
        return Standing::Member;
    }
    bool isAnyListed = false;
    for (const VoterVerdict& voter : assessment.verdicts) {
        const NodeRecord* peer = snapshot.node(voter.node);
        if (peer == nullptr || !peer->isReachable() || voter.reason == VoterReason::Stale) {
            continue;
        }
        isAnyListed = isAnyListed || !peer->last->cluster.members.empty();
        const PeerView* view = peer->last->viewOf(node.id);
        // The node has no verdict, so a peer that lists it as a voter is in the minority.
        if (view != nullptr && (view->learner || !view->voter)) {
            return view->learner && view->state == PeerState::Joining ? Standing::Joining
                                                                      : Standing::Member;
        }
    }
    // Until a node has responded, its identity is not certain, and it is shown as unreachable.
    return isAnyListed && node.last ? Standing::NotMember : Standing::Member;
}

std::vector<Learner> learnersOf(const ClusterSnapshot& snapshot, const Assessment& assessment)
{
    const NodeRecord* leader = snapshot.node(assessment.leader.value_or(NodeId{}));
    if (leader == nullptr || !leader->last) {
        return {};
    }
    std::vector<Learner> learners;
    for (const PeerView& peer : leader->last->cluster.members) {
        if (peer.learner) {
            const NodeRecord* record = snapshot.node(peer.id);
            const bool isDown = peer.state == PeerState::Down;
            learners.push_back({.id = peer.id,
                                .name = peer.name.isEmpty() ? peer.id.value : peer.name,
                                .isSilent = isDown || peer.state == PeerState::Grace
                                            || (record != nullptr && record->error),
                                .isDown = isDown});
        }
    }
    return learners;
}

Text failedJoinText(const Learner& learner)
{
    return Text::tr("%1 is down and has not finished joining").arg(learner.name);
}

Text failedJoinRemedy() { return Text::tr("Repair it, or replace it on Nodes > Members"); }

std::vector<Disagreement> shownDisagreements(const ClusterSnapshot& snapshot,
                                             const Assessment& assessment)
{
    std::vector<Disagreement> shown = assessment.disagreements;
    for (Disagreement& each : shown) {
        if (each.kind == DisagreementKind::EvenVoters) {
            each.text =
                Text::tr("The cluster has %1 voters, and an even number adds no fault tolerance")
                    .arg(assessment.voters);
        } else if (each.kind == DisagreementKind::StaleMember) {
            const NodeRecord* node = snapshot.node(each.node);
            if (node != nullptr && node->last && !node->last->self.voter
                && !node->last->self.learner) {
                each.text = Text::tr("%1 is not a cluster member and does not count towards quorum")
                                .arg(node->name.isEmpty() ? node->id.value : node->name);
            }
        }
    }
    for (const Learner& learner : learnersOf(snapshot, assessment)) {
        // A node is added to the cluster file once it votes.
        std::erase_if(shown, [&learner](const Disagreement& each) {
            return each.node == learner.id && each.which == DisagreementCase::NotInClusterFile;
        });
        for (Disagreement& each : shown) {
            if (learner.isDown && each.node == learner.id
                && each.kind == DisagreementKind::Learner) {
                each.severity = Severity::Error;
                each.text = Text::sentences({failedJoinText(learner), failedJoinRemedy()});
            }
        }
    }
    return shown;
}

} // namespace quorate::quorum
