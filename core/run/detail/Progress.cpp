// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Progress.h"

#include "core/domain/ClusterSize.h"
#include "core/domain/Hooks.h"
#include "core/procedure/NodeTargets.h"
#include "core/quorum/Overrides.h"
#include "core/quorum/Service.h"
#include "core/run/detail/Parallel.h"
#include "core/run/detail/SafeEnd.h"
#include "core/run/detail/Spans.h"
#include "core/run/detail/Timing.h"

#include <algorithm>
#include <set>

namespace quorate::run::detail {

using procedure::Plan;
using procedure::PlanStep;
using procedure::StepKind;

const StepProgress& progressAt(const RunState& state, int index)
{
    return state.steps[static_cast<std::size_t>(index)];
}

bool repairsNodes(const Plan& plan) { return plan.policy.repairs.contains(quorum::kNotReady); }

QStringList overridesFor(const RunState& state, const std::optional<NodeId>& node)
{
    QStringList checks;
    for (const OverrideView& given : state.watch.overrides) {
        if (!given.node || given.node == node) {
            checks += given.covers;
        }
    }
    return checks;
}

QStringList coveredAtPause(const RunState& state, const QString& check,
                           const std::optional<NodeId>& node)
{
    // A script that words its finding differently each time could otherwise never be overridden.
    const bool isRepeated =
        node && std::ranges::any_of(state.watch.overrides, [&](const OverrideView& given) {
            return given.check == check && given.node == node;
        });
    if (!state.watch.judgesFindings || isRepeated || !state.attention) {
        return {check};
    }
    return quorum::keysOfCheck(state.attention->findings, check);
}

bool isAtFailedHook(const Plan& plan, const RunState& state)
{
    return state.current >= 0 && state.stage != Stage::Preflight && !isBetweenSteps(state.stage)
           && isHook(stepAt(plan, state.current).act)
           && progressAt(state, state.current).state == StepState::Failed;
}

std::optional<NodeId> nodeOfOverride(const Plan& plan, const RunState& state)
{
    if (state.stage == Stage::Preflight || state.stage == Stage::Compare) {
        return state.watch.asked;
    }
    return isAtFailedHook(plan, state) ? stepAt(plan, state.current).node : std::nullopt;
}

bool isWorkOver(const Plan& plan, const RunState& state)
{
    return state.phase != RunPhase::Cancelling
           && std::none_of(plan.steps.begin() + std::max(state.current, 0), plan.steps.end(),
                           [](const PlanStep& step) {
                               const act::Command* command = commandIn(step.act);
                               return command != nullptr ? !command->run.isEmpty()
                                                         : step.act.has_value();
                           });
}

std::vector<int> stepsOfHold(const Plan& plan, const RunState& state, const NodeId& node)
{
    std::vector<int> steps;
    for (int index = turnOfNode(state, node).current; index >= 0; --index) {
        const PlanStep& step = stepAt(plan, index);
        if (step.node.value_or(node) != node) {
            continue;
        }
        if ((step.kind == StepKind::WaitBack || step.endsSpan())
            && progressAt(state, index).state == StepState::Done) {
            break;
        }
        steps.push_back(index);
    }
    return steps;
}

bool isBetweenHooks(const Plan& plan, const RunState& state, int index)
{
    const PlanStep& step = stepAt(plan, index);
    while (step.group != 0 && --index >= 0 && stepAt(plan, index).node == step.node
           && stepAt(plan, index).group == step.group) {
        if (isHook(stepAt(plan, index).act) && progressAt(state, index).attempts > 0) {
            return true;
        }
    }
    return false;
}

bool isBetweenSteps(Stage stage)
{
    return stage == Stage::Between || stage == Stage::Compare || stage == Stage::Target;
}

bool drainsOnly(const Plan& plan, int index)
{
    const auto isDrain = [](const PlanStep& step) {
        return step.act && std::holds_alternative<act::Drain>(*step.act);
    };
    const PlanStep& first = stepAt(plan, index);
    bool drains = isDrain(first);
    for (int next = index + 1;
         first.kind == StepKind::Gate && next < static_cast<int>(plan.steps.size()); ++next) {
        const PlanStep& step = stepAt(plan, next);
        if (step.kind == StepKind::Gate || step.node != first.node) {
            break;
        }
        if (takesAway(step) && !isDrain(step)) {
            return false;
        }
        drains = drains || isDrain(step);
    }
    return drains;
}

std::vector<NodeId> installedBy(const Plan& plan, const PlanStep& step)
{
    return step.node && step.span != procedure::Span::Spread ? std::vector{*step.node} : plan.order;
}

bool isVersionUnverified(const Plan& plan)
{
    return std::ranges::count(plan.warnings, QLatin1String("version-unverified"),
                              &procedure::PlanWarning::id)
           > 0;
}

bool hasCondition(const PlanStep& step)
{
    return step.node
           && (step.when != procedure::When::Always || !step.data.ifFact.isEmpty()
               || !step.data.unlessFact.isEmpty());
}

bool followsHandover(const Plan& plan, int index)
{
    const std::optional<NodeId>& node = stepAt(plan, index).node;
    while (--index >= 0 && stepAt(plan, index).node == node
           && stepAt(plan, index).kind != StepKind::WaitBack) {
        if (effectsOf(stepAt(plan, index)).handsOver) {
            return true;
        }
    }
    return false;
}

namespace {

int sizeOf(const Plan& plan) { return static_cast<int>(plan.steps.size()); }

/// Probing must outlast whatever the unanswered act may have started. A restart may take as long as
/// the node's next WaitBack allows.
Millis probeLimit(const Plan& plan, const Turn& turn)
{
    const PlanStep& step = stepAt(plan, turn.current);
    Millis limit = std::max(scaled(kProbeLimit, plan.speed, kProbeLimitMin), stepLimit(plan, step));
    for (int index = turn.current + 1; step.node && index < sizeOf(plan); ++index) {
        const PlanStep& later = stepAt(plan, index);
        if (later.node == step.node && later.kind == StepKind::WaitBack) {
            return std::max(limit, stepLimit(plan, later));
        }
    }
    return limit;
}

} // namespace

TextList changedKinds(const Plan& plan, const RunState& state)
{
    TextList texts;
    if (state.engine < EngineVersion::Verifies) {
        return texts;
    }
    const NodeKinds kinds = state.live.snapshot->kinds();
    for (const auto& [node, version] : plan.sourceVersions) {
        const NodeKind& planned = kindOf(plan.kinds, node);
        const NodeKind& found = kindOf(kinds, node);
        if (found.id != planned.id && (planned.isVoter || found != NodeKind{})) {
            texts.append(Text::tr("%1 now has the kind \"%2\" instead of \"%3\"")
                             .arg(node.value, found.id, planned.id));
        }
    }
    return texts;
}

std::optional<TimePoint> deadlineOf(const Plan& plan, const RunState& state, const Turn& turn)
{
    switch (turn.stage) {
    case Stage::Idle:
    case Stage::Between:
    case Stage::RetryPause:
    case Stage::Value:
    case Stage::Batch:
    case Stage::Ask: return std::nullopt;
    case Stage::Window: return plan.window.earliestStart;
    case Stage::Lease:
        // The lease is stored on the cluster, so it is unavailable while the only node restarts.
        return turn.stageSince
               + (turn.nodeOut || !state.nodesDown.empty() ? probeLimit(plan, turn)
                                                           : lookLimit(plan));
    case Stage::Preflight:
    case Stage::Compare: return turn.stageSince + kInspectLimit;
    case Stage::Target:
    case Stage::LookAll: return turn.stageSince + lookLimit(plan);
    case Stage::Look: {
        const PlanStep& step = stepAt(plan, turn.current);
        const bool mayBeAway = step.node && isHeld(state, *step.node);
        return turn.stageSince
               + (mayBeAway ? std::max(lookLimit(plan), stepLimit(plan, step)) : lookLimit(plan));
    }
    case Stage::Probe:
        // A job that was started ahead restarts nothing, so its node has no reason to be silent.
        return turn.stageSince
               + (!state.batch.isOpen && isUnconfirmedAhead(plan, state) ? lookLimit(plan)
                                                                         : probeLimit(plan, turn));
    case Stage::Sent:
    case Stage::Follow:
    case Stage::WaitBack:
    case Stage::WaitReady: return turn.limitFrom + stepLimit(plan, stepAt(plan, turn.current));
    case Stage::Verify: return turn.stageSince + lookLimit(plan);
    }
    return std::nullopt;
}

int lastStepReached(const RunState& state)
{
    int last = state.current;
    for (const Turn& other : state.batch.others) {
        last = std::max(last, other.current);
    }
    return last;
}

std::vector<NodeId> stillToLeave(const Plan& plan, const RunState& state, const NodeId& leaving)
{
    std::vector<NodeId> nodes;
    for (int index = state.current + 1; index < sizeOf(plan); ++index) {
        const PlanStep& later = stepAt(plan, index);
        if (takesAway(later) && *later.node != leaving
            && later.group == stepAt(plan, state.current).group
            && std::ranges::find(nodes, *later.node) == nodes.end()) {
            nodes.push_back(*later.node);
        }
    }
    return nodes;
}

std::vector<NodeId> doneNodes(const Plan& plan, const RunState& state)
{
    std::vector<NodeId> nodes;
    for (int index = 0; index < sizeOf(plan); ++index) {
        const StepProgress& progress = progressAt(state, index);
        if (effectsOf(stepAt(plan, index)).installs
            && (progress.state == StepState::Done || progress.onTarget)) {
            for (const NodeId& node : installedBy(plan, stepAt(plan, index))) {
                if (std::ranges::count(nodes, node) == 0) {
                    nodes.push_back(node);
                }
            }
        }
    }
    return nodes;
}

namespace {

bool looksForUpdates(const PlanStep& step)
{
    return step.act && std::holds_alternative<act::LookForUpdates>(*step.act);
}

bool isOfUpdates(const PlanStep& step)
{
    return effectsOf(step).installsUpdates || looksForUpdates(step);
}

/// True if a later round made up for the skipped update check or update install.
bool isMadeGood(const Plan& plan, const RunState& state, int skipped)
{
    const PlanStep& missing = stepAt(plan, skipped);
    for (int index = skipped + 1; index < sizeOf(plan); ++index) {
        const PlanStep& later = stepAt(plan, index);
        if (isOfUpdates(missing) && later.act == missing.act && later.node == missing.node
            && progressAt(state, index).state == StepState::Done) {
            return true;
        }
    }
    return false;
}

/// Describes a skipped step that leaves the run incomplete; empty for any other step.
Text leftOutText(const Plan& plan, const RunState& state, int index)
{
    const PlanStep& planned = stepAt(plan, index);
    if (!progressAt(state, index).leftOut || isMadeGood(plan, state, index)) {
        return {};
    }
    // A skipped install is reported by its node, and a skipped handover leaves no work undone.
    const procedure::StepEffects effects = effectsOf(planned);
    const bool isWork = commandIn(planned.act) != nullptr && effects.takesAway && !effects.installs
                        && !effects.handsOver;
    if ((isWork || planned.isProof || isOfUpdates(planned)) && planned.node) {
        return Text::tr("\"%1\" was skipped on %2").arg(planned.title, planned.node->value);
    }
    const bool scales = planned.act && std::holds_alternative<act::ScaleCluster>(*planned.act);
    return scales || isOfUpdates(planned) || planned.kind == StepKind::WaitAllReady
               ? Text::tr("\"%1\" was skipped").arg(planned.title)
               : Text();
}

} // namespace

bool areUpdatesLookedFor(const Plan& plan, const RunState& state, const NodeId& node)
{
    bool known = true;
    for (int index = 0; index < state.current; ++index) {
        if (looksForUpdates(stepAt(plan, index)) && stepAt(plan, index).node == node) {
            known = !progressAt(state, index).leftOut;
        }
    }
    return known;
}

TextList leftOut(const Plan& plan, const RunState& state)
{
    const std::vector<NodeId> done = doneNodes(plan, state);
    QStringList old;
    TextList parts;
    for (int index = 0; index < sizeOf(plan); ++index) {
        const PlanStep& planned = stepAt(plan, index);
        const bool installs = effectsOf(planned).installs && plan.installs();
        for (const NodeId& node : installs ? installedBy(plan, planned) : std::vector<NodeId>()) {
            if (!old.contains(node.value) && std::ranges::find(done, node) == done.end()) {
                old.append(node.value);
            }
        }
        if (const Text text = leftOutText(plan, state, index); !text.isEmpty()) {
            parts.append(text);
        }
    }
    if (!old.isEmpty()) {
        parts.prepend(
            Text::tr("%1 were not upgraded", "%1 was not upgraded", old.size()).arg(nodeList(old)));
    }
    return parts;
}

std::optional<Version> expectedVersion(const Plan& plan, const RunState& state, const NodeId& node)
{
    const std::vector<NodeId> done = doneNodes(plan, state);
    if (std::ranges::find(done, node) == done.end() || plan.targetVersion.isNull()
        || !kindOf(plan.kinds, node).isUpgraded) {
        return std::nullopt;
    }
    return targetOf(plan, node);
}

std::optional<NodeId> nodeAtWork(const Plan& plan, const RunState& state)
{
    const bool isLeaving = !state.nodeOut && state.current >= 0 && state.stage != Stage::Between
                           && takesAway(stepAt(plan, state.current));
    return isLeaving ? stepAt(plan, state.current).node : state.nodeOut;
}

Wait whyNoStatus(const RunState& state, const NodeId& node)
{
    const NodeRecord* record = state.live.snapshot->node(node);
    // An earlier poll may have met the service in the middle of its restart.
    if (record != nullptr && record->isUnknown() && record->attemptedAt >= state.stageSince) {
        return {QLatin1String("unknown:") + node.value,
                Text::layout("%1: %2").arg(node.value, record->error->message)};
    }
    return record != nullptr && (record->isReachable() || record->isUnknown())
               ? Wait{kRefreshing, Text::tr("Refreshing the status of %1").arg(node.value)}
               : Wait{QLatin1String("silent:") + node.value,
                      Text::tr("%1 has not responded").arg(node.value)};
}

Wait offTarget(const Plan& plan, const RunState& state)
{
    Wait off;
    for (const NodeId& node : targetNodes(plan)) {
        const NodeRecord* record = state.live.snapshot->node(node);
        const Version found =
            record != nullptr && record->last ? record->last->self.version : Version{};
        if (found.isNull() && !isVersionUnverified(plan)) {
            off.add({QLatin1String("no-version:") + node.value,
                     Text::tr("%1 has not reported its version").arg(node.value)});
        } else if (!found.isNull() && found != targetOf(plan, node)) {
            off.add({QLatin1String("wrong-version:") + node.value,
                     Text::tr("%1 is running %2 instead of %3")
                         .arg(node.value, found.toString(), targetOf(plan, node).toString())});
        }
    }
    return off;
}

namespace {

/// A cancelled outage restarts the nodes that it has installed, and waits for all of them.
bool isWantedInSpan(const Plan& plan, const RunState& state, int index)
{
    const procedure::PlanStep& candidate = stepAt(plan, index);
    if (candidate.span == procedure::Span::Spread) {
        return candidate.endsSpan() && state.nodeOut;
    }
    const bool completesInstall =
        candidate.node && (effectsOf(candidate).restarts || candidate.kind == StepKind::WaitBack)
        && !effectsOf(candidate).installs
        && std::ranges::count(doneNodes(plan, state), *candidate.node) > 0;
    return (candidate.endsSpan() || completesInstall) && hasStopped(plan, state, index);
}

} // namespace

bool isWantedWhenCancelling(const Plan& plan, const RunState& state, int index, bool restores)
{
    const procedure::PlanStep& candidate = stepAt(plan, index);
    if (const OutageEnd end = outageEndAt(plan, state, index); end != OutageEnd::None && restores) {
        const bool undoes = candidate.when == procedure::When::Undoing;
        return candidate.endsSpan() || undoes == (end == OutageEnd::Undo);
    }
    if (candidate.closesObligation && restores) {
        for (const ObligationView& obligation : state.obligations) {
            if (obligation.id == *candidate.closesObligation && obligation.isOpen()) {
                return true;
            }
        }
    }
    if (candidate.span == procedure::Span::Outage || candidate.span == procedure::Span::Spread) {
        return isWantedInSpan(plan, state, index);
    }
    if (!state.nodeOut || candidate.node != state.nodeOut) {
        return false;
    }
    if (candidate.kind == StepKind::WaitBack) {
        return true;
    }
    if ((candidate.kind != StepKind::Act && !effectsOf(candidate).restarts) || !candidate.act) {
        return false;
    }
    return std::holds_alternative<act::Resume>(*candidate.act)
           || (effectsOf(candidate).restarts && !effectsOf(candidate).installs
               && state.installedInHold);
}

std::optional<NodeId> nextToLeave(const Plan& plan, const RunState& state)
{
    const std::optional<NodeId> atWork = nodeAtWork(plan, state);
    for (int index = std::max(state.current, 0); index < sizeOf(plan); ++index) {
        const PlanStep& later = stepAt(plan, index);
        if (later.span == procedure::Span::Outage) {
            break;
        }
        if (takesAway(later) && later.node != atWork) {
            const bool hasBegun =
                state.current >= 0 && stepAt(plan, state.current).node == later.node;
            return hasBegun ? std::nullopt : later.node;
        }
    }
    return std::nullopt;
}

QString keyOf(const RunState& state, const PlanStep& step)
{
    // A postponed node repeats its turn. Under the old key, a health gate would return its old
    // result.
    const bool isRepeated = commandIn(step.act) != nullptr && step.repeatable && step.node
                            && std::ranges::count(state.postponed, *step.node) > 0;
    return (isRepeated ? QStringLiteral("%1/%2/%3-again") : QStringLiteral("%1/%2/%3"))
        .arg(state.lineage.origin.value, step.id.value, QString::number(state.generation));
}

Text listOfNodes(const std::vector<NodeId>& nodes)
{
    QStringList names;
    std::ranges::transform(nodes, std::back_inserter(names), &NodeId::value);
    return nodeList(names);
}

QString placeOf(const Plan& plan, const PlanStep& step)
{
    return step.node ? step.node->value : plan.cluster.name;
}

} // namespace quorate::run::detail

