// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Duties.h"

#include <algorithm>
#include <span>

namespace quorate::procedure {
namespace {

using DutySlot = HostDuty::Slot;
using Duties = std::vector<HostDuty>;

constexpr Millis kDutyExpected = Seconds(5);
constexpr Millis kDutyLimit = std::chrono::minutes(10); ///< in addition to the check's timeout

bool isHostWide(const PlanStep& step)
{
    const act::Command* command = commandIn(step.act);
    return command != nullptr && command->affectsHost();
}

/// A drain is a cleanup task until the last duty of its cluster is done.
void linkCleanup(Plan& plan, PlanStep& step, const HostDuty& duty, const Duties& all)
{
    const auto has = [&](DutySlot slot) {
        return std::ranges::any_of(all, [&](const HostDuty& other) {
            return other.slot == slot && other.command.cluster == duty.command.cluster;
        });
    };
    const QString node = step.node.value_or(NodeId{}).value;
    const QString id = QStringLiteral("drained-%1/%2").arg(duty.command.cluster, node);
    if (duty.slot == DutySlot::Drain) {
        step.opensObligation = id;
        if (std::ranges::count(plan.obligations, id, &ObligationSpec::id) == 0) {
            plan.obligations.push_back(
                {id,
                 Text::tr("%1 is out of service in the cluster %2").arg(node, duty.clusterName)});
        }
    } else if (has(DutySlot::Drain)
               && duty.slot == (has(DutySlot::Resume) ? DutySlot::Resume : DutySlot::Rejoin)) {
        step.closesObligation = id;
    }
}

void appendDuties(Plan& plan, const Duties& duties, DutySlot slot, const PlanStep& beside)
{
    for (const HostDuty& duty : duties) {
        if (duty.slot != slot) {
            continue;
        }
        PlanStep step;
        step.title = titleOf(duty);
        step.node = beside.node;
        step.act = duty.command;
        step.repeatable = duty.command.repeatable;
        step.expected = kDutyExpected;
        step.limit = kDutyLimit + Seconds(duty.command.checkSeconds);
        step.span = beside.span;
        step.group = beside.group;
        step.batch = beside.batch;
        linkCleanup(plan, step, duty, duties);
        plan.steps.push_back(step);
    }
}

void appendTurn(Plan& plan, std::span<const PlanStep> turn, const Duties& duties)
{
    const auto total = std::ranges::count_if(turn, isHostWide);
    int seen = 0;
    for (const PlanStep& step : turn) {
        if (isHostWide(step) && seen++ == 0) {
            appendDuties(plan, duties, DutySlot::HandOver, step);
            appendDuties(plan, duties, DutySlot::Drain, step);
        }
        plan.steps.push_back(step);
        if (isHostWide(step) && seen == total) {
            appendDuties(plan, duties, DutySlot::Rejoin, step);
        }
    }
    if (total > 0) {
        appendDuties(plan, duties, DutySlot::Resume, turn.back());
    }
}

} // namespace

Text titleOf(const HostDuty& duty)
{
    switch (duty.slot) {
    case DutySlot::HandOver:
        return Text::tr("Cluster %1: hand over if this host leads").arg(duty.clusterName);
    case DutySlot::Drain: return Text::tr("Cluster %1: drain this host").arg(duty.clusterName);
    case DutySlot::Rejoin: return Text::tr("Cluster %1: rejoin").arg(duty.clusterName);
    case DutySlot::Resume: break;
    }
    return Text::tr("Cluster %1: return this host to service").arg(duty.clusterName);
}

bool needsDuties(const PlanStep& step, const HostProfiles& hosts)
{
    const auto host = hosts.find(step.node.value_or(NodeId{}));
    return host != hosts.end() && !host->second.duties.empty() && isHostWide(step);
}

void addDuties(Plan& plan, const HostProfiles& hosts)
{
    const std::vector<PlanStep> own = std::exchange(plan.steps, {});
    for (auto first = own.begin(); first != own.end();) {
        const auto end = std::find_if(first, own.end(), [&first](const PlanStep& step) {
            return step.node != first->node || step.group != first->group;
        });
        const auto host = hosts.find(first->node.value_or(NodeId{}));
        appendTurn(plan, {first, end}, host == hosts.end() ? Duties() : host->second.duties);
        first = end;
    }
}

} // namespace quorate::procedure
