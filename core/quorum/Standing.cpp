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
        }
    }
    for (const NodeRecord& node : snapshot.nodes) {
        if (!node.last || node.last->self.voter || node.last->self.learner) {
            continue;
        }
        const Text claim =
            Text::tr("%1 reports itself as a member, but the other nodes do not list it")
                .arg(node.name);
        for (Disagreement& each : shown) {
            if (each.kind == DisagreementKind::StaleMember && each.text == claim) {
                each.text = Text::tr("%1 is not a cluster member and does not count towards quorum")
                                .arg(node.name);
            }
        }
    }
    for (const Learner& learner : learnersOf(snapshot, assessment)) {
        // A node is added to the cluster file once it votes.
        const Text unlisted =
            Text::tr("%1 is a cluster member but is not in the cluster file").arg(learner.name);
        std::erase_if(shown,
                      [&unlisted](const Disagreement& each) { return each.text == unlisted; });
        const auto joining = std::ranges::find(
            shown, Text::tr("%1 is a learner and does not vote yet").arg(learner.name),
            &Disagreement::text);
        if (learner.isDown && joining != shown.end()) {
            joining->severity = Severity::Error;
            joining->text = Text::sentences({failedJoinText(learner), failedJoinRemedy()});
        }
    }
    return shown;
}

} // namespace quorate::quorum
