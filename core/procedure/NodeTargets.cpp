// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/NodeTargets.h"

#include <algorithm>
#include <set>

namespace quorate::procedure {

bool changesOnlyRevision(const Plan& plan, const NodeId& node)
{
    const auto source = plan.sourceVersions.find(node);
    return !plan.targetPackage.isEmpty() && source != plan.sourceVersions.end()
           && source->second == plan.targetVersion && std::ranges::count(plan.order, node) > 0;
}

QString replacedRevision(const Plan& plan, const NodeId& node)
{
    if (const auto reverted = plan.parameters.find(kNewRevision);
        plan.purpose == Purpose::Rollback && reverted != plan.parameters.end()) {
        return reverted->second;
    }
    const auto source = plan.sourcePackages.find(node.value);
    return changesOnlyRevision(plan, node) && source != plan.sourcePackages.end()
                   && source->second != plan.targetPackage
               ? source->second
               : QString();
}

Version targetOf(const Plan& plan, const NodeId& node)
{
    const auto listed = plan.parameters.find(kNodeVersions);
    if (plan.purpose != Purpose::Rollback || listed == plan.parameters.end()) {
        return plan.targetVersion;
    }
    for (const QString& entry : listed->second.split(u' ')) {
        if (entry.section(u'=', 0, 0) == node.value) {
            return Version::parseVendor(entry.section(u'=', 1)).value_or(plan.targetVersion);
        }
    }
    return plan.targetVersion;
}

QString targetsText(const Plan& plan)
{
    std::set<Version> targets;
    for (const NodeId& node : plan.order) {
        if (changesOnlyRevision(plan, node)) {
            return plan.targetPackage;
        }
        targets.insert(targetOf(plan, node));
    }
    QStringList texts;
    for (const Version& target : targets) {
        texts.append(target.toString());
    }
    return texts.isEmpty() ? plan.targetVersion.toString() : texts.join(QStringLiteral(", "));
}

std::vector<NodeId> orderOfTurns(const Plan& plan)
{
    std::vector<NodeId> nodes = plan.order;
    auto unplaced = nodes.begin();
    for (const PlanStep& step : plan.steps) {
        const auto node =
            step.group != 0 ? std::find(unplaced, nodes.end(), step.node) : nodes.end();
        if (node != nodes.end()) {
            unplaced = std::rotate(unplaced, node, std::next(node));
        }
    }
    return nodes;
}

} // namespace quorate::procedure
