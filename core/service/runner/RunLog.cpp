// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/runner/RunLog.h"

#include "core/base/HostOutput.h"
#include "core/base/Log.h"
#include "core/run/Queries.h"

namespace quorate::service {
namespace {

QString stepLabel(const procedure::PlanStep& step)
{
    const QString label = QStringLiteral("step %1 \"%2\"").arg(step.id.value, step.title.english());
    return step.node ? QStringLiteral("%1 on %2").arg(label, step.node->value) : label;
}

void logVerdict(const run::RunState& state, const procedure::PlanStep& step,
                quorum::Verdict verdict, const Text& reason)
{
    qCInfo(log::gate).noquote() << QStringLiteral("%1 %2: %3. %4")
                                       .arg(state.id.value, stepLabel(step), toString(verdict),
                                            forLog(reason));
}

void logSteps(const procedure::Plan& plan, const run::RunState& before, const run::RunState& after)
{
    for (std::size_t index = 0; index < std::min(before.steps.size(), after.steps.size());
         ++index) {
        const run::StepProgress& now = after.steps[index];
        if (now.state == before.steps[index].state) {
            continue;
        }
        const procedure::PlanStep& step = plan.steps[index];
        if (step.kind == procedure::StepKind::Gate && now.state == run::StepState::Done) {
            logVerdict(after, step, quorum::Verdict::Yes, now.result);
        }
        qCInfo(log::run).noquote()
            << QStringLiteral("%1 %2: %3. %4")
                   .arg(after.id.value, stepLabel(step), toString(now.state), forLog(now.result))
                   .trimmed();
    }
}

/// The gate is asked in its own step, and again before each act that takes a node away.
void logGate(const procedure::Plan& plan, const run::RunState& before, const run::RunState& after)
{
    if (after.current < 0 || after.current >= std::ssize(plan.steps)) {
        return;
    }
    const auto current = static_cast<std::size_t>(after.current);
    const procedure::PlanStep& step = plan.steps[current];
    const bool takesAway = run::takesAway(step);
    const Text& missing = after.live.memory.missing;
    if (after.postponed.size() > before.postponed.size()) {
        qCInfo(log::gate).noquote() << QStringLiteral("%1: no. %2 is the leader and goes last.")
                                           .arg(after.id.value, after.postponed.back().value);
    } else if (after.attention && after.attention != before.attention
               && after.attention->reason() == run::PauseReason::GateRefused) {
        logVerdict(after, step, quorum::Verdict::No, after.attention->title);
    } else if (takesAway && after.steps[current].attempts > before.steps[current].attempts) {
        logVerdict(after, step, quorum::Verdict::Yes,
                   QStringLiteral("Checked again before sending."));
    } else if ((takesAway || step.kind == procedure::StepKind::Gate)
               && after.stage == run::Stage::Look && !missing.isEmpty()
               && missing != before.live.memory.missing) {
        logVerdict(after, step, quorum::Verdict::Unknown, missing);
    }
}

} // namespace

void logTransition(const procedure::Plan& plan, const run::RunState& before,
                   const run::Transition& transition)
{
    if (!log::run().isInfoEnabled()) {
        return;
    }
    const run::RunState& after = transition.state;
    const QString& id = after.id.value;
    if (const auto* command = transition.record
                                  ? std::get_if<run::event::Commanded>(&transition.record->body)
                                  : nullptr) {
        qCInfo(log::run).noquote() << QStringLiteral("%1 command %2 by %3")
                                          .arg(id, toString(command->command), command->by);
    }
    logSteps(run::planOf(plan, after), before, after);
    logGate(run::planOf(plan, after), before, after);
    if (after.phase != before.phase) {
        qCInfo(log::run).noquote()
            << QStringLiteral("%1 of %2: %3 -> %4")
                   .arg(id, plan.cluster.name, toString(before.phase), toString(after.phase));
    }
    if (after.attention && after.attention != before.attention) {
        qCWarning(log::run).noquote()
            << QStringLiteral("%1 needs attention (%2): %3")
                   .arg(id, after.attention->code, forLog(after.attention->title));
        if (after.attention->error) {
            log::failure(*after.attention->error);
        }
    }
    for (const run::Effect& effect : transition.effects) {
        if (run::isIntent(effect)) {
            qCInfo(log::run).noquote() << id << run::toText(effect);
        } else {
            qCDebug(log::poll).noquote() << id << run::toText(effect);
        }
    }
}

} // namespace quorate::service
