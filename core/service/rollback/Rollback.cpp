// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/rollback/Rollback.h"

#include "core/procedure/NodeTargets.h"
#include "core/procedure/plan/NoReturn.h"
#include "core/service/rollback/KeptEndings.h"
#include "core/service/rollback/LaterWork.h"

#include <algorithm>

namespace quorate::service {
namespace {

using procedure::WorkKind;

tl::unexpected<Error> refuseRollback(const char* code, const Text& why, const Text& ways)
{
    return fail(ErrorKind::Precondition, QString::fromLatin1(code), why, ways);
}

std::optional<procedure::Procedure> procedureCalled(const UpgradeService& upgrades,
                                                    const SystemKind& system, const ProcedureId& id)
{
    std::vector<procedure::Procedure> all = upgrades.procedures(system);
    const auto found = std::ranges::find(all, id, &procedure::Procedure::id);
    return found == all.end() ? std::nullopt : std::optional(std::move(*found));
}

bool hasFinishedWith(const run::RunView& view, const NodeId& node)
{
    const auto isOfNode = [&node](const run::StepView& step) { return step.node == node; };
    return std::ranges::any_of(view.steps,
                               [&](const run::StepView& step) {
                                   return isOfNode(step)
                                          && step.kind == procedure::StepKind::WaitBack
                                          && step.state == run::StepState::Done;
                               })
           && std::ranges::none_of(view.obligations, [&node](const run::ObligationView& task) {
                  return task.isOpen() && task.node == node;
              });
}

/// The nodes that still have to go back, given the runs since the upgrade.
Result<std::vector<NodeId>> nodesToRollBack(const RunService& runs, const procedure::Plan& plan,
                                            const run::RunView& view)
{
    std::vector<NodeId> nodes = nodesChangedBy(plan, view);
    for (const auto& [node, version] : plan.sourceVersions) { // an earlier attempt upgraded these
        if (plan.installs() && version == plan.targetVersion && kindOf(plan.kinds, node).isUpgraded
            && !changesOnlyRevision(plan, node) && std::ranges::count(nodes, node) == 0) {
            nodes.push_back(node);
        }
    }
    if (nodes.empty()) {
        return refuseRollback("nothing-to-roll-back",
                              Text::tr("Run %1 has not changed any node").arg(view.id.value),
                              run::isEnded(view.phase) ? Text::tr("Nothing needs to be done")
                                                       : Text::tr("Resume or cancel the run"));
    }
    if (auto refusal = laterWorkRefusal(runs, view)) {
        return fail(*std::move(refusal));
    }
    const auto rollbacks =
        runs.idsOf({.clusters = std::vector{view.cluster.id}, .rollsBack = view.id});
    if (!rollbacks) {
        return fail(rollbacks.error());
    }
    for (const RunId& id : *rollbacks) {
        if (const RunViewPtr newer = runs.view(id)) {
            std::erase_if(nodes,
                          [&newer](const NodeId& node) { return hasFinishedWith(*newer, node); });
        }
    }
    if (nodes.empty() || view.isRolledBack) {
        return refuseRollback("nothing-to-roll-back",
                              Text::tr("Run %1 has already been rolled back").arg(view.id.value),
                              Text::tr("Nothing needs to be done"));
    }
    return nodes;
}

/// A last node that failed to install has not raised the cluster's version, but a first node that
/// failed may have converted its data.
bool hasPassed(const procedure::NoReturn& point, const run::RunView& view)
{
    const auto step = std::ranges::find_if(view.steps, &run::StepView::isPointOfNoReturn);
    return !point.text.isEmpty() && step != view.steps.end()
           && (point.isAtLast ? view.phase == run::RunPhase::Succeeded
                                    || (step->node && hasFinishedWith(view, *step->node))
                              : mayHaveActed(*step));
}

std::map<QString, QString> rollbackParameters(const procedure::Procedure& rollback,
                                              const procedure::Plan& plan,
                                              const std::vector<NodeId>& nodes)
{
    std::map<QString, QString> values = plan.parameters;
    // Nodes that an earlier attempt upgraded go back to the version of those that it did not reach.
    Version former = plan.targetVersion;
    for (const std::vector<NodeId>* group : {&nodes, &plan.order}) {
        if (former == plan.targetVersion) {
            for (const NodeId& node : *group) {
                const Version& source = plan.sourceVersions.at(node);
                former = source.isNull() ? former : std::min(former, source);
            }
        }
    }
    values[rollback.targetFrom] = former.toString();
    QStringList others;
    for (const NodeId& node : nodes) {
        const Version& source = plan.sourceVersions.at(node);
        if (!source.isNull() && source != former
            && (source != plan.targetVersion || changesOnlyRevision(plan, node))) {
            others.append(node.value + u'=' + source.toString());
        }
    }
    if (std::ranges::any_of(
            plan.order, [&plan](const NodeId& node) { return changesOnlyRevision(plan, node); })) {
        values[procedure::kNewRevision] = plan.targetPackage;
    }
    if (!others.isEmpty()) {
        values[procedure::kNodeVersions] = others.join(u' ');
    }
    values[rollback.sourceFrom] = plan.targetVersion.toString();
    std::erase_if(values, [&rollback](const auto& value) {
        return std::ranges::count(rollback.parameters, value.first, &procedure::ParameterSpec::id)
               == 0;
    });
    return values;
}

/// A rollback needs the kept node, which finishing or an earlier rollback has used up.
Result<PlanRequest> rollbackOntoKeptNode(const RunService& runs, const UpgradeService& upgrades,
                                         const procedure::Procedure& used, const run::RunView& view)
{
    if (view.isRolledBack
        || (run::isEnded(view.phase) && !hasReachedNoReturn(view) && openTitles(view).isEmpty())) {
        return refuseRollback(
            "nothing-to-roll-back",
            Text::tr("Run %1 has left the cluster on its former version").arg(view.id.value),
            Text::tr("Nothing needs to be done"));
    }
    if (!run::isEnded(view.phase) && !hasReachedNoReturn(view)) {
        return refuseRollback(
            "run-active",
            Text::tr("Run %1 has not passed its point of no return").arg(view.id.value),
            Text::tr("Cancel the run. It then returns to the former version, and loses no write"));
    }
    const bool keptNone = view.parameters.contains(used.keptFrom)
                          && view.parameters.at(used.keptFrom) == procedure::kNoNode;
    if (keptNone || newestRun(runs, view.cluster.id, view.id, [](const run::RunView& newer) {
            return newer.work.kind == WorkKind::Finish && newer.phase == run::RunPhase::Succeeded;
        })) {
        return refuseRollback("past-no-return", Text::tr("No node is kept on the former version"),
                              Text::tr("To go back, restore a backup"));
    }
    return endingRequest(runs, upgrades, view.cluster, WorkKind::RollBack);
}

Text aboutLatestUpgrade(const RunService& runs, const UpgradeService& upgrades,
                        const ClusterId& cluster)
{
    const RunViewPtr latest = newestRun(runs, cluster, {}, [&upgrades](const run::RunView& each) {
        return each.rollsBack.isEmpty()
               && (each.work.kind == WorkKind::Upgrade || hasRollbackProcedure(upgrades, each));
    });
    return latest ? Text::tr("To roll back the latest upgrade, choose run %1").arg(latest->id.value)
                  : Text();
}

} // namespace

bool offersRollback(const UpgradeService& upgrades, const run::RunView& view)
{
    if (view.phase == run::RunPhase::TakenOver) {
        return false;
    }
    if (!view.rollsBack.value.isEmpty()) {
        return run::isEnded(view.phase) && view.phase != run::RunPhase::Succeeded;
    }
    if (view.isRolledBack || view.scheduledFor
        || (!run::isEnded(view.phase) && view.phase != run::RunPhase::Paused)) {
        return false;
    }
    return view.work.kind == WorkKind::Upgrade || hasRollbackProcedure(upgrades, view);
}

bool hasRollbackProcedure(const UpgradeService& upgrades, const run::RunView& view)
{
    const auto used = procedureCalled(upgrades, view.cluster.system, view.method);
    return !view.rollsBack.isEmpty() || (used && !used->rollback.isEmpty());
}

Result<PlanRequest> rollbackRequest(const RunService& runs, const UpgradeService& upgrades,
                                    const RunId& id)
{
    const RunViewPtr view = runs.view(id);
    const std::optional<procedure::Plan> plan = runs.planOf(id);
    if (!view || !plan) {
        return refuseRollback(
            "no-rollback", Text::tr("The run cannot be read"),
            Text::tr("Plan the system's rollback procedure, or restore a backup"));
    }
    if (view->phase == run::RunPhase::TakenOver) {
        return refuseRollback("no-rollback", view->sentence,
                              Text::tr("Roll back that run instead"));
    }
    if (!run::isEnded(view->phase) && !view->attention) {
        return refuseRollback("run-active", Text::tr("Run %1 is still active").arg(id.value),
                              Text::tr("Pause the run, then roll it back"));
    }
    if (!view->rollsBack.value.isEmpty()) {
        return rollbackRequest(runs, upgrades, view->rollsBack);
    }
    const auto used = procedureCalled(upgrades, plan->cluster.system, plan->procedure);
    const auto back = used ? procedureCalled(upgrades, used->system, used->rollback) : std::nullopt;
    if (!back) {
        return view->work.kind == WorkKind::Upgrade
                   ? refuseRollback(
                       "no-rollback",
                       Text::tr("\"%1\" has no rollback procedure").arg(plan->procedureTitle),
                       plan->undo)
                   : refuseRollback(
                       "not-an-upgrade", Text::tr("Run %1 is not an upgrade").arg(id.value),
                       Text::sentences(
                           {plan->undo, aboutLatestUpgrade(runs, upgrades, plan->cluster.id)}));
    }
    if (!used->keptFrom.isEmpty()) {
        return rollbackOntoKeptNode(runs, upgrades, *used, *view);
    }
    if (hasPassed(used->noReturn, *view)) {
        return fail(procedure::noReturnError(used->noReturn));
    }
    return nodesToRollBack(runs, *plan, *view).map([&](const std::vector<NodeId>& nodes) {
        PlanRequest request;
        request.cluster = plan->cluster.id;
        request.procedure = back->id;
        request.backupFolder = plan->backupFolder;
        request.parameters = rollbackParameters(*back, *plan, nodes);
        request.nodes = nodes;
        request.rollsBack = id;
        request.ticket = plan->ticket;
        return request;
    });
}

bool canRollBack(const RunService& runs, const UpgradeService& upgrades, const run::RunView& view)
{
    return offersRollback(upgrades, view) && rollbackRequest(runs, upgrades, view.id).has_value();
}

} // namespace quorate::service
