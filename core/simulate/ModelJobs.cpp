// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/ModelJobs.h"

#include "core/domain/Hooks.h"
#include "core/simulate/ModelSteps.h"

#include "core/procedure/NodeTargets.h"
#include "core/simulate/ModelRules.h"

#include <algorithm>
#include <span>

namespace quorate::simulate {

namespace {

/// For a step without an expected time. Our own choice; shorter than any limit of an action.
constexpr Millis kJobNominal = Seconds(10);

bool isRestartedLater(const procedure::Plan& plan, const procedure::PlanStep& install)
{
    return std::any_of(&install, plan.steps.data() + plan.steps.size(),
                       [&install](const procedure::PlanStep& step) {
                           return step.node == install.node && effectsOf(step).restarts;
                       });
}

/// Whether the plan expects the node to be healthy after `work` while this cleanup task is open, as
/// it does before `resume`.
bool isAwaitedWhileOpen(const procedure::Plan& plan, const procedure::PlanStep& work,
                        const QString& obligation)
{
    for (const procedure::PlanStep& step :
         std::span(&work, plan.steps.data() + plan.steps.size())) {
        if (step.node && step.node != work.node) {
            continue;
        }
        if (step.opensObligation == obligation || step.closesObligation == obligation) {
            return false;
        }
        if (step.kind == procedure::StepKind::WaitBack) {
            return true;
        }
    }
    return false;
}

} // namespace

void ModelJobs::prepare(ModelOperation& job, TimePoint now)
{
    const StepId id{job.key.section(u'/', -2, -2)};
    const auto step = std::ranges::find(m_plan.steps, id, &procedure::PlanStep::id);
    if (step == m_plan.steps.end()) {
        return;
    }
    job.step = &*step;
    if (job.own != nullptr && isHook(step->act)) {
        job.own->hasLeft = true; // as far as its clients are concerned
    }
    job.endsAt = now + m_cluster.spread(step->expected > Millis(0) ? step->expected : kJobNominal);
    if (!step->data.capture.isEmpty() && job.own != nullptr
        && !std::exchange(job.own->losesOutput, false)) {
        job.output = modelValue(step->data.capture, step->node);
    }
    // A reboot is proved by the boot ID, so its outcome cannot be lost.
    if (job.own != nullptr && !procedure::effectsOf(job.act).reboots
        && std::exchange(job.own->losesJob, false)) {
        job.isLost = true;
        job.fails = job.fails || m_cluster.m_random() % 2 == 0;
    }
}

void ModelJobs::begin(const ModelOperation& job, TimePoint now)
{
    ModelNode& own = *job.own;
    if (job.step->opensObligation) {
        m_cluster.m_owed.insert(*job.step->opensObligation);
    }
    own.spreads =
        own.spreads
        || (procedure::effectsOf(job.act).installs && job.step->span == procedure::Span::Spread);
    if (!takesVoterAway(job.act)) {
        return;
    }
    own.readyAt.reset();
    if (job.step->opensObligation) {
        own.stopped.insert(*job.step->opensObligation);
    }
    if (!procedure::effectsOf(job.act).reboots) {
        m_cluster.setState(own, NodeState::NotReady, now);
        return;
    }
    if (procedure::effectsOf(job.act).installs) {
        own.installed = targetOf(m_plan, own.id);
        own.upgraded = true;
    }
    m_cluster.setState(own, NodeState::Restarting, now);
    ModelSteps(m_cluster).settle(*job.step, now);
    own.bootsAt = own.neverReturns ? std::nullopt : std::optional(job.endsAt);
}

void ModelJobs::end(const ModelOperation& job, TimePoint now)
{
    ModelNode& own = *job.own;
    const procedure::StepEffects effects = procedure::effectsOf(job.act);
    ModelSteps(m_cluster).settle(*job.step, now);
    if (effects.installs) {
        own.installed = targetOf(m_plan, own.id);
        own.upgraded = own.upgraded || !job.isLost;
    }
    if (const ModelNode* standby = ModelRules(m_cluster).standbyFor(own);
        effects.handsOver && m_cluster.m_leader == own.id && standby != nullptr) {
        m_cluster.m_leader = standby->id;
    }
    if (effects.takesAway && own.neverReturns) {
        return;
    }
    if (effects.takesAway || effects.restarts || effects.installs) {
        std::erase_if(own.stopped, [&](const QString& obligation) {
            return isAwaitedWhileOpen(m_plan, *job.step, obligation);
        });
    }
    // If no action claims to restart anything, the package manager does it.
    if ((effects.restarts && !effects.reboots)
        || (effects.installs && !isRestartedLater(m_plan, *job.step))) {
        m_cluster.boot(own, now);
        return;
    }
    own.rebootNeeded = own.rebootNeeded || effects.takesAway;
    m_cluster.setState(own, effects.takesAway ? NodeState::Ready : own.state, now);
}

void ModelJobs::lose(const ModelNode& node)
{
    std::erase_if(m_cluster.m_running, [&](std::size_t index) {
        ModelOperation& job = m_cluster.m_operations[index];
        if (job.own != &node || job.step == nullptr || procedure::effectsOf(job.act).reboots) {
            return false;
        }
        job.isLost = true;
        job.state = OperationStatus::State::Failed;
        return true;
    });
}

void ModelJobs::allowRerun(const std::optional<NodeId>& node)
{
    const auto& jobs = m_cluster.m_operations;
    const auto last = std::find_if(jobs.rbegin(), jobs.rend(), [&](const ModelOperation& job) {
        return !node || job.target.node == node;
    });
    if (last != jobs.rend() && last->isLost) {
        m_cluster.m_executed.erase(last->intent());
    }
}

} // namespace quorate::simulate
