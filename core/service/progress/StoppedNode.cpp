// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/progress/StoppedNode.h"

#include <algorithm>

namespace quorate::service {

Text stoppedNodeText(const run::RunView& view, const ClusterSnapshot& cluster)
{
    const std::optional<run::PauseReason> reason = run::reasonOf(view.attention);
    if (reason == run::PauseReason::NotWhole || reason == run::PauseReason::ServiceInterrupted) {
        return {};
    }
    const run::StepView* step = run::currentStep(view);
    if (step != nullptr && reason == run::PauseReason::GateRefused) {
        const bool areReady = std::ranges::all_of(cluster.nodes, [step](const NodeRecord& other) {
            return other.id == step->node
                   || (other.isReachable() && other.last->self.state == NodeState::Ready);
        });
        return areReady && cluster.nodes.size() > 1
                   ? Text::tr("The other nodes currently report ready")
                   : Text();
    }
    const bool hasStopped =
        view.attention && (view.attention->isFailure() || reason == run::PauseReason::NodeSilent);
    const NodeRecord* node =
        hasStopped && step != nullptr && step->node ? cluster.node(*step->node) : nullptr;
    if (node == nullptr || !node->attemptedAt) {
        return {};
    }
    if (!node->isReachable()) {
        return Text::tr("%1 is currently not responding").arg(node->id.value);
    }
    if (node->last->self.state == NodeState::NotReady) {
        return Text::tr("%1 is reachable, but not ready").arg(node->id.value);
    }
    const Version& version = node->last->self.version;
    return version.isNull() ? Text::tr("%1 is currently responding").arg(node->id.value)
                            : Text::tr("%1 is currently responding, on version %2")
                                  .arg(node->id.value, version.toString());
}

Text ownErrorOfNode(const run::RunView& view, const ClusterStatus& status)
{
    const quorum::VoterVerdict* voter =
        view.nodeOut ? status.assessment.verdictOf(*view.nodeOut) : nullptr;
    const bool isNews = voter != nullptr && voter->cited && view.attention
                        && view.attention->isFailure()
                        && !view.attention->title.english().contains(
                            voter->cited->text.english().section(u'.', 0, 0));
    return isNews ? voter->cited->text : Text();
}

} // namespace quorate::service
