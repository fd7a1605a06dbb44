// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/run/detail/Captured.h"
#include "core/run/detail/Progress.h"

#include <algorithm>

namespace quorate::run {

using procedure::Plan;
using procedure::PlanStep;
using procedure::StepKind;

namespace {

/// True if no node may leave without a backup. A run that skipped it could not continue.
bool insistsOnBackup(const Plan& plan)
{
    return std::ranges::any_of(plan.checks, [](const procedure::CheckSpec& spec) {
        return spec.id == QLatin1String("backup-recent") && spec.severity == Severity::Error;
    });
}

/// True if skipping the step cannot harm quorum. skipConsequence describes the effect.
bool isSkippable(const Plan& plan, const RunState& state, const PlanStep& step)
{
    if (step.closesObligation) {
        return false;
    }
    switch (step.kind) {
    case StepKind::Checks:
    case StepKind::Gate: return false;
    case StepKind::WaitBack: return state.nodeOut != step.node;
    case StepKind::WaitAllReady:
    case StepKind::Manual: return true;
    case StepKind::Act: break;
    }
    if (detail::takesBackup(step) && insistsOnBackup(plan)) {
        return false;
    }
    // While the node is out after an install, it may need the reboot to come back.
    return !(detail::isReboot(step) && state.nodeOut == step.node) && !plan.steps.empty();
}

QString skipConsequence(const Plan& plan, const PlanStep& step)
{
    const QString node = step.node ? step.node->value : Text::tr("the cluster");
    if (detail::isInstall(step) && step.span != procedure::Span::Spread) {
        return Text::tr(
                   "%1 stays on its present version; versions are mixed until it is upgraded")
            .arg(node);
    }
    if (detail::takesBackup(step)) {
        return Text::tr("There is no backup to go back to. %1").arg(plan.undo).trimmed();
    }
    if (step.kind == StepKind::WaitAllReady) {
        return Text::tr(
            "The run goes on although not every node is ready; every gate is still asked");
    }
    return Text::tr("\"%1\" is left out on %2").arg(step.title, node);
}

/// Counts the upgraded nodes. Excludes a node that came back on its old version after the install,
/// which pauses the run.
int countUpgraded(const Plan& plan, const RunState& state)
{
    const bool isWrong = state.attention && state.attention->code == QLatin1String("wrong-version");
    const std::vector<NodeId> done = detail::doneNodes(plan, state);
    return static_cast<int>(std::ranges::count_if(done, [&](const NodeId& node) {
        const NodeRecord* record =
            isWrong && state.live.snapshot ? state.live.snapshot->node(node) : nullptr;
        return record == nullptr || !record->last
               || record->last->self.version == plan.targetVersion;
    }));
}

/// Whether a cancel still carries out the restart that follows an installation, even a failed one.
bool restartsWhenCancelled(const Plan& plan, const RunState& state, const NodeId& node)
{
    for (int index = state.current; index < static_cast<int>(plan.steps.size()); ++index) {
        const PlanStep& step = detail::stepAt(plan, index);
        if (step.node == node && step.kind == StepKind::WaitBack) {
            return false; // once the node is back, a cancel leaves out its later restarts
        }
        if (index > state.current && step.node == node && detail::restarts(step)
            && !detail::isInstall(step)) {
            return true;
        }
    }
    return false;
}

QString cancelConsequence(const Plan& plan, const RunState& state)
{
    QStringList parts;
    if (!state.nodesDown.empty()) {
        parts.append(Text::tr("The outage is ended first"));
    }
    if (state.nodeOut) {
        parts.append(
            Text::tr("%1 is brought back and waited for first").arg(state.nodeOut->value));
    }
    std::vector<NodeId> installed =
        state.nodesDown.empty() ? std::vector<NodeId>() : detail::doneNodes(plan, state);
    if (state.nodeOut && state.installedInHold) {
        installed = {*state.nodeOut};
    }
    for (const NodeId& node : installed) {
        if (restartsWhenCancelled(plan, state, node)) {
            parts.append(Text::tr("%1 is restarted, even if its installation has failed")
                             .arg(node.value));
        }
    }
    for (const ObligationView& obligation : state.obligations) {
        if (obligation.isOpen()) {
            parts.append(Text::tr("\"%1\" is undone").arg(obligation.text()));
        }
    }
    const int done = countUpgraded(plan, state);
    const auto all = static_cast<int>(plan.order.size());
    if (done > 0 && done < all) {
        parts.append(
            Text::tr("%1 of %2 nodes stay upgraded: versions are mixed").arg(done).arg(all));
    }
    if (parts.isEmpty()) {
        return Text::tr("Nothing more is sent; the cluster stays as it is");
    }
    return parts.join(QStringLiteral("; "));
}

CommandOffer cancelOffer(const Plan& plan, const RunState& state)
{
    return {RunCommand::Cancel, Text::tr("Cancel the run"), cancelConsequence(plan, state),
            state.nodeOut};
}

CommandOffer confirmOffer(const Plan& plan, const RunState& state)
{
    const auto* manual = std::get_if<act::Manual>(&*detail::stepAt(plan, state.current).act);
    return {.command = RunCommand::ConfirmDone,
            .title = Text::tr("It is done"),
            .consequence = manual != nullptr
                               ? detail::withValues(plan, state, state.current, manual->question)
                               : QString(),
            .asks = detail::valueAsked(plan, state)};
}

/// For pauses before a step, where only the operator can decide. Empty for any other.
std::vector<CommandOffer> decisionOffers(const Plan& plan, const RunState& state,
                                         const QString& code)
{
    if (code == QLatin1String("value-missing")) {
        return {
            {.command = RunCommand::ConfirmDone,
             .title = Text::tr("Use this value"),
             .consequence = Text::tr("The run continues with it, and your name is recorded"),
             .asks = detail::valueAsked(plan, state)}};
    }
    if (code != QLatin1String("window-closed") && code != QLatin1String("fact-missing")) {
        return {};
    }
    const PlanStep& step = detail::stepAt(plan, state.current);
    std::vector<CommandOffer> offers{
        {RunCommand::Resume, Text::tr("Check again"),
         Text::tr("Everything is looked at again before anything is sent")}};
    if (code == QLatin1String("window-closed")) {
        offers.push_back(
            {RunCommand::SkipStep, Text::tr("Continue outside the window"),
             Text::tr(
                 "This applies to the next node or outage only, and your name is recorded")});
        return offers;
    }
    offers.push_back({RunCommand::RetryStep, Text::tr("Carry it out"),
                      Text::tr("The step runs as if its condition were met")});
    if (!step.closesObligation) {
        offers.push_back({RunCommand::SkipStep, Text::tr("Skip \"%1\"").arg(step.title),
                          skipConsequence(plan, step)});
    }
    return offers;
}

/// One node that cannot be restored must not keep the others down.
bool mayLeaveToOperator(const RunState& state, const PlanStep& step, const QString& code)
{
    static const QStringList codes =
        QStringLiteral("operation-failed job-lost outcome-unknown node-silent connection-lost "
                       "limit-passed not-done")
            .split(u' ');
    return step.span != procedure::Span::None && codes.contains(code)
           && (step.closesObligation || state.returnTo == RunPhase::Cancelling);
}

std::vector<CommandOffer> problemOffers(const Plan& plan, const RunState& state)
{
    std::vector<CommandOffer> offers;
    const QString code = state.attention ? state.attention->code : QString();
    const bool ending = state.returnTo == RunPhase::Cancelling;
    const PlanStep* step = state.current >= 0 ? &detail::stepAt(plan, state.current) : nullptr;
    const auto add = [&offers](RunCommand command, const QString& title,
                               const QString& consequence) {
        offers.push_back(CommandOffer{command, title, consequence});
    };
    if (code == QLatin1String("operation-failed")) {
        if (step->act) {
            add(RunCommand::RetryStep, Text::tr("Retry \"%1\"").arg(step->title),
                commandIn(step->act) != nullptr
                    ? Text::tr("The action runs again from the start")
                    : Text::tr(
                        "It is asked whether it was done after all; only if not it is sent again"));
        }
        if (commandIn(step->act) != nullptr && detail::isInstall(*step)) {
            add(RunCommand::ConfirmDone, Text::tr("It was done"),
                Text::tr("Choose this only if you have completed the installation by hand. "
                               "The run goes on with the next step, which may reboot the node. The "
                               "running version is still verified, and your name is recorded"));
        }
        if (!ending && isSkippable(plan, state, *step)) {
            add(RunCommand::SkipStep, Text::tr("Skip \"%1\"").arg(step->title),
                skipConsequence(plan, *step));
        }
    } else if (code == QLatin1String("job-lost")) {
        add(RunCommand::RetryStep, Text::tr("Run it again"),
            detail::takesAway(*step)
                ? Text::tr("The action runs again from the start, after a new quorum check")
                : Text::tr("The action runs again from the start"));
        if (!detail::takesBackup(*step)) { // the backup of a lost job has not been downloaded
            add(RunCommand::ConfirmDone, Text::tr("It was done"),
                Text::tr(
                    "The run goes on as if the node had said so; your name is recorded"));
        }
    } else if (code == QLatin1String("warnings-not-accepted")) {
        add(RunCommand::Resume, Text::tr("Check again"),
            Text::tr("The checks run again"));
        add(RunCommand::SkipStep, Text::tr("Accept the warnings"),
            Text::tr("The run goes on anyway; your name is recorded"));
    } else if (code == QLatin1String("limit-passed")) {
        add(RunCommand::Resume, Text::tr("Wait again"),
            Text::tr("The limit starts anew; nothing is sent"));
        if (!ending && step->kind == StepKind::WaitAllReady) {
            add(RunCommand::SkipStep, Text::tr("Do not wait"), skipConsequence(plan, *step));
        }
    } else if (code == QLatin1String("outcome-unknown")) {
        add(RunCommand::Resume, Text::tr("Ask again"),
            Text::tr("Only asks; nothing is sent"));
        add(RunCommand::RetryStep, Text::tr("Retry \"%1\"").arg(step->title),
            Text::tr("It is asked whether it was done; only if not it is sent again"));
        add(RunCommand::ConfirmDone, Text::tr("It was done"),
            Text::tr("The run goes on as if the node had said so; your name is recorded"));
    } else {
        add(RunCommand::Resume, QStringLiteral("Resume"),
            code == QLatin1String("paused")
                ? Text::tr("Goes on with the next step")
                : Text::tr("Everything is looked at again before anything is sent"));
    }
    return offers;
}

std::vector<CommandOffer> whilePaused(const Plan& plan, const RunState& state)
{
    const QString code = state.attention ? state.attention->code : QString();
    std::vector<CommandOffer> offers = decisionOffers(plan, state, code);
    if (offers.empty()) {
        offers = problemOffers(plan, state);
    }
    if (state.current >= 0
        && mayLeaveToOperator(state, detail::stepAt(plan, state.current), code)) {
        offers.push_back(
            {RunCommand::SkipStep, Text::tr("Go on without this step"),
             Text::tr(
                 "The remaining steps are carried out. You have to complete this one by hand")});
    }
    if (state.returnTo == RunPhase::Cancelling) {
        offers.push_back(
            {RunCommand::Cancel, Text::tr("End now"),
             state.nodeOut
                 ? Text::tr("The run ends; %1 is left as it is").arg(state.nodeOut->value)
                 : Text::tr("The run ends and leaves everything as it is")});
    } else {
        offers.push_back(cancelOffer(plan, state));
    }
    return offers;
}

} // namespace

std::vector<CommandOffer> offersOf(const Plan& made, const RunState& state)
{
    const Plan& plan = planOf(made, state);
    std::vector<CommandOffer> offers;
    if (isEnded(state.phase) || state.phase == RunPhase::Ready) {
        return offers;
    }
    if (state.live.overlay && state.phase == RunPhase::Paused
        && state.live.overlay == state.attention) {
        return whilePaused(plan, state); // no coordinator, but the pause reason still holds
    }
    if (state.live.overlay) {
        offers.push_back({RunCommand::Resume, QStringLiteral("Resume"), state.live.overlay->next});
        if (state.live.overlay->code == QLatin1String("interrupted")) {
            if (state.stage == Stage::Ask) {
                offers.push_back(confirmOffer(plan, state));
            }
            offers.push_back(cancelOffer(plan, state));
        }
        return offers;
    }
    if (state.stage == Stage::Ask && state.phase != RunPhase::Paused
        && state.phase != RunPhase::Resuming) {
        offers.push_back(confirmOffer(plan, state));
        offers.push_back({RunCommand::ConfirmNotDone, Text::tr("It is not done"),
                          Text::tr("The run pauses")});
    }
    switch (state.phase) {
    case RunPhase::Paused: return whilePaused(plan, state);
    case RunPhase::Running: {
        const std::optional<NodeId> before = detail::nextToLeave(plan, state);
        offers.push_back({RunCommand::Pause,
                          before ? Text::tr("Pause before %1").arg(before->value)
                                 : Text::tr("Pause before the next step"),
                          state.nodeOut
                              ? Text::tr("%1 is brought back first").arg(state.nodeOut->value)
                              : Text::tr("The step at work is finished first")});
        offers.push_back(cancelOffer(plan, state));
        break;
    }
    case RunPhase::Pausing:
        offers.push_back({RunCommand::Resume, Text::tr("Do not pause"),
                          Text::tr("The run goes on")});
        offers.push_back(cancelOffer(plan, state));
        break;
    case RunPhase::Resuming: offers.push_back(cancelOffer(plan, state)); break;
    case RunPhase::Ready:
    case RunPhase::Cancelling:
    case RunPhase::Succeeded:
    case RunPhase::Failed:
    case RunPhase::Cancelled: break;
    }
    return offers;
}

} // namespace quorate::run
