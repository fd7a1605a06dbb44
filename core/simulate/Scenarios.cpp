// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/Scenarios.h"

#include "core/domain/ClusterTraits.h"
#include "core/run/detail/Progress.h"

namespace quorate::simulate {
namespace {

using procedure::PlanStep;
using procedure::StepKind;

/// Whether the fault can take effect at this step. One that only shows later is tried at that step.
bool canMatter(FaultKind kind, const PlanStep& step)
{
    const bool isAct = step.kind == StepKind::Act && step.act && step.node;
    const act::Command* command = isAct ? commandIn(step.act) : nullptr;
    switch (kind) {
    case FaultKind::CannotStart:
        return step.kind == StepKind::Gate || step.kind == StepKind::Checks;
    case FaultKind::NotServing:
    case FaultKind::LosesService:
    case FaultKind::NeverReturns:
        return (isAct && command == nullptr && effectsOf(step).reboots)
               || ((step.kind == StepKind::Manual || command != nullptr) && step.takesVoterAway);
    case FaultKind::ReturnsOld:
    case FaultKind::VerifyFails: return effectsOf(step).installs;
    case FaultKind::DiskFull: return isAct && effectsOf(step).installs;
    case FaultKind::JobLost: return command != nullptr;
    case FaultKind::NoOutput: return command != nullptr && !step.data.capture.isEmpty();
    case FaultKind::OperationFails:
    case FaultKind::AnswerLost: return isAct;
    case FaultKind::Unreachable:
    case FaultKind::PeerDies:
    case FaultKind::LeaderMoves: return true;
    case FaultKind::CoordinatorKilled: return false;
    }
    return false;
}

/// The step's node, or a following node for faults that hit a bystander.
NodeId victim(const procedure::Plan& plan, FaultKind kind, const PlanStep& step, std::size_t shift)
{
    std::size_t index = 0;
    for (std::size_t at = 0; at < plan.order.size(); ++at) {
        index = step.node == plan.order[at] ? at : index;
    }
    const bool bystander = kind == FaultKind::PeerDies || kind == FaultKind::LeaderMoves;
    return plan.order[(index + (bystander ? 1 + shift : 0)) % plan.order.size()];
}

/// Scales a practice cluster's plan back to the vendor's durations. Model nodes take as long as
/// real ones, so limits divided by 60 would all be exceeded.
procedure::Plan atVendorSpeed(procedure::Plan plan)
{
    if (plan.speed <= 1) {
        return plan;
    }
    const auto slow = [&plan](Millis& time) {
        time = Millis(static_cast<qint64>(static_cast<double>(time.count()) * plan.speed));
    };
    for (procedure::PlanStep& step : plan.steps) {
        slow(step.expected);
        slow(step.warnAfter);
        slow(step.limit);
        slow(step.retry.pause);
    }
    slow(plan.stabilisation);
    slow(plan.greenInterval);
    plan.policy.freshnessMax = quorum::Policy{}.freshnessMax;
    plan.speed = 1;
    return plan;
}

} // namespace

procedure::Plan forModel(procedure::Plan plan)
{
    for (procedure::ValueSpec& value : plan.values) {
        value.format.clear();
    }
    for (PlanStep& step : plan.steps) {
        step.data.pattern.clear();
        if (!plan.estimates.empty()) { // the model varies each time by a fifth
            step.expected = std::min(step.expected, step.limit * 4 / 5);
        }
    }
    plan.pausesAtNoReturn = false;
    plan.plannedAt = std::max(plan.plannedAt, plan.window.earliestStart.value_or(plan.plannedAt));
    return atVendorSpeed(std::move(plan));
}

std::vector<Scenario> cancels(const procedure::Plan& plan, quint64 seed)
{
    std::vector<Scenario> scenarios;
    for (int step = 0; step < static_cast<int>(plan.steps.size()); ++step) {
        // At once, and when the step is under way, which takes longer if hosts are inspected first.
        for (const Millis after :
             {Millis(0), Millis(traitsOf(plan.cluster).inspectsHosts ? 1500 : 500)}) {
            scenarios.push_back({.seed = seed, .cancelAt = step, .cancelAfter = after});
        }
    }
    return scenarios;
}

std::span<const FaultKind> faultKindsOf(const procedure::Plan& plan)
{
    const auto before = [](FaultKind kind) {
        return std::span(kFaultKinds.begin(), std::ranges::find(kFaultKinds, kind));
    };
    return !traitsOf(plan.cluster).runsJobs ? before(FaultKind::JobLost)
           : plan.values.empty()            ? before(FaultKind::NoOutput)
                                            : std::span<const FaultKind>(kFaultKinds);
}

bool isObservable(const procedure::Plan& plan, FaultKind kind)
{
    return kind == FaultKind::VerifyFails
               ? traitsOf(plan.cluster).verifiesInstalls
               : kind != FaultKind::ReturnsOld || !run::detail::isVersionUnverified(plan);
}

void addKills(std::vector<Scenario>& scenarios, quint64 seed, int records)
{
    for (int record = 1; record <= records; ++record) {
        for (const bool after : {false, true}) {
            Fault killed{.kind = FaultKind::CoordinatorKilled,
                         .step = -1,
                         .record = record,
                         .afterEffects = after};
            scenarios.push_back({.seed = seed, .faults = {killed}});
        }
    }
}

std::vector<Scenario> singleFaults(const procedure::Plan& plan, quint64 seed, int records)
{
    std::vector<Scenario> scenarios;
    if (plan.order.empty()) {
        return scenarios;
    }
    for (int step = 0; step < static_cast<int>(plan.steps.size()); ++step) {
        const PlanStep& planned = plan.steps[static_cast<std::size_t>(step)];
        for (const FaultKind kind : faultKindsOf(plan)) {
            if (!canMatter(kind, planned)
                || (kind == FaultKind::PeerDies && plan.order.size() < 2)) {
                continue;
            }
            const Millis lasting = kind == FaultKind::Unreachable ? kLastingShort : Millis(0);
            scenarios.push_back(
                {.seed = seed, .faults = {{kind, step, victim(plan, kind, planned, 0), lasting}}});
        }
        if (planned.node && traitsOf(plan.cluster).runsJobs) { // it may undo a handover
            scenarios.push_back(
                {.seed = seed, .faults = {{FaultKind::LeaderMoves, step, *planned.node}}});
        }
    }
    addKills(scenarios, seed, records);
    return scenarios;
}

Scenario sampled(const procedure::Plan& plan, quint64 seed, int faultsMax, int records)
{
    std::mt19937_64 random(seed);
    const auto below = [&random](std::size_t limit) {
        return static_cast<std::size_t>(random() % std::max<std::size_t>(limit, 1));
    };
    Scenario scenario{.seed = seed};
    const std::size_t count = plan.order.empty() || plan.steps.empty()
                                  ? 0
                                  : below(static_cast<std::size_t>(faultsMax) + 1);
    while (scenario.faults.size() < count) {
        Fault fault;
        fault.kind = kFaultKinds[below(faultKindsOf(plan).size())];
        fault.step = static_cast<int>(below(plan.steps.size()));
        fault.node = victim(plan, fault.kind, plan.steps[static_cast<std::size_t>(fault.step)],
                            below(plan.order.size()));
        fault.lasting = below(2) == 0 ? kLastingShort : kLastingLong;
        if (fault.kind == FaultKind::PeerDies && below(2) == 0) {
            fault.lasting = Millis(0);
        }
        fault.record = 1 + static_cast<int>(below(static_cast<std::size_t>(records)));
        fault.afterEffects = below(2) == 0;
        scenario.faults.push_back(fault);
    }
    return scenario;
}

void thinOut(std::vector<Scenario>& scenarios, int count)
{
    std::vector<Scenario> kept;
    const std::size_t wanted = static_cast<std::size_t>(std::max(count, 0));
    for (std::size_t index = 0; index < wanted; ++index) {
        kept.push_back(scenarios[index * scenarios.size() / wanted]);
    }
    scenarios = std::move(kept);
}

} // namespace quorate::simulate
