// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/quorum/NodeLabel.h"

#include "core/domain/KeptNode.h"

namespace quorate::quorum {
namespace {

using Kind = NodeLabel::Kind;

NodeLabel labelOfState(NodeState state)
{
    const Text name = displayName(state);
    switch (state) {
    case NodeState::Ready: return {Kind::Ready, name};
    case NodeState::Draining:
    case NodeState::Updating:
    case NodeState::Restarting:
    case NodeState::Starting:
    case NodeState::Joining: return {Kind::Changing, name};
    case NodeState::Drained: return {Kind::Drained, name};
    case NodeState::NotReady: return {Kind::Impaired, name};
    case NodeState::Stopped: return {Kind::Down, name};
    case NodeState::Unrecognised: break;
    }
    return {Kind::Unknown, name};
}

/// What the node says about itself. One that `isRejected` does not count as ready.
NodeLabel labelOfAnswer(const NodeSelf& self, bool isRejected)
{
    if (self.state == NodeState::Ready && (isRejected || !self.service.serving.value_or(true))) {
        return {Kind::Impaired, Text::tr("Not serving")};
    }
    if (const auto kept = keptNodeOf({}, self); kept && self.state == NodeState::Ready) {
        return {Kind::Drained, Text::tr("Kept on %1").arg(kept->version)};
    }
    return self.state == NodeState::Unrecognised && !self.stateText.isEmpty()
               ? NodeLabel{Kind::Unknown, self.stateText}
               : labelOfState(self.state);
}

NodeLabel labelOfSilence(const NodeRecord& record)
{
    if (!record.error && !record.last) {
        return {Kind::Unknown, Text::tr("No response yet")};
    }
    // An error that waiting cannot mend, such as a refused login, comes from a node that was
    // reached.
    return record.error && !record.error->retryable
               ? labelOfState(NodeState::Unrecognised)
               : NodeLabel{Kind::Unknown, Text::tr("Unreachable")};
}

NodeLabel labelOfVerdict(const NodeRecord& record, VoterReason reason)
{
    switch (reason) {
    case VoterReason::SaysReady:
        return record.last ? labelOfAnswer(record.last->self, false)
                           : labelOfState(NodeState::Ready);
    case VoterReason::SaysNotReady:
        return record.last ? labelOfAnswer(record.last->self, true)
                           : labelOfState(NodeState::NotReady);
    case VoterReason::PeersSayDown: return {Kind::Down, Text::tr("Down")};
    case VoterReason::PeersSayBusy: return labelOfState(NodeState::Restarting);
    case VoterReason::InGrace: return {Kind::Unknown, Text::tr("Unreachable, peers waiting")};
    case VoterReason::Stale: return {Kind::Unknown, Text::tr("No recent status")};
    case VoterReason::NoMajority: return {Kind::CutOff, Text::tr("No contact with majority")};
    case VoterReason::IsolatedFromPeers: return {Kind::CutOff, Text::tr("Isolated from peers")};
    case VoterReason::CannotReach:
    case VoterReason::NeverSeen: break;
    }
    return labelOfSilence(record);
}

} // namespace

NodeLabel labelOf(const NodeRecord& record, const VoterVerdict* verdict, Standing standing)
{
    if (standing != Standing::Member) {
        return standing == Standing::Joining ? labelOfState(NodeState::Joining)
                                             : NodeLabel{Kind::Impaired, Text::tr("Not a member")};
    }
    if (record.isUnknown()) {
        return labelOfState(NodeState::Unrecognised);
    }
    if (verdict != nullptr) {
        return labelOfVerdict(record, verdict->reason);
    }
    return record.last && !record.error ? labelOfAnswer(record.last->self, false)
                                        : labelOfSilence(record);
}

NodeLabel labelOfWorker(const PeerView& view)
{
    switch (view.state) {
    case PeerState::Ready:
        return view.cordoned ? NodeLabel{Kind::Ready, Text::tr("Ready, cordoned")}
                             : labelOfState(NodeState::Ready);
    case PeerState::Busy: return labelOfState(NodeState::Restarting);
    case PeerState::Joining: return labelOfState(NodeState::Joining);
    case PeerState::Leaving: return {Kind::Changing, displayName(view.state)};
    case PeerState::Down: return {Kind::Down, displayName(view.state)};
    case PeerState::Grace: return {Kind::Unknown, Text::tr("Overdue")};
    case PeerState::Unknown: break;
    }
    return {Kind::Unknown, Text::tr("No recent status")};
}

} // namespace quorate::quorum
