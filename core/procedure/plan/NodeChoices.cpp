// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/NodeChoices.h"

#include "core/procedure/plan/PlannerJudge.h"

#include <algorithm>

namespace quorate::procedure::detail {
namespace {

using Which = NodeChoice::Which;

Result<bool> factOf(const NodeRecord& node, const QString& name)
{
    if (!node.last || !node.last->self.facts.contains(name)) {
        return refuse(
            "nodes-unknown",
            Text::tr("%1 does not report the fact \"%2\"").arg(node.id.value, name),
            node.isReachable()
                ? Text::tr("Correct the problem that the cluster status shows, then plan again")
                : Text::tr("Make sure that the node is reachable, then plan again"));
    }
    return isAffirmative(node.last->self.facts.at(name));
}

/// A node reports only the roles in which it is healthy, so only a ready node proves that it has no
/// such role.
Result<bool> hasRole(const NodeRecord& node, const QString& role)
{
    const bool has = node.last && node.last->self.roles.contains(role);
    if (!has && (!node.isReachable() || node.last->self.state != NodeState::Ready)) {
        return refuse(
            "nodes-unknown",
            Text::tr("%1 is not ready, so Quorate cannot tell whether it has the role \"%2\"")
                .arg(node.id.value, role),
            Text::tr("Return the node to service, then plan again"));
    }
    return has;
}

Result<bool> qualifies(const NodeRecord& node, const NodeChoice& choice)
{
    return (choice.role.isEmpty() ? Result<bool>(true) : hasRole(node, choice.role))
        .and_then([&](bool has) {
            return has && !choice.fact.isEmpty() ? factOf(node, choice.fact) : Result<bool>(has);
        });
}

Result<NodeId> nodeNamedBy(const QString& parameter, const ParameterValues& values,
                           const ClusterSnapshot& snapshot)
{
    const QString name = values.at(parameter).trimmed();
    QStringList known;
    for (const NodeRecord& node : snapshot.nodes) {
        if (!name.isEmpty() && (node.id.value == name || node.name == name)) {
            return node.id;
        }
        known.append(node.id.value);
    }
    return fail(ErrorKind::Validation, QStringLiteral("bad-parameter"),
                Text::tr("The parameter \"%1\" must name a node of this cluster").arg(parameter),
                Text::tr("Choose one of these: %1").arg(known.join(QStringLiteral(", "))));
}

Result<std::vector<NodeId>> qualified(const NodeChoice& choice, const Plan& plan,
                                      const ClusterSnapshot& snapshot)
{
    std::vector<NodeId> all = plan.order;
    for (const auto& [node, version] : plan.sourceVersions) {
        // A recovery keeps to the chosen nodes, because the others may be off.
        if (std::ranges::count(plan.order, node) == 0 && plan.purpose != Purpose::Recovery
            && (kindOf(plan.kinds, node).isUpgraded || !choice.kinds.isEmpty())) {
            all.push_back(node);
        }
    }
    if (!choice.kinds.isEmpty()) {
        std::erase_if(all, [&](const NodeId& node) {
            return !choice.kinds.contains(kindOf(plan.kinds, node).id);
        });
        if (all.empty()) {
            return all; // a cluster need not have every kind
        }
    }
    std::vector<NodeId> nodes;
    for (const NodeId& node : all) {
        const Result<bool> fits = qualifies(*snapshot.node(node), choice);
        if (!fits) {
            return fail(fits.error());
        }
        if (*fits) {
            nodes.push_back(node);
        }
    }
    if (nodes.empty() && !choice.isOptional) {
        return refuse(
            "wrong-cluster",
            Text::tr("\"%1\" requires a node that reports \"%2\", but no node does")
                .arg(plan.procedureTitle, choice.role.isEmpty() ? choice.fact : choice.role),
            Text::tr("Connect every node of the cluster, or choose another procedure"));
    }
    return nodes;
}

/// What the cluster lacks; empty if it meets the requirements.
Result<Text> unmetRequirement(const Requirements& needs, const ClusterSnapshot& snapshot,
                              bool skipsSilent)
{
    const auto count = std::ssize(snapshot.nodes);
    if (count > 0 && count < needs.nodesMin) {
        return Text::tr("it requires at least %1 nodes, and the cluster has %2")
            .arg(needs.nodesMin, count);
    }
    if (needs.nodesMax && count > *needs.nodesMax) {
        return Text::tr("it supports at most %n nodes, and the cluster has %1",
                        "it supports only %n node, and the cluster has %1", *needs.nodesMax)
            .arg(count);
    }
    const auto reportsRole = [&needs](const NodeRecord& node) {
        return hasRole(node, needs.role).value_or(false);
    };
    if (!needs.role.isEmpty() && std::ranges::none_of(snapshot.nodes, reportsRole)) {
        return Text::tr("no node reports the role \"%1\"").arg(needs.role);
    }
    for (const NodeRecord& node : snapshot.nodes) {
        for (const auto& [name, wanted] :
             {std::pair(needs.fact, true), std::pair(needs.withoutFact, false)}) {
            const Result<bool> fact = name.isEmpty() ? Result<bool>(wanted) : factOf(node, name);
            if (!fact && !skipsSilent) {
                return fail(fact.error());
            }
            if (fact && *fact != wanted) {
                return Text::tr("%1 reports \"%2\" as %3")
                    .arg(node.id.value, name, node.last->self.facts.at(name));
            }
        }
    }
    return Text();
}

/// Whether the block needs its nodes for what they are, whichever ones the run is about.
bool isClusterWide(const Block& block)
{
    const NodeChoice& choice = block.nodes;
    return block.kind == BlockKind::OnNodes
           && (choice.which != Which::Chosen || !choice.role.isEmpty() || !choice.fact.isEmpty()
               || std::ranges::count(block.steps, When::Leader, &StepTemplate::when) > 0);
}

/// Whether the block has a part in a cleanup task or a value, which another block may share.
bool passesOn(const Block& block)
{
    return block.kind == BlockKind::OnNodes
           && std::ranges::any_of(block.steps, [](const StepTemplate& step) {
                  return step.opensObligation || step.closesObligation
                         || !step.data.capture.isEmpty();
              });
}

bool stopsAllNodes(const Block& block)
{
    return block.kind == BlockKind::Outage || block.kind == BlockKind::Spread;
}

} // namespace

bool keepsToChosen(const Block& block, const Procedure& procedure)
{
    // The order of an upgrade is no choice: it lacks the nodes that are on the target version.
    if (procedure.needsPackage || !procedure.targetFrom.isEmpty() || isClusterWide(block)
        || std::ranges::any_of(procedure.blocks, stopsAllNodes)) {
        return false;
    }
    return !passesOn(block) || std::ranges::none_of(procedure.blocks, isClusterWide);
}

Result<std::vector<NodeId>> chooseNodes(const NodeChoice& choice, const Plan& plan,
                                        const ClusterSnapshot& snapshot,
                                        const ParameterValues& parameters)
{
    auto nodes = qualified(choice, plan, snapshot);
    if (!nodes) {
        return nodes;
    }
    for (const auto& [parameter, keeps] :
         {std::pair(choice.named, true), std::pair(choice.except, false)}) {
        if (parameter.isEmpty()) {
            continue;
        }
        if (choice.isOptional && parameters.at(parameter).isEmpty()) {
            if (keeps) {
                return std::vector<NodeId>();
            }
            continue;
        }
        const Result<NodeId> named = nodeNamedBy(parameter, parameters, snapshot);
        if (!named) {
            return fail(named.error());
        }
        std::erase_if(*nodes,
                      [&, keep = keeps](const NodeId& node) { return (node == *named) != keep; });
    }
    const auto leads = [](const NodeRecord& node) { return node.last && node.last->self.leader; };
    if (choice.which == Which::Leader || choice.which == Which::Followers) {
        if (std::ranges::count_if(snapshot.nodes, leads) != 1 && !choice.isOptional) {
            return refuse(
                "wrong-cluster",
                Text::tr("\"%1\" requires exactly one node that reports itself as the leader")
                    .arg(plan.procedureTitle),
                Text::tr("Check the state of the cluster, or choose another procedure"));
        }
        std::erase_if(*nodes, [&](const NodeId& node) {
            return leads(*snapshot.node(node)) != (choice.which == Which::Leader);
        });
    } else if (choice.which == Which::First && !nodes->empty()) {
        nodes->resize(1);
    } else if (choice.which == Which::Others && !nodes->empty()) {
        nodes->erase(nodes->begin());
    }
    return nodes;
}

bool isSelective(const Block& block)
{
    return block.kind == BlockKind::EachNode
           && (!block.nodes.kinds.isEmpty() || !block.nodes.role.isEmpty());
}

Result<std::vector<NodeId>> nodesOfEach(const Block& block, const Plan& plan,
                                        const ClusterSnapshot& snapshot)
{
    if (!isSelective(block)) {
        return plan.order;
    }
    auto nodes = qualified(block.nodes, plan, snapshot);
    if (nodes) {
        std::erase_if(*nodes, [&plan](const NodeId& node) {
            return std::ranges::count(plan.order, node) == 0;
        });
    }
    return nodes;
}

Result<void> narrowOrder(Plan& plan, const Procedure& procedure, const ClusterSnapshot& snapshot,
                         const std::vector<NodeId>& wanted)
{
    if (std::ranges::none_of(procedure.blocks, isSelective)) {
        return {};
    }
    std::set<NodeId> covered;
    for (const Block& block : procedure.blocks) {
        if (block.kind == BlockKind::Once || block.kind == BlockKind::OnOneNode) {
            continue;
        }
        const auto nodes = nodesOfEach(block, plan, snapshot);
        if (!nodes) {
            return fail(nodes.error());
        }
        covered.insert(nodes->begin(), nodes->end());
    }
    const auto isLeftOut = [&covered](const NodeId& node) { return !covered.contains(node); };
    QStringList names;
    for (const NodeId& node : covered.empty() ? plan.order : wanted) {
        if (isLeftOut(node)) {
            names.append(node.value);
        }
    }
    if (!names.isEmpty()) {
        return refuse("wrong-cluster",
                      Text::tr("\"%1\" does not apply to the kind or role of %2")
                          .arg(procedure.title, Text::list(names)),
                      Text::tr("Choose other nodes or another procedure"));
    }
    // An upgrade keeps them, so that the operator is told which nodes stay on the old version.
    if (!procedure.needsPackage && procedure.targetFrom.isEmpty()) {
        std::erase_if(plan.order, isLeftOut);
    }
    return {};
}

std::map<NodeId, Version> upgradedVersions(const Plan& plan)
{
    std::map<NodeId, Version> versions = plan.sourceVersions;
    std::erase_if(versions, [&plan](const auto& entry) {
        return !kindOf(plan.kinds, entry.first).isUpgraded;
    });
    return versions;
}

Result<void> judgeRequirements(const Procedure& procedure, const ClusterSnapshot& snapshot)
{
    const Requirements& needs = procedure.requirements;
    return unmetRequirement(needs, snapshot, procedure.repairs.contains(QLatin1String("not-ready")))
        .and_then([&](const Text& unmet) -> Result<void> {
            if (unmet.isEmpty()) {
                return {};
            }
            return refuse(
                "wrong-cluster",
                Text::tr("\"%1\" cannot be used on this cluster: %2").arg(procedure.title, unmet),
                needs.reason.isEmpty() ? Text::tr("Choose another procedure") : needs.reason);
        });
}

} // namespace quorate::procedure::detail