namespace quorate::run {

std::vector<NodeId> nodesWithInstall(const procedure::Plan& plan)
{
    std::set<NodeId> nodes;
    for (const procedure::PlanStep& step : plan.steps) {
        if (effectsOf(step).installs) {
            const std::vector<NodeId> own = detail::installedBy(plan, step);
            nodes.insert(own.begin(), own.end());
        }
    }
    return {nodes.begin(), nodes.end()};
}

std::vector<NodeId> targetNodes(const procedure::Plan& plan)
{
    if (!plan.installs() || plan.targetVersion.isNull()) {
        return {};
    }
    const std::vector<NodeId> installed = nodesWithInstall(plan);
    if (installed.empty() && procedure::createsCluster(plan.purpose)) {
        return {}; // it replaces no version
    }
    std::vector<NodeId> nodes = plan.order;
    std::erase_if(nodes, [&](const NodeId& node) {
        const auto stops = [&node](const procedure::PlanStep& step) {
            return step.node == node && (step.takesVoterAway || takesAway(step));
        };
        return !kindOf(plan.kinds, node).isUpgraded
               || (!installed.empty() && std::ranges::count(installed, node) == 0
                   && std::ranges::none_of(plan.steps, stops));
    });
    return nodes;
}

} // namespace quorate::run
