// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/PlanSummary.h"

#include "core/base/TimeWords.h"
#include "core/domain/ClusterSize.h"
#include "core/procedure/Batches.h"
#include "core/procedure/Duration.h"
#include "core/procedure/NodeTargets.h"
#include "core/procedure/StepEffects.h"
#include "core/procedure/Undoing.h"
#include "core/procedure/WorkVersions.h"
#include "core/procedure/plan/NoReturn.h"
#include "core/procedure/plan/PlannedUpdates.h"

#include <algorithm>

namespace quorate::procedure {
namespace {

constexpr qsizetype kActionTitleMax = 40; ///< characters that fit on a button

/// Any other note counts as a risk, so that a new one is never hidden by default.
bool isRoutineNote(const PlanWarning& note)
{
    static const QStringList ids =
        QStringLiteral("on-target-already,up-to-date,updates-held,newer-series,held-packages")
            .split(u',');
    return ids.contains(note.id) || note.id == kNoReturnNotice; // that is part of `ifItFails`
}

bool hasEffect(const Plan& plan, bool StepEffects::*effect)
{
    return std::ranges::any_of(plan.steps,
                               [effect](const PlanStep& step) { return effectsOf(step).*effect; });
}

/// Empty if only the procedure's title can say it.
Text actionOfPlan(const Plan& plan)
{
    const auto count = plan.order.size();
    switch (workOf(plan).kind) {
    case WorkKind::RollBack: return Text::tr("Roll back %n nodes", "Roll back %n node", count);
    case WorkKind::Downgrade: return Text::tr("Downgrade %n nodes", "Downgrade %n node", count);
    case WorkKind::Upgrade: // only the procedure's title names a further component
        return plan.installs() ? Text::tr("Upgrade %n nodes", "Upgrade %n node", count) : Text();
    case WorkKind::Patch:
        return hasEffect(plan, &StepEffects::reboots)
                   ? Text::tr("Patch and reboot %n hosts", "Patch and reboot %n host", count)
                   : Text::tr("Patch %n hosts", "Patch %n host", count);
    case WorkKind::Restart: return Text::tr("Restart %n nodes", "Restart %n node", count);
    default: return {};
    }
}

Text titleWithVersions(const Plan& plan, const Text& action)
{
    QStringList sources;
    for (const NodeId& node : plan.order) {
        const QString revision = replacedRevision(plan, node);
        if (!revision.isEmpty() && plan.purpose == Purpose::Rollback) {
            return Text::tr("%1 to the revision before %2").arg(action, revision);
        }
        if (const auto source = plan.sourceVersions.find(node);
            source != plan.sourceVersions.end() && !source->second.isNull()) {
            sources.append(revision.isEmpty() ? source->second.toString() : revision);
        }
    }
    sources.removeDuplicates();
    const QString target = plan.targetPackage.isEmpty() ? targetsText(plan) : plan.targetPackage;
    //: %1 is "Upgrade 3 nodes" or "Roll back 2 nodes".
    return sources.isEmpty() || plan.purpose == Purpose::Rollback
               ? Text::tr("%1 to version %2").arg(action, target)
               : Text::tr("%1 from version %2 to %3").arg(action, Text::list(sources), target);
}

Text batchesOfPlan(const Plan& plan)
{
    const std::vector<BatchSpan> batches = batchesOf(plan);
    if (batches.empty()) {
        return {};
    }
    if (!isLargeCluster(plan.order.size())) {
        TextList together;
        for (const BatchSpan& batch : batches) {
            QStringList names;
            std::ranges::transform(batch.nodes, std::back_inserter(names), &NodeId::value);
            together.append(Text::list(names));
        }
        return Text::tr("Out at the same time: %1").arg(Text::join(together, "; "));
    }
    const auto sizeOfBatch = [](const BatchSpan& batch) { return batch.nodes.size(); };
    return Text::tr("Up to %1 nodes are out at once, in %n batches",
                    "Up to %1 nodes are out at once, in %n batch", batches.size())
        .arg(sizeOfBatch(std::ranges::max(batches, {}, sizeOfBatch)));
}

Text orderOfPlan(const Plan& plan, const std::optional<NodeId>& leader)
{
    const AvailabilityRule* owner = ownerRule(plan.cluster.rules);
    const Text named = Text::layout("%1 (%2)").arg(leader.value_or(NodeId()).value,
                                                   owner != nullptr ? Text::fromData(owner->role)
                                                                    : Text::tr("leader"));
    TextList nodes;
    for (const NodeId& node : orderOfTurns(plan)) {
        nodes.append(node == leader ? named : Text(node.value));
    }
    const bool skipsLeader =
        leader && !nodes.contains(named) && hasEffect(plan, &StepEffects::takesAway);
    return Text::sentences({nodeSequence(nodes), batchesOfPlan(plan),
                            skipsLeader ? Text::tr("%1 is left out").arg(named) : Text(),
                            (plan.estimates.empty() ? Text::tr("About %1")
                                                    : Text::tr("About %1, based on earlier runs"))
                                .arg(durationWords(roundedUp(plan.expectedDuration())))});
}

} // namespace

PlanSummary summarise(const Plan& plan, const std::optional<NodeId>& leader)
{
    const PlanStep* point = noReturnStep(plan);
    PlanSummary out{
        .action = actionOfPlan(plan),
        .order = orderOfPlan(plan, leader),
        .users = Text::sentences(
            {plan.hasOutage() ? Text::tr("The run includes an outage") : Text(), plan.userImpact}),
        .ifItFails = Text::sentences(
            {hasUndoableOutage(plan) ? Text() : Text::tr("The run stops"), plan.undo,
             point != nullptr && point->node
                 ? Text::tr("The point of no return is on %1").arg(point->node->value)
                 : Text()})};
    if (out.action.isEmpty()) {
        const auto version = plan.parameters.find(QStringLiteral("version"));
        out.title = Text::join(
            {plan.procedureTitle, version == plan.parameters.end() ? QString() : version->second},
            ": ");
        out.action =
            plan.procedureTitle.english().size() <= kActionTitleMax || plan.order.empty()
                ? plan.procedureTitle
                : Text::tr("Start work on %n nodes", "Start work on %n node", plan.order.size());
    } else {
        out.title = plan.installs() ? titleWithVersions(plan, out.action) : out.action;
    }
    const Text named = plan.installs() ? Text() : workTitle(workOf(plan));
    out.title = named.isEmpty() ? out.title : named;
    out.method = plan.installs() || !named.isEmpty() ? plan.procedureTitle : Text();
    for (const PlanWarning& note : plan.warnings) {
        if (namesWhatIsLeftOut(note)) {
            out.leftOut.append(note.text);
        } else if (note.severity == Severity::Info) {
            (isRoutineNote(note) ? out.notes : out.risks).append(note.text);
        }
    }
    return out;
}

} // namespace quorate::procedure
