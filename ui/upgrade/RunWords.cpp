// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/RunWords.h"

#include "ui/common/Format.h"
#include "ui/upgrade/RunPage.h"

#include <algorithm>

namespace quorate::ui {

bool stoppedBecause(const run::RunView& view, const char* code)
{
    return view.attention && view.attention->code == QLatin1String(code);
}

Text refusedCheckText(const run::RunView& view)
{
    return stoppedBecause(view, "gate-refused") ? Text::tr("The latest quorum check failed")
                                                : Text();
}

Text stoppedNodeText(const run::RunView& view, const ClusterSnapshot& cluster)
{
    if (stoppedBecause(view, "not-whole") || stoppedBecause(view, "service-interrupted")) {
        return {};
    }
    const run::StepView* step = run::currentStep(view);
    if (step != nullptr && stoppedBecause(view, "gate-refused")) {
        const bool areReady = std::ranges::all_of(cluster.nodes, [step](const NodeRecord& other) {
            return other.id == step->node
                   || (other.isReachable() && other.last->self.state == NodeState::Ready);
        });
        return areReady && cluster.nodes.size() > 1
                   ? Text::tr("The other nodes currently report ready")
                   : Text();
    }
    const bool hasStopped =
        view.attention && (view.attention->isFailure() || stoppedBecause(view, "node-silent"));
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

bool canEndAndPlan(const run::RunView& view)
{
    return view.attention && (view.attention->isFailure() || view.scheduledFor) && !view.isEnding;
}

QString stateText(const run::ObligationView& obligation, bool ended)
{
    if (obligation.closedAt) {
        return RunPage::tr("Reverted at %1").arg(clockText(*obligation.closedAt));
    }
    return obligation.closesAtStep && !ended
               ? RunPage::tr("Planned for step %1").arg(obligation.closesAtStep->value.toInt())
               : RunPage::tr("Pending since %1").arg(clockText(*obligation.openedAt));
}

QString choicesText(const run::RunView& view, bool isAnotherActive)
{
    if (!run::isEnded(view.phase)) {
        TextList lines;
        for (const auto& each : view.offers) {
            lines.append(Text::sentences({Text::join({each.title, each.consequence}, ": ")}));
        }
        if (canEndAndPlan(view)) {
            lines.insert(stoppedBecause(view, "wrong-version") ? 0 : lines.size(),
                         Text::tr("End and plan again: The run ends, and a new plan opens for the "
                                  "remaining nodes."));
        }
        const bool hasStopped = view.attention && !stoppedBecause(view, "manual");
        return hasStopped ? Text::join(lines, "\n").translated() : QString();
    }
    if (view.phase == run::RunPhase::TakenOver) {
        return RunPage::tr(
            "The new run does the remaining work and any cleanup. To follow it, click All runs.");
    }
    if (std::ranges::any_of(view.obligations, &run::ObligationView::isOpen)) {
        return RunPage::tr(
            "Complete the pending cleanup tasks manually, then mark them as completed.");
    }
    if (isAnotherActive && view.phase != run::RunPhase::Succeeded) {
        return RunPage::tr("A newer run is in progress. To open it, click All runs.");
    }
    if (view.nodeOut) {
        return RunPage::tr("Make sure that %1 returns to service.").arg(view.nodeOut->value);
    }
    return view.phase == run::RunPhase::Succeeded
               ? RunPage::tr("No cleanup is needed. Save the report for your records.")
               : RunPage::tr("No cleanup is needed. If any work remains, plan again.");
}

QString positionText(const run::RunView& view)
{
    const run::StepView* step = run::currentStep(view);
    if (run::isEnded(view.phase) || (view.attention && step == nullptr)) {
        return {};
    }
    if (view.scheduledFor && view.waitsUntil) {
        return RunPage::tr("The cluster is not locked until the start. Quorate then repeats the "
                           "checks, and does not start if it finds a new problem.");
    }
    return view.attention ? RunPage::tr("Step %1 of %2: %3")
                                .arg(view.stepNumber)
                                .arg(view.steps.size())
                                .arg(step->title.translated())
                          : view.sentence.translated();
}

} // namespace quorate::ui
