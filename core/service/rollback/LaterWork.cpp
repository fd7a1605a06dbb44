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
    return newestRun(runs, rollback.cluster.id, {}, [&work](const run::RunView& each) {
        return each.work.kind == WorkKind::Upgrade && each.work.component == work.component
               && each.work.from.contains(work.to);
    });
}

} // namespace

RunViewPtr newestRun(const RunService& runs, const ClusterId& cluster, const RunId& since,
                     const std::function<bool(const run::RunView&)>& fits)
{
    const auto ids = runs.idsOf({.clusters = std::vector{cluster}});
    for (const RunId& id : ids.value_or(std::vector<RunId>())) {
        if (id == since) {
            break;
        }
        if (RunViewPtr view = runs.view(id); view && fits(*view)) {
            return view;
        }
    }
    return nullptr;
}

std::optional<Error> laterWorkRefusal(const RunService& runs, const run::RunView& upgrade)
{
    if (upgrade.work.isMajor) { // nothing is restored: the kept node takes over, while there is one
        return std::nullopt;
    }
    const RunViewPtr newer =
        newestRun(runs, upgrade.cluster.id, upgrade.id, [&](const run::RunView& each) {
            return !each.isRolledBack
                   && (hasMovedData(each)
                       || hasReplacedVersion(runs, each, upgrade.work.component));
        });
    if (!newer) {
        return std::nullopt;
    }
    return makeError(ErrorKind::Precondition, QStringLiteral("newer-upgrade"),
                     Text::tr("Run %1 has upgraded the cluster since then").arg(newer->id.value),
                     hasMovedData(*newer)
                         ? Text::tr("A rollback would restore the configuration from before that "
                                    "major upgrade. Install the former version yourself, and keep "
                                    "today's configuration")
                         : Text::tr("Roll back that run instead"));
}

std::optional<Error> laterWorkRefusal(const RunService& runs, const procedure::Plan& plan)
{
    const RunViewPtr upgrade =
        plan.purpose == procedure::Purpose::Rollback ? upgradeRevertedBy(runs, plan) : nullptr;
    return upgrade ? laterWorkRefusal(runs, *upgrade) : std::nullopt;
}

} // namespace quorate::service
