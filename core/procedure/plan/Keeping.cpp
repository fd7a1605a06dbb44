// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Keeping.h"

#include "core/domain/KeptNode.h"
#include "core/procedure/plan/Methods.h"
#include "core/procedure/plan/PlannerJudge.h"
#include "core/procedure/plan/Revisions.h"

#include <algorithm>

namespace quorate::procedure::detail {
namespace {

QString givenValue(const PlanOptions& options, const QString& id)
{
    return options.parameters.contains(id) ? options.parameters.at(id).trimmed() : QString();
}

/// Keeping the only other node costs all redundancy, which is for the operator to decide.
Result<QString> nodeToKeep(const QString& parameter, const QString& given,
                           const ClusterSnapshot& snapshot)
{
    const NodeKinds kinds = snapshot.kinds();
    std::vector<const NodeRecord*> others;
    for (const NodeRecord& node : snapshot.nodes) {
        if (node.last && !node.last->self.leader && kindOf(kinds, node.id).isUpgraded) {
            others.push_back(&node);
        }
    }
    if (given == kNoNode || std::ranges::count(others, NodeId{given}, &NodeRecord::id) > 0) {
        return given;
    }
    if (!given.isEmpty()) {
        return refuse(
            "keep-undecided", Text::tr("%1 cannot be kept, because it is no replica").arg(given),
            Text::tr("Set the parameter \"%1\" to a replica, or leave it empty").arg(parameter));
    }
    if (others.empty()) {
        return QString(kNoNode);
    }
    if (others.size() == 1) {
        return refuse("keep-undecided",
                      Text::tr("%1 is the only replica, so choose between rollback and redundancy")
                          .arg(others.front()->id.value),
                      Text::tr("Set the parameter \"%1\" to %2 to keep it on the former version "
                               "until you finish the upgrade, or to \"none\" to rebuild it at once")
                          .arg(parameter, others.front()->id.value));
    }
    std::ranges::stable_sort(others, {}, [](const NodeRecord* node) {
        return node->last->self.service.canTakeOver.value_or(true);
    });
    return others.back()->id.value;
}

Result<QString> resultOfRehearsal(const Procedure& procedure, const ClusterSnapshot& snapshot,
                                  const PlanOptions& options)
{
    QString result = rehearsalResult(snapshot, givenValue(options, kVersionParameter));
    if (result.isEmpty()) {
        return refuse(
            "not-rehearsed",
            Text::tr("\"%1\" has not been rehearsed recently").arg(procedure.title),
            Text::tr("Choose Rehearse on the Upgrade tab, or add --rehearse to quoratectl "
                     "upgrade"));
    }
    return result;
}

} // namespace

Result<PlanOptions> withClusterParameters(const Procedure& procedure,
                                          const ClusterSnapshot& snapshot, PlanOptions options)
{
    const std::optional<KeptNode> kept = keptNodeIn(snapshot);
    if (!procedure.releasedFrom.isEmpty()) {
        if (!kept) {
            return refuse("nothing-kept", Text::tr("No node reports that an upgrade has kept it"),
                          Text::tr("If one was kept, make sure that its host responds"));
        }
        options.parameters[procedure.releasedFrom] = kept->node.value;
        return options;
    }
    const bool needsAll =
        procedure.needsPackage || !procedure.targetFrom.isEmpty() || !procedure.keptFrom.isEmpty();
    if (kept && (needsAll || std::ranges::count(options.nodes, kept->node) > 0)) {
        return fail(kept->refusal());
    }
    if (!procedure.keptFrom.isEmpty()) {
        const auto node =
            nodeToKeep(procedure.keptFrom, givenValue(options, procedure.keptFrom), snapshot);
        if (!node) {
            return fail(node.error());
        }
        options.parameters[procedure.keptFrom] = *node;
    }
    if (!procedure.rehearsal.isEmpty() && givenValue(options, procedure.resultFrom).isEmpty()) {
        const auto result = resultOfRehearsal(procedure, snapshot, options);
        if (!result) {
            return fail(result.error());
        }
        options.parameters[procedure.resultFrom] = *result;
    }
    return options;
}

Text undoOf(const Procedure& procedure, const PlanOptions& options)
{
    if (!procedure.keptFrom.isEmpty() && givenValue(options, procedure.keptFrom) == kNoNode) {
        return Text::tr("No node is kept, so the run cannot return to the former version once the "
                        "new one has been started. Only a backup leads back then.");
    }
    return withParameters(procedure.undo, procedure, options.parameters);
}

void leaveKeptNodeOut(Plan& plan, const Procedure& procedure, const ClusterSnapshot& snapshot)
{
    const std::optional<KeptNode> kept = keptNodeIn(snapshot);
    if (kept && procedure.releasedFrom.isEmpty()) {
        std::erase(plan.order, kept->node);
        plan.warnings.push_back({QStringLiteral("node-kept"), Severity::Info,
                                 Text::tr("%1 is left out, because it is kept on %2.")
                                     .arg(kept->node.value, kept->version)});
    }
}

Result<void> judgeKeptNode(const Plan& plan, const Procedure& procedure,
                           const ClusterSnapshot& snapshot)
{
    const std::optional<KeptNode> kept = keptNodeIn(snapshot);
    if (kept && procedure.releasedFrom.isEmpty()
        && std::ranges::count(plan.steps, kept->node, &PlanStep::node) > 0) {
        return fail(kept->refusal());
    }
    return {};
}

} // namespace quorate::procedure::detail
