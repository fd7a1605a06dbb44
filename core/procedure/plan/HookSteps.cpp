// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/HookSteps.h"

#include "core/domain/Hooks.h"
#include "core/procedure/StepEffects.h"

#include <algorithm>
#include <set>
#include <span>

namespace quorate::procedure {
namespace {

constexpr Millis kHookExpected = Seconds(2);
constexpr Millis kHookStepLimit = std::chrono::minutes(10); ///< beyond the hook's own timeout

/// "upgrade", "rollback", or else the procedure's ID without the system's.
QString actionForHooks(const Plan& plan)
{
    if (plan.installs()) {
        return QLatin1String(plan.purpose == Purpose::Rollback ? "rollback" : "upgrade");
    }
    const QString prefix = plan.cluster.system.id + u'-';
    return plan.procedure.value.mid(plan.procedure.value.startsWith(prefix) ? prefix.size() : 0);
}

struct HookWriter {
    Plan& plan;
    const HostProfiles& hosts;
    QString action;

    void addHooksOf(const NodeId& node, QLatin1String moment, const PlanStep& beside)
    {
        const std::vector<act::Command>& hooks = hosts.at(node).hooks;
        const QString task = kHookTaskPrefix + node.value;
        const bool hasTask = hooks.back().action == kAfterNode;
        if (hasTask && std::ranges::count(plan.obligations, task, &ObligationSpec::id) == 0) {
            plan.obligations.push_back(
                {task, Text::tr("The after-node hooks have not run on %1").arg(node.value)});
        }
        for (act::Command hook : hooks) {
            if (hook.action != moment) {
                continue;
            }
            hook.variables[kHookAction] = action;
            PlanStep& step = plan.steps.emplace_back();
            step.title = hookTitle(hook);
            step.node = node;
            step.act = hook;
            step.repeatable = false;
            step.expected = kHookExpected;
            step.limit = kHookStepLimit;
            step.span = beside.span == Span::None ? Span::None : Span::Nodes;
            step.group = beside.group;
            step.batch = beside.batch;
            step.phase = beside.phase;
            if (hasTask) {
                (moment == kBeforeNode ? step.opensObligation : step.closesObligation) = task;
            }
        }
    }

    /// `part` is a node's turn or an outage.
    void addPart(std::span<const PlanStep> part)
    {
        std::set<NodeId> nodes;
        for (const PlanStep& step : part) {
            if (step.node && needsHooks(step, hosts)) {
                nodes.insert(*step.node);
            }
        }
        // A node that may not leave is left alone, so its quorum check comes on both sides.
        auto rest = std::ranges::find(part, StepKind::Gate, &PlanStep::kind);
        if (rest == part.end() || nodes.empty()) {
            rest = part.begin();
        } else {
            plan.steps.insert(plan.steps.end(), part.begin(), rest + 1);
        }
        for (const NodeId& node : nodes) {
            addHooksOf(node, kBeforeNode, *rest);
        }
        plan.steps.insert(plan.steps.end(), rest, part.end());
        for (const NodeId& node : nodes) {
            addHooksOf(node, kAfterNode, part.back());
        }
    }
};

bool beginsOtherPart(const PlanStep& before, const PlanStep& step)
{
    if (before.span != step.span || before.group != step.group || before.endsSpan()) {
        return true;
    }
    return step.span != Span::Outage && step.node && before.node != step.node;
}

} // namespace

bool needsHooks(const PlanStep& step, const HostProfiles& hosts)
{
    const auto host = hosts.find(step.node.value_or(NodeId{}));
    return host != hosts.end() && !host->second.hooks.empty() && effectsOf(step).takesAway
           && step.span != Span::Spread;
}

void addHooks(Plan& plan, const HostProfiles& hosts)
{
    HookWriter writer{plan, hosts, actionForHooks(plan)};
    const std::vector<PlanStep> own = std::exchange(plan.steps, {});
    for (auto first = own.begin(); first != own.end();) {
        auto end = std::adjacent_find(first, own.end(), beginsOtherPart);
        end += end == own.end() ? 0 : 1;
        writer.addPart({first, end});
        first = end;
    }
}

std::vector<PlanStep> withoutHooks(const std::vector<PlanStep>& steps)
{
    std::vector<PlanStep> own;
    for (std::size_t at = 0; at < steps.size(); ++at) {
        const bool isRepeatedGate =
            steps[at].kind == StepKind::Gate && at > 0 && isHook(steps[at - 1].act, kBeforeNode);
        if (!isHook(steps[at].act) && !isRepeatedGate) {
            own.push_back(steps[at]);
        }
    }
    return own;
}

} // namespace quorate::procedure
