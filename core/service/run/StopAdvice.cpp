// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/run/StopAdvice.h"

#include "core/base/TimeWords.h"

namespace quorate::service {
namespace {

/// Never one that overrules a failure or a check.
std::optional<run::RunCommand> commandToGoOn(const run::RunView& view, const QString& code)
{
    using enum run::RunCommand;
    for (const run::CommandOffer& offer : view.offers) {
        if (offer.command == Resume || offer.command == RetryStep
            || (offer.command == ConfirmDone && (offer.asks || code == u"manual"))) {
            return offer.command;
        }
    }
    return std::nullopt;
}

bool suspectsNewVersion(const run::RunView& view, const run::StopCause& cause, const QString& code)
{
    using enum run::StepPhase;
    const run::StepView* step = run::currentStep(view);
    if (step == nullptr || !view.rollsBack.isEmpty() || cause.isOfHost) {
        return false;
    }
    return code == u"verification-failed"
           || (code == u"operation-failed"
               && (cause.isOfService || step->phase == Install || step->phase == Restart
                   || step->phase == Verify));
}

} // namespace

StopAdvice adviceOnStop(const run::RunView& view, const run::StopCause& cause, bool canRollBack)
{
    using enum StopAdvice::Way;
    if (!view.attention) {
        return {};
    }
    const QString& code = view.attention->code;
    const auto command = commandToGoOn(view, code);
    if (canRollBack && suspectsNewVersion(view, cause, code)) {
        return {RollBack, command, Text::tr("Roll back, unless you have fixed the cause.")};
    }
    if (code == u"wrong-version" && !view.isEnding) {
        return {PlanAgain, command, view.attention->next};
    }
    return {command ? Command : None, command, view.attention->next};
}

Text overdueText(const run::RunView& view, TimePoint now)
{
    constexpr Millis kOverdueAfter = Seconds(30);
    const run::StepView* step = run::currentStep(view);
    if (step == nullptr || view.attention) {
        return {};
    }
    const Millis spent = now - step->busySince.value_or(now);
    return spent > step->expected + std::max(step->expected / 2, kOverdueAfter)
               ? Text::tr("This step is slower than expected: %1 instead of %2")
                     .arg(durationWords(spent), durationWords(step->expected))
               : Text();
}

} // namespace quorate::service
