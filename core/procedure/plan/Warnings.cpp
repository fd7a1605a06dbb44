// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/domain/ClusterSize.h"
#include "core/domain/OnlyVoter.h"
#include "core/procedure/Words.h"
#include "core/procedure/plan/NodeChoices.h"
#include "core/procedure/plan/Unroll.h"

#include <algorithm>

namespace quorate::procedure::detail {
namespace {

Text nameList(const std::vector<NodeId>& nodes)
{
    QStringList names;
    for (const NodeId& node : nodes) {
        names.append(node.value);
    }
    return nodeList(names);
}

std::optional<PlanWarning> aboutRules(const Plan& plan)
{
    const AvailabilityRules& rules = plan.cluster.rules;
    int margin = plan.voters;
    for (const AvailabilityRule& rule :
         rulesInForce(rules, plan.voters, plan.kinds, plan.unlistedVoters)) {
        const auto isCounted = [&](const NodeId& node) {
            return rule.counts(kindOf(plan.kinds, node));
        };
        const auto hasRole = [&](const auto& entry) {
            return entry.second.contains(rule.role) && isCounted(entry.first);
        };
        const auto holders = static_cast<int>(std::ranges::count_if(plan.roles, hasRole));
        const int listed = rule.counted(plan.voters, plan.kinds);
        const int unlisted = rule == votersRule(rules) ? plan.unlistedVoters : 0;
        const int leaving = std::ranges::any_of(plan.order, isCounted) ? 1 : 0;
        margin = std::min(margin, (holders == 0 ? listed : holders) + unlisted - leaving
                                      - rule.needed(listed + unlisted));
    }
    if (margin < plan.policy.reserve) {
        return PlanWarning{word("gate-will-refuse"), Severity::Warning,
                           Text::tr("An availability rule has no spare node, so the run will stop "
                                    "before it takes a required node offline.")};
    }
    return margin > 0
               ? std::nullopt
               : std::optional(PlanWarning{word("no-spare-node"), Severity::Info,
                                           Text::tr("While a node is offline, one more failure "
                                                    "would break an availability rule.")});
}

/// The other nodes go offline without an outage, so a plan for them alone needs no consent.
std::optional<PlanWarning> aboutOnlyVoter(const Plan& plan)
{
    const auto gate = std::ranges::find_if(plan.steps, [&plan](const PlanStep& step) {
        return step.kind == StepKind::Gate && step.node && kindOf(plan.kinds, *step.node).isVoter;
    });
    if (gate == plan.steps.end()) {
        return std::nullopt;
    }
    if (plan.voters == 1) {
        return PlanWarning{word("single-node"), Severity::Warning,
                           Text::tr("The cluster has only one node and will be unavailable while "
                                    "that node is offline.")};
    }
    return PlanWarning{
        word("outage"), Severity::Warning,
        Text::tr("This plan causes an outage: no other node can serve while %1 is offline.")
            .arg(gate->node->value)};
}

std::optional<PlanWarning> aboutMargin(const Plan& plan)
{
    if (hasOneVoter(plan.cluster.rules, plan.voters, plan.kinds)) {
        return aboutOnlyVoter(plan);
    }
    if (plan.voters > 1 && !countsVoters(plan.cluster.rules)) {
        return aboutRules(plan);
    }
    const int majority = quorum::majorityOf(plan.voters);
    const int left = plan.voters - 1;
    if (left < majority + plan.policy.reserve) {
        return PlanWarning{
            word("gate-will-refuse"), Severity::Warning,
            Text::tr("The quorum check will not let any node go offline: the cluster has %1 voters "
                     "and needs %2 for quorum, plus a reserve of %3.")
                .arg(plan.voters)
                .arg(majority)
                .arg(plan.policy.reserve)};
    }
    if (left == majority) {
        return PlanWarning{word("no-spare-voter"), Severity::Info,
                           Text::tr("While a node is offline, one more failure would stop the "
                                    "cluster (%1 voters, %2 needed for quorum).")
                               .arg(plan.voters)
                               .arg(majority)};
    }
    return std::nullopt;
}

std::optional<PlanWarning> aboutManual(const Plan& plan)
{
    const auto count =
        std::count_if(plan.steps.begin(), plan.steps.end(),
                      [](const PlanStep& step) { return step.kind == StepKind::Manual; });
    if (count == 0) {
        return std::nullopt;
    }
    return PlanWarning{
        word("manual-steps"), Severity::Warning,
        Text::tr("%n of %1 steps are manual. An operator must be present for the whole run.",
                 "%n of %1 steps is manual. An operator must be present for the whole run.", count)
            .arg(plan.steps.size())};
}

/// Asks for explicit consent to whatever a drain may destroy, once for the whole plan.
void addConsents(const Plan& plan, std::vector<PlanWarning>& out)
{
    const auto any = [&plan](bool act::Drain::*consent) {
        return std::ranges::any_of(plan.steps, [consent](const PlanStep& step) {
            const auto* drain = step.act ? std::get_if<act::Drain>(&*step.act) : nullptr;
            return drain != nullptr && drain->*consent;
        });
    };
    if (any(&act::Drain::unmanagedToo)) {
        out.push_back(
            {word("unmanaged-pods-lost"), Severity::Warning,
             Text::tr(
                 "Unmanaged pods will be deleted and will not be recreated on another node.")});
    }
    if (any(&act::Drain::localDataToo)) {
        out.push_back({word("local-data-lost"), Severity::Warning,
                       Text::tr("Data that pods store on their node (emptyDir) will be lost.")});
    }
}

void addRisks(const Plan& plan, std::vector<PlanWarning>& out)
{
    if (plan.hasOutage()) {
        out.push_back({word("outage"), Severity::Warning,
                       Text::tr("This plan causes an outage. Nodes will be stopped without a "
                                "quorum check, and all of them may be down at the same time.")});
    }
    if (plan.isDowngrade() && plan.rollsBack.value.isEmpty()) {
        out.push_back({word("downgrade"), Severity::Warning,
                       Text::tr("This plan downgrades the cluster to %1.")
                           .arg(plan.targetVersion.toString())});
    }
    const auto held = std::ranges::find_if(plan.obligations, [](const ObligationSpec& obligation) {
        return !obligation.ifConnectionLost.isEmpty();
    });
    if (held != plan.obligations.end()) {
        out.push_back({word("held-connection"), Severity::Warning,
                       Text::tr("During part of the run, a lost connection cannot be reopened. "
                                "Make sure that you have another way to access each node. Do not "
                                "close Quorate or let this computer sleep.")});
    }
    const Window& window = plan.window;
    const TimePoint start = std::max(window.earliestStart.value_or(plan.plannedAt), plan.plannedAt);
    if (window.latestEnd && start + plan.expectedDuration() > *window.latestEnd) {
        out.push_back(
            {word("window-too-short"), Severity::Warning,
             Text::tr("The run is expected to take %1, but the maintenance window lasts only %2. "
                      "The run will pause before any work that would not finish in time.")
                 .arg(toDurationText(plan.expectedDuration()),
                      toDurationText(std::max(*window.latestEnd - start, Millis(0))))});
    }
}

bool hasMixedVersions(const Plan& plan)
{
    const std::map<NodeId, Version> versions = upgradedVersions(plan);
    return std::ranges::any_of(
        versions, [&](const auto& entry) { return entry.second != versions.begin()->second; });
}

} // namespace

std::vector<PlanWarning> warningsFor(const Plan& plan, const std::vector<NodeId>& left,
                                     bool isLeaderKnown, bool hasLease)
{
    std::vector<PlanWarning> out;
    if (plan.cutsUsersOff) {
        out.push_back({word("users-cut-off"), Severity::Warning, plan.userImpact});
    }
    addRisks(plan, out);
    const bool hasGate = std::ranges::count(plan.steps, StepKind::Gate, &PlanStep::kind) > 0;
    if (const auto warning = hasGate ? aboutMargin(plan) : std::nullopt) {
        out.push_back(*warning);
    }
    if (!hasLease) {
        out.push_back({word("no-lease"), Severity::Warning,
                       Text::tr("This system does not support a maintenance lease. Make sure that "
                                "no other operator changes the cluster during the run.")});
    }
    // These three describe the trouble that a repair is planned in.
    const bool isRoutine = plan.purpose == Purpose::Maintenance;
    if (isRoutine && plan.voters % 2 == 0 && countsVoters(plan.cluster.rules)) {
        out.push_back({word("even-voters"), Severity::Warning,
                       Text::tr("A cluster of %1 voters tolerates no more failures than a cluster "
                                "of %2. An odd number of voters is recommended.")
                           .arg(plan.voters)
                           .arg(plan.voters - 1)});
    }
    if (isRoutine && !isLeaderKnown && plan.voters > 1) {
        out.push_back(
            {word("leader-unknown"), Severity::Warning,
             Text::tr(
                 "The leader is unknown, so it may be taken offline before the other nodes.")});
    }
    if (isRoutine && hasMixedVersions(plan)) {
        out.push_back({word("mixed-versions"), Severity::Warning,
                       Text::tr("The nodes currently run different versions. Move them to the same "
                                "version as soon as possible.")});
    }
    addConsents(plan, out);
    if (const auto warning = aboutManual(plan)) {
        out.push_back(*warning);
    }
    if (!left.empty()) {
        out.push_back({word("on-target-already"), Severity::Info,
                       Text::tr("%n nodes already run %1 and will be skipped: %2.",
                                "%n node already runs %1 and will be skipped: %2.", left.size())
                           .arg(plan.targetVersion.toString(), nameList(left))});
    }
    return out;
}

} // namespace quorate::procedure::detail
