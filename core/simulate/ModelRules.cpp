// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/ModelRules.h"

#include "core/domain/OnlyVoter.h"
#include "core/procedure/NodeTargets.h"
#include "core/run/Machine.h"

#include <algorithm>
#include <span>

namespace quorate::simulate {

namespace {

using RuleKind = AvailabilityRule::Kind;

bool hasOwner(const procedure::Plan& plan)
{
    return std::ranges::count(plan.cluster.rules, RuleKind::ExactlyOne, &AvailabilityRule::kind)
           > 0;
}

} // namespace

bool ModelRules::isAbout(const ModelNode& node, const AvailabilityRule& rule) const
{
    const NodeKind& kind = kindOf(m_plan.kinds, node.id);
    return rule.kinds.isEmpty() ? kind.isVoter : rule.kinds.contains(kind.id);
}

bool ModelRules::mayOwn(const ModelNode& node) const
{
    const AvailabilityRule* owner = ownerRule(m_plan.cluster.rules);
    const NodeKind& kind = kindOf(m_plan.kinds, node.id);
    return kind.isUpgraded && (owner != nullptr ? isAbout(node, *owner) : kind.isVoter);
}

bool ModelRules::isAlone() const
{
    return m_nodes.size() < 2
           || (!m_plan.kinds.empty()
               && hasOneVoter(m_plan.cluster.rules, m_plan.voters, m_plan.kinds));
}

/// Voters that are not listed never fail in the model.
int ModelRules::unlistedFor(const AvailabilityRule& rule) const
{
    return m_plan.unlistedVoters > 0 && rule == votersRule(m_plan.cluster.rules)
               ? m_plan.unlistedVoters
               : 0;
}

int ModelRules::sizeOf(const AvailabilityRule& rule) const
{
    return unlistedFor(rule) + int(std::ranges::count_if(m_nodes, [&](const ModelNode& node) {
               return isAbout(node, rule);
           }));
}

int ModelRules::holdersOf(const AvailabilityRule& rule) const
{
    return unlistedFor(rule) + int(std::ranges::count_if(m_nodes, [&](const ModelNode& node) {
               return counts(node, rule);
           }));
}

bool ModelRules::canLead(const ModelNode& node) const
{
    return m_cluster.traits().reportsService
               ? node.serves() && mayOwn(node)
               : node.answersPeers() && node.state == NodeState::Ready;
}

const ModelNode* ModelRules::standbyFor(const ModelNode& leaving) const
{
    const auto found = std::ranges::find_if(m_nodes, [&](const ModelNode& other) {
        return &other != &leaving && other.serves() && mayOwn(other);
    });
    return found == m_nodes.end() ? nullptr : &*found;
}

/// Where roles move with an owner, the plan cannot name them. A minimum then counts the owner's
/// replicas, and a majority counts a separate service on every host.
bool ModelRules::counts(const ModelNode& node, const AvailabilityRule& rule) const
{
    if (rule.kind == RuleKind::ExactlyOne ? !mayOwn(node) : !isAbout(node, rule)) {
        return false;
    }
    if (rule.kind == RuleKind::ExactlyOne || rule.role.isEmpty()) {
        return node.serves();
    }
    if (hasOwner(m_plan)) {
        return rule.kind == RuleKind::Majority
                   ? node.answersPeers()
                   : node.serves() && m_leader != node.id
                         && (!rule.kinds.isEmpty() || kindOf(m_plan.kinds, node.id).isUpgraded);
    }
    const auto planned = m_plan.roles.find(node.id);
    return node.serves() && planned != m_plan.roles.end() && planned->second.contains(rule.role);
}

QStringList ModelRules::rolesOf(const ModelNode& node) const
{
    QStringList roles;
    for (const AvailabilityRule& rule : m_plan.cluster.rules) {
        if (rule.kind != RuleKind::ExactlyOne && !rule.role.isEmpty() && counts(node, rule)) {
            roles.append(rule.role);
        }
    }
    return roles;
}

/// How many of the nodes that count for the rule may fail.
int ModelRules::spare(const AvailabilityRule& rule) const
{
    const int size = sizeOf(rule);
    if (size < rule.hostsMin || (size == 0 && !rule.kinds.isEmpty())) {
        return static_cast<int>(m_nodes.size()); // the rule is void
    }
    return holdersOf(rule) - (rule.kind == RuleKind::Majority ? size / 2 + 1 : rule.count);
}

int ModelRules::margin() const
{
    int lowest = m_cluster.ready() - (m_plan.cluster.rules.empty() ? m_cluster.majority() : 0);
    for (const AvailabilityRule& rule : m_plan.cluster.rules) {
        lowest = std::min(lowest, spare(rule));
    }
    return lowest;
}

void ModelRules::checkLeaving(const ModelNode& leaving, std::vector<QString>& violations) const
{
    static const AvailabilityRules majorityOnly(1);
    if (isAlone()) {
        return; // the plan announces the outage
    }
    const bool owns = hasOwner(m_plan) && m_leader == leaving.id;
    if (owns && standbyFor(leaving) == nullptr) {
        violations.push_back(QStringLiteral("no-standby"));
    }
    for (const AvailabilityRule& rule :
         m_plan.cluster.rules.empty() ? majorityOnly : m_plan.cluster.rules) {
        // When the owner leaves, one of its replicas is promoted.
        if (rule.kind != RuleKind::ExactlyOne
            && ((owns && isAbout(leaving, rule)) || counts(leaving, rule)) && spare(rule) < 1) {
            violations.push_back(rule.kind == RuleKind::Majority ? QStringLiteral("below-majority")
                                                                 : QStringLiteral("below-minimum"));
        }
    }
}

void ModelRules::checkHandover(const ModelOperation& job, std::vector<QString>& violations) const
{
    if (job.step == nullptr || m_leader != job.own->id || isAlone()) {
        return;
    }
    bool isDue = false;
    for (const procedure::PlanStep& earlier : std::span(m_plan.steps.data(), job.step)) {
        isDue = earlier.node == job.own->id && earlier.kind != procedure::StepKind::WaitBack
                && (isDue || effectsOf(earlier).handsOver);
    }
    if (isDue) {
        violations.push_back(QStringLiteral("no-handover"));
    }
}

std::vector<QString> ModelRules::checkSuccess() const
{
    std::vector<QString> found;
    const std::vector<NodeId> upgraded = run::targetNodes(m_plan);
    for (const ModelNode& node : m_nodes) {
        if ((std::ranges::count(upgraded, node.id) > 0 && node.version != targetOf(m_plan, node.id))
            || node.verificationFailed) {
            found.push_back(QStringLiteral("false-success"));
        }
        if (node.failsClients && node.hasLeft) {
            found.push_back(QStringLiteral("not-serving"));
        }
        if (node.lacksService) {
            found.push_back(QStringLiteral("not-whole"));
        }
        if (node.cordoned) {
            found.push_back(QStringLiteral("left-cordoned"));
        }
    }
    return found;
}

} // namespace quorate::simulate
