// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/ModelSteps.h"

#include "core/procedure/Batches.h"
#include "core/procedure/NodeTargets.h"
#include "core/run/detail/Spans.h"
#include "core/simulate/ModelRules.h"

#include <algorithm>
#include <span>

namespace quorate::simulate {
namespace {

/// Time for a person to restart a machine. Our own choice; shorter than any limit on that wait.
constexpr Millis kWork = std::chrono::minutes(3);
/// Time until a node that runs the new version has passed it to its peers.
constexpr Millis kPassingOn = Seconds(90);

procedure::BatchSpan batchOf(const procedure::Plan& plan, const procedure::PlanStep& step)
{
    const auto own = std::ranges::find(plan.steps, step.id, &procedure::PlanStep::id);
    return procedure::batchAt(plan, int(own - plan.steps.begin()));
}

} // namespace

using procedure::Span;

QString modelValue(const QString& id, const std::optional<NodeId>& node)
{
    return id + u'@' + node.value_or(NodeId{}).value;
}

void ModelSteps::judgeLeaving(const ModelNode& leaving, const procedure::PlanStep* step,
                              TimePoint now)
{
    const bool isOutage = step != nullptr && step->span == Span::Outage;
    const procedure::Window& window = m_cluster.m_plan->window;
    const bool begins = isOutage ? !m_cluster.m_isPlannedDown : !leaving.hasLeft;
    if (begins
        && (now < window.earliestStart.value_or(now) || now > window.latestEnd.value_or(now))) {
        m_cluster.m_violations.push_back(QStringLiteral("outside-window"));
    }
    if (leaving.cannotStart) {
        m_cluster.m_violations.push_back(QStringLiteral("cannot-return"));
    }
    m_cluster.m_isPlannedDown = isOutage;
    if (isOutage) {
        return;
    }
    const bool isReady = leaving.serves();
    const procedure::Plan& plan = *m_cluster.m_plan;
    const bool mustServe =
        !plan.cutsUsersOff
        && (plan.policy.repairs.isEmpty() || plan.purpose == procedure::Purpose::Rollback);
    ModelRules(m_cluster).checkLeaving(leaving, m_cluster.m_violations);
    const std::vector<NodeId> batch =
        step != nullptr ? batchOf(plan, *step).nodes : std::vector<NodeId>();
    for (const ModelNode& other : m_cluster.m_nodes) {
        if (std::ranges::count(batch, other.id) > 0 && !kindOf(plan.kinds, other.id).isVoter) {
            continue;
        }
        if (other.id != leaving.id && other.takenByUs && !m_cluster.isBackLongEnough(other, now)) {
            m_cluster.m_violations.push_back(QStringLiteral("two-out"));
        }
        if (other.id != leaving.id && isReady && other.failsClients && mustServe) {
            m_cluster.m_violations.push_back(QStringLiteral("not-serving"));
        }
        if (other.id != leaving.id && other.lacksService && m_cluster.m_owed.empty()) {
            m_cluster.m_violations.push_back(QStringLiteral("not-whole"));
        }
    }
    if (!isReady || m_cluster.m_leader != leaving.id || m_cluster.m_nodes.size() < 2) {
        return;
    }
    const auto isStillToLeave = [&](const procedure::PlanStep& planned) {
        return planned.node && planned.node != leaving.id && planned.span == Span::None
               && (step == nullptr || planned.group == step->group) && planned.act
               && takesVoterAway(*planned.act) && !m_cluster.node(*planned.node)->hasLeft;
    };
    if (!leaving.hasLeft && std::ranges::any_of(m_cluster.m_plan->steps, isStillToLeave)) {
        m_cluster.m_violations.push_back(QStringLiteral("leader-early"));
    }
}

/// No node of a batch is disturbed if another cannot come back, and none goes beyond a `together`
/// step that another has yet to finish.
void ModelSteps::judgeBatch(const ModelOperation& job)
{
    if (job.step == nullptr || job.step->batch == 0 || job.step->closesObligation) {
        return;
    }
    const procedure::Plan& plan = *m_cluster.m_plan;
    const procedure::BatchSpan batch = batchOf(plan, *job.step);
    const int own = int(job.step - plan.steps.data());
    const auto cannotStart = [this](const NodeId& node) {
        return m_cluster.node(node)->cannotStart;
    };
    if (!run::detail::disturbedBy(plan, own).empty()
        && std::ranges::any_of(batch.nodes, cannotStart)) {
        m_cluster.m_violations.push_back(QStringLiteral("cannot-return"));
    }
    bool isBeyond = false;
    bool isUnfinished = false;
    for (int index = batch.first; index <= batch.last; ++index) {
        const procedure::PlanStep& step = plan.steps[std::size_t(index)];
        if (!step.isTogether) {
            continue;
        }
        isBeyond = isBeyond || (step.node == job.step->node && index < own);
        isUnfinished =
            isUnfinished
            || std::ranges::none_of(m_cluster.m_operations, [&step](const ModelOperation& each) {
                   return each.step == &step && each.state != OperationStatus::State::Running;
               });
    }
    if (isBeyond && isUnfinished && takesVoterAway(job.act)) {
        m_cluster.m_violations.push_back(QStringLiteral("batch-apart"));
    }
}

/// Once an outage has passed its point of no return, nothing undoes it, and the other way round.
void ModelSteps::judgeUndoing(const ModelOperation& job)
{
    const auto undoes = [](const ModelOperation& each) {
        return each.step != nullptr && each.step->when == procedure::When::Undoing;
    };
    const auto commits = [](const ModelOperation& each) {
        return each.step != nullptr && each.step->pointOfNoReturn;
    };
    if ((undoes(job) && std::ranges::any_of(m_cluster.m_operations, commits))
        || (commits(job) && std::ranges::any_of(m_cluster.m_operations, undoes))) {
        m_cluster.m_violations.push_back(QStringLiteral("both-ends"));
    }
}

/// An action must get the value that was read on its own node, if one was read there.
void ModelSteps::judgeValues(const ModelOperation& job)
{
    if (job.step == nullptr) {
        return;
    }
    const Variables& given = std::get<act::Command>(job.act).variables;
    for (const QString& id : job.step->data.uses) {
        const bool isOwn = std::ranges::any_of(std::span(m_cluster.m_plan->steps.data(), job.step),
                                               [&](const procedure::PlanStep& earlier) {
                                                   return earlier.data.capture == id
                                                          && earlier.node == job.step->node;
                                               });
        const QString value =
            given.contains(variableName(id)) ? given.at(variableName(id)) : QString();
        if (isOwn ? value != modelValue(id, job.step->node)
                  : !value.startsWith(modelValue(id, std::nullopt))) {
            m_cluster.m_violations.push_back(QStringLiteral("wrong-value"));
        }
    }
}

void ModelSteps::settle(const procedure::PlanStep& step, TimePoint now)
{
    if (!step.closesObligation) {
        return;
    }
    m_cluster.m_owed.erase(*step.closesObligation);
    for (ModelNode& each : m_cluster.m_nodes) {
        if (each.stopped.erase(*step.closesObligation) > 0) {
            m_cluster.setState(each, each.state, now);
        }
    }
}

void ModelSteps::workOn(ModelNode& own, const procedure::PlanStep& step, TimePoint now)
{
    const procedure::StepEffects effects = effectsOf(step);
    const bool installs = effects.installs;
    own.upgraded = own.upgraded || installs;
    own.spreads = own.spreads || (installs && step.span == Span::Spread);
    if (!step.takesVoterAway) {
        own.version =
            installs && !own.returnsOld ? targetOf(*m_cluster.m_plan, own.id) : own.version;
        m_cluster.m_changedAt = installs ? now : m_cluster.m_changedAt;
        return;
    }
    judgeLeaving(own, &step, now);
    if (installs) {
        own.installed = targetOf(*m_cluster.m_plan, own.id);
    }
    if (effects.restarts) {
        own.stopped.clear(); // its services start with the host
    }
    const bool stops = m_cluster.traits().stopsServices && step.opensObligation;
    if (stops) {
        own.stopped.insert(*step.opensObligation);
    }
    if (stops && !installs && !effects.restarts) {
        m_cluster.setState(own, own.state, now);
    } else {
        own.readyAt.reset();
        m_cluster.setState(own, NodeState::Restarting, now);
        own.bootsAt = own.neverReturns ? std::nullopt : std::optional(now + kWork);
    }
    own.takenByUs = true;
    own.hasLeft = true;
}

void ModelSteps::doByHand(const procedure::PlanStep& step, TimePoint now)
{
    if (step.opensObligation) {
        m_cluster.m_owed.insert(*step.opensObligation);
    }
    for (ModelNode& each : m_cluster.m_nodes) {
        if (step.node.value_or(each.id) == each.id && !each.dead) {
            workOn(each, step, now);
        }
    }
    settle(step, now);
}

void ModelSteps::spreadFrom(ModelNode& first, TimePoint now)
{
    if (!first.spreads || first.version != m_cluster.m_plan->targetVersion) {
        return;
    }
    first.spreads = false;
    for (ModelNode& peer : m_cluster.m_nodes) {
        if (peer.version != first.version) {
            peer.leavesAt = now + kPassingOn;
        }
    }
}

void ModelSteps::leaveBySpread(ModelNode& own)
{
    const TimePoint at = *own.leavesAt;
    m_cluster.m_isPlannedDown = true;
    own.leavesAt.reset();
    own.installed = m_cluster.m_plan->targetVersion;
    own.hasLeft = true;
    m_cluster.setState(own, NodeState::Restarting, at);
    own.bootsAt = own.neverReturns ? std::nullopt : std::optional(at + kWork);
}

} // namespace quorate::simulate
