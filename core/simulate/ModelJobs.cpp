// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/simulate/ModelJobs.h"

#include "core/simulate/ModelSteps.h"

#include "core/simulate/ModelRules.h"

#include <algorithm>

namespace quorate::simulate {

namespace {

using Restarts = act::Command::Restarts;

/// For a step without an expected time. Our own choice; shorter than any limit of an action.
constexpr Millis kJobNominal = Seconds(10);

bool isRestartedLater(const procedure::Plan& plan, const procedure::PlanStep& install)
{
    return std::any_of(&install, plan.steps.data() + plan.steps.size(),
                       [&install](const procedure::PlanStep& step) {
                           const act::Command* command = commandIn(step.act);
                           return step.node == install.node
                                  && (command != nullptr ? command->restarts != Restarts::Nothing
                                                         : step.guide.restarts);
                       });
}

} // namespace

bool installs(const Act& act)
{
    const auto* command = std::get_if<act::Command>(&act);
    return command != nullptr ? command->installs
                              : std::holds_alternative<act::InstallPackage>(act);
}

bool rebootsHost(const Act& act)
{
    const auto* command = std::get_if<act::Command>(&act);
    return command != nullptr ? command->restarts == Restarts::Host
                              : std::holds_alternative<act::Reboot>(act);
}

void ModelJobs::prepare(ModelOperation& job, TimePoint now)
{
    const StepId id{job.key.section(u'/', -2, -2)};
    const auto step = std::ranges::find(m_plan.steps, id, &procedure::PlanStep::id);
    if (step == m_plan.steps.end()) {
        return;
    }
    job.step = &*step;
    job.endsAt = now + m_cluster.spread(step->expected > Millis(0) ? step->expected : kJobNominal);
    if (!step->data.capture.isEmpty() && job.own != nullptr
        && !std::exchange(job.own->losesOutput, false)) {
        job.output = modelValue(step->data.capture, step->node);
    }
    // A reboot is proved by the boot ID, so its outcome cannot be lost.
    if (job.own != nullptr && !rebootsHost(job.act) && std::exchange(job.own->losesJob, false)) {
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
    own.spreads = own.spreads || (installs(job.act) && job.step->span == procedure::Span::Spread);
    if (!takesVoterAway(job.act)) {
        return;
    }
    own.readyAt.reset();
    if (job.step->opensObligation) {
        own.stopped.insert(*job.step->opensObligation);
    }
    if (!rebootsHost(job.act)) {
        m_cluster.setState(own, NodeState::NotReady, now);
        return;
    }
    if (installs(job.act)) {
        own.installed = m_plan.targetVersion;
        own.upgraded = true;
    }
    m_cluster.setState(own, NodeState::Restarting, now);
    ModelSteps(m_cluster).settle(*job.step, now);
    own.bootsAt = own.neverReturns ? std::nullopt : std::optional(job.endsAt);
}

void ModelJobs::end(const ModelOperation& job, TimePoint now)
{
    ModelNode& own = *job.own;
    const auto& command = std::get<act::Command>(job.act);
    ModelSteps(m_cluster).settle(*job.step, now);
    if (command.installs) {
        own.installed = m_plan.targetVersion;
        own.upgraded = own.upgraded || !job.isLost;
    }
    if (const ModelNode* standby = ModelRules(m_cluster).standbyFor(own);
        command.handsOver && m_cluster.m_leader == own.id && standby != nullptr) {
        m_cluster.m_leader = standby->id;
    }
    if (command.takesNodeAway && own.neverReturns) {
        return;
    }
    // If no action claims to restart anything, the package manager does it.
    if (command.restarts == Restarts::Service
        || (command.installs && !isRestartedLater(m_plan, *job.step))) {
        m_cluster.boot(own, now);
        return;
    }
    own.rebootNeeded = own.rebootNeeded || command.takesNodeAway;
    m_cluster.setState(own, command.takesNodeAway ? NodeState::Ready : own.state, now);
}

void ModelJobs::lose(const ModelNode& node)
{
    std::erase_if(m_cluster.m_running, [&](std::size_t index) {
        ModelOperation& job = m_cluster.m_operations[index];
        if (job.own != &node || job.step == nullptr || rebootsHost(job.act)) {
            return false;
        }
        job.isLost = true;
        job.state = OperationStatus::State::Failed;
        return true;
    });
}

void ModelJobs::allowRerun()
{
    if (!m_cluster.m_operations.empty() && m_cluster.m_operations.back().isLost) {
        m_cluster.m_executed.erase(m_cluster.m_operations.back().intent());
    }
}

} // namespace quorate::simulate
