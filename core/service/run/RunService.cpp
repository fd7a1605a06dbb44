// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/run/RunService.h"

#include <algorithm>

namespace quorate::service {
namespace {

/// Compares the node too: an `on-one` obligation names it in neither its id nor its title.
bool isSame(const run::ObligationView& left, const run::ObligationView& right)
{
    return left.id == right.id && left.title == right.title && left.node == right.node;
}

/// A task that a run added at its early end is done once a later run has completed that work.
bool completes(const run::RunSummary& later, const run::RunSummary& earlier,
               const run::ObligationView& task)
{
    if (later.phase != run::RunPhase::Succeeded
        || !(task.id.startsWith(run::kRepairTask) || task.id.startsWith(run::kStepTask))) {
        return false;
    }
    return task.node ? std::ranges::count(later.order, *task.node) > 0
                     : later.title == earlier.title || later.rollsBack == earlier.id;
}

} // namespace

std::optional<OwnRun> ownRunOf(const RunService& runs, const ClusterId& cluster)
{
    const std::optional<RunId> id = runs.activeRun(cluster);
    if (!id) {
        return std::nullopt;
    }
    const RunViewPtr view = runs.view(*id);
    return OwnRun{*id, view && view->phase != run::RunPhase::Paused};
}

RunSummaryPtr scheduledRun(const RunService& runs, const ClusterId& cluster)
{
    for (const RunSummaryPtr& each : runs.runs()) {
        if (each->scheduledFor && each->cluster.id == cluster) {
            return each;
        }
    }
    return nullptr;
}

std::optional<NodeId> backByCancel(const RunViewPtr& view)
{
    if (view == nullptr) {
        return std::nullopt;
    }
    const auto cancel =
        std::ranges::find(view->offers, run::RunCommand::Cancel, &run::CommandOffer::command);
    return cancel == view->offers.end() ? std::nullopt : cancel->bringsBack;
}

TextList openTitles(const run::RunSummary& view)
{
    TextList titles;
    for (const run::ObligationView& obligation : view.obligations) {
        if (obligation.isOpen()) {
            titles.append(obligation.text());
        }
    }
    return titles;
}

bool settles(const run::RunSummary& later, const run::RunSummary& earlier,
             const run::ObligationView& task)
{
    const auto closesIt = [&task](const run::ObligationView& each) {
        return each.openedAt && each.closedAt && isSame(each, task);
    };
    return std::ranges::any_of(later.obligations, closesIt) || later.hasRepaired(task)
           || completes(later, earlier, task);
}

TextList openObligations(const std::vector<RunSummaryPtr>& newestFirst, const ClusterId& cluster)
{
    TextList titles;
    std::vector<RunSummaryPtr> newer;
    for (const auto& view : newestFirst) {
        if (view->cluster.id != cluster) {
            continue;
        }
        for (const auto& task : view->obligations) {
            if (task.isOpen() && !titles.contains(task.text())
                && std::ranges::none_of(newer, [&](const RunSummaryPtr& later) {
                       return settles(*later, *view, task);
                   })) {
                titles.append(task.text());
            }
        }
        newer.push_back(view);
    }
    return titles;
}

} // namespace quorate::service
