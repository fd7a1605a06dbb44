// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/rollback/LaterWork.h"

#include "core/service/run/RunEffects.h"

namespace quorate::service {
namespace {

using procedure::WorkKind;

/// A major upgrade moves the data, and so rewrites the configuration of the other components too.
bool hasMovedData(const run::RunView& run)
{
    return run.work.isMajor && run.work.kind != WorkKind::RollBack && hasReachedNoReturn(run);
}

bool hasReplacedVersion(const RunService& runs, const run::RunView& run, const QString& component)
{
    if (run.work.kind != WorkKind::Upgrade && run.work.kind != WorkKind::Downgrade) {
        return false;
    }
    const auto plan = run.work.component == component ? runs.planOf(run.id) : std::nullopt;
    return plan && !nodesChangedBy(*plan, run).empty();
}

RunViewPtr upgradeRevertedBy(const RunService& runs, const procedure::Plan& rollback)
{
    if (!rollback.rollsBack.isEmpty()) {
        return runs.view(rollback.rollsBack);
    }
    const procedure::Work work = workOf(rollback);
    for (const RunSummaryPtr& each : runs.runs()) {
        RunViewPtr view = each->cluster.id == rollback.cluster.id ? runs.view(each->id) : nullptr;
        if (view && view->work.kind == WorkKind::Upgrade && view->work.component == work.component
            && view->work.from.contains(work.to)) {
            return view;
        }
    }
    return nullptr;
}

} // namespace

std::vector<RunViewPtr> runsSince(const RunService& runs, const run::RunView& run)
{
    std::vector<RunViewPtr> newer;
    for (const RunSummaryPtr& each : runs.runs()) {
        if (each->id == run.id) {
            break;
        }
        if (RunViewPtr view = each->cluster.id == run.cluster.id ? runs.view(each->id) : nullptr) {
            newer.push_back(std::move(view));
        }
    }
    return newer;
}

std::optional<Error> laterWorkRefusal(const RunService& runs, const run::RunView& upgrade)
{
    if (upgrade.work.isMajor) { // nothing is restored: the kept node takes over, while there is one
        return std::nullopt;
    }
    for (const RunViewPtr& newer : runsSince(runs, upgrade)) {
        const bool isMajor = hasMovedData(*newer);
        if (newer->isRolledBack
            || !(isMajor || hasReplacedVersion(runs, *newer, upgrade.work.component))) {
            continue;
        }
        return makeError(
            ErrorKind::Precondition, QStringLiteral("newer-upgrade"),
            Text::tr("Run %1 has upgraded the cluster since then").arg(newer->id.value),
            isMajor ? Text::tr("A rollback would restore the configuration from before that major "
                               "upgrade. Install the former version yourself, and keep today's "
                               "configuration")
                    : Text::tr("Roll back that run instead"));
    }
    return std::nullopt;
}

std::optional<Error> laterWorkRefusal(const RunService& runs, const procedure::Plan& plan)
{
    const RunViewPtr upgrade =
        plan.purpose == procedure::Purpose::Rollback ? upgradeRevertedBy(runs, plan) : nullptr;
    return upgrade ? laterWorkRefusal(runs, *upgrade) : std::nullopt;
}

} // namespace quorate::service
