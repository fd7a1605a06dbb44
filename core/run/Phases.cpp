// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/Phases.h"

#include "core/run/detail/Progress.h"

#include <algorithm>

namespace quorate::run {
namespace {

using procedure::PlanStep;
using procedure::StepKind;

template <typename... Acts>
bool performsOneOf(const PlanStep& step)
{
    return step.act && (std::holds_alternative<Acts>(*step.act) || ...);
}

/// Nullopt for a step that only supports the phase in which it stands.
std::optional<StepPhase> phaseByItself(const PlanStep& step)
{
    if (step.kind == StepKind::Checks || step.kind == StepKind::Gate) {
        return StepPhase::Check;
    }
    if (step.kind == StepKind::WaitBack || step.kind == StepKind::WaitAllReady
        || performsOneOf<act::Resume>(step)) {
        return StepPhase::Verify;
    }
    const procedure::StepEffects effects = effectsOf(step);
    if (effects.changesSoftware()) {
        return StepPhase::Install;
    }
    if (effects.restarts) {
        return StepPhase::Restart;
    }
    if (performsOneOf<act::Drain, act::Cordon>(step) || effects.handsOver) {
        return StepPhase::Drain;
    }
    const act::Command* command = commandIn(step.act);
    const bool onlyLooks = step.isProof || performsOneOf<act::LookForUpdates>(step)
                           || (command != nullptr && command->run.isEmpty());
    return onlyLooks ? std::nullopt : std::optional(StepPhase::Own);
}

/// Repeated checks and rounds of late updates do not lead back to an earlier phase.
bool staysIn(StepPhase current, const PlanStep& step)
{
    const std::optional<StepPhase> own = phaseByItself(step);
    const bool isRepetition = own == StepPhase::Check
                              || step.when == procedure::When::UpdatesAvailable
                              || step.when == procedure::When::RebootNeeded;
    return !own || (isRepetition && own != StepPhase::Own && own < current);
}

} // namespace

std::vector<StepPhase> phasesOf(const procedure::Plan& plan)
{
    const auto lastBack =
        std::find_if(plan.steps.rbegin(), plan.steps.rend(), [](const PlanStep& step) {
            return step.kind == StepKind::WaitBack || step.endsSpan() || step.takesVoterAway
                   || effectsOf(step).installs;
        });
    const auto finish = lastBack == plan.steps.rend() ? plan.steps.end() : lastBack.base();
    std::vector<StepPhase> phases;
    for (auto step = plan.steps.begin(); step != finish; ++step) {
        const bool continues = !phases.empty() && std::prev(step)->node == step->node;
        const StepPhase current = continues ? phases.back() : StepPhase::Own;
        phases.push_back(staysIn(current, *step) ? current
                                                 : phaseByItself(*step).value_or(StepPhase::Own));
    }
    phases.resize(plan.steps.size(), StepPhase::Finish);
    return phases;
}

} // namespace quorate::run
