// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/StepEffects.h"

namespace quorate::procedure {
namespace {

/// What a template and a planned step have in common.
template <typename Step>
StepEffects effectsOfStep(const Step& step, bool takesAway)
{
    StepEffects effects = step.act ? effectsOf(*step.act) : StepEffects{};
    effects.takesAway = effects.takesAway || takesAway;
    if (step.kind == StepKind::Manual) {
        // If the platform cannot install, a manual step with the same condition takes its place.
        effects.installs = step.guide.installs.value_or(step.when == When::NotOnTarget);
        effects.declaresInstall = step.guide.installs.value_or(false);
        effects.restarts = step.guide.restarts;
    }
    return effects;
}

} // namespace

StepEffects effectsOf(const Act& work)
{
    using Restarts = act::Command::Restarts;
    if (const auto* command = std::get_if<act::Command>(&work)) {
        return {.installs = command->installs,
                .declaresInstall = command->installs,
                .restarts = command->restarts != Restarts::Nothing,
                .reboots = command->restarts == Restarts::Host,
                .takesAway = takesVoterAway(work),
                .handsOver = command->handsOver,
                .backsUp = !command->backup.isEmpty()};
    }
    const bool reboots = std::holds_alternative<act::Reboot>(work);
    return {.installs = std::holds_alternative<act::InstallPackage>(work),
            .installsUpdates = std::holds_alternative<act::InstallUpdates>(work),
            .restarts = reboots,
            .reboots = reboots,
            .takesAway = takesVoterAway(work),
            .backsUp = std::holds_alternative<act::TakeBackup>(work)};
}

StepEffects effectsOf(const StepTemplate& step) { return effectsOfStep(step, step.takesNodeAway); }

StepEffects effectsOf(const PlanStep& step) { return effectsOfStep(step, step.takesVoterAway); }

} // namespace quorate::procedure
