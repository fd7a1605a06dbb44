// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/coordinator/DueRun.h"

#include "core/service/cluster/CheckVerdict.h"

#include <QPointer>

namespace quorate::service {

Async<bool> checkIdle(ClusterService& cluster, const RunId& due)
{
    using Held = std::optional<platform::Lease>;
    if (!cluster.activeActs().empty() || cluster.activeChange()) {
        return ready<bool>(fail(ErrorKind::Conflict, QStringLiteral("act-active"),
                                Text::tr("Another change to this cluster is in progress")));
    }
    const auto readLease = [asked = QPointer(&cluster)](const StatusPtr& status) {
        if (status->connection == ConnectionState::Disconnected) {
            return ready<Held>(fail(ErrorKind::Transport, QStringLiteral("no-answer"),
                                    Text::tr("No node can be reached")));
        }
        return asked && asked->platform().capabilities().lease ? asked->platform().readLease({})
                                                               : ready<Held>(Held());
    };
    return andThen(andThen(cluster.refresh(), readLease), [due](const Held& held) -> Result<bool> {
        if (held && !held->owner.contains(due.value)) {
            return fail(
                ErrorKind::Conflict, QStringLiteral("lease-held"),
                Text::tr("%1 holds the maintenance lease (%2)").arg(held->owner, held->note));
        }
        return true;
    });
}

procedure::Inspection findingsIn(const std::vector<procedure::CheckResult>& checks,
                                 const std::vector<quorum::Problem>& problems)
{
    procedure::Inspection found;
    for (const procedure::CheckResult& result : checks) {
        if (!result.blocks() && !isWarning(result)) {
            continue;
        }
        found.checks.push_back(result);
        for (const quorum::Problem& problem : problems) {
            if (problem.id == result.id && problem.text == result.text && result.node
                && problem.node != result.node) {
                found.checks.emplace_back(result).node = problem.node;
            }
        }
    }
    for (procedure::CheckResult& result : found.checks) {
        result.text = findingText(result);
    }
    return found;
}

} // namespace quorate::service
