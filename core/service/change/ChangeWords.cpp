// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ChangeWords.h"

#include "core/service/change/ChangeErrors.h"

namespace quorate::service {

QString ChangeWords::whom() const
{
    return step.whom.isEmpty() ? step.target.node.value_or(NodeId{}).value : step.whom;
}

Text ChangeWords::about(const Text& ofNode, const Text& ofCluster) const
{
    return whom().isEmpty() ? ofCluster : ofNode.arg(whom());
}

Error ChangeWords::timeoutError(Millis limit) const
{
    const bool isRollout = step.act && std::holds_alternative<act::Redeploy>(*step.act);
    const Text message = isRollout ? Text::tr("\"%1\" has made no progress for %2")
                                   : Text::tr("\"%1\" timed out after %2");
    return makeError(ErrorKind::Timeout, QStringLiteral("limit-passed"),
                     message.arg(step.title, toDurationText(limit)),
                     !step.remedy.isEmpty() ? Text()
                     : isRollout
                         ? Text::tr("Check the workload. The rollout may still be running")
                         : about(Text::tr("Check %1. The action may still be running"),
                                 Text::tr("Check the cluster. The action may still be running")));
}

Error ChangeWords::notReceivedError() const
{
    return makeError(ErrorKind::Transport, QStringLiteral("not-sent"),
                     about(Text::tr("%1 never received the request"),
                           Text::tr("The cluster never received the request")),
                     Text::tr("Check the network connection and try again"));
}

/// Drains are the only acts that a platform can stop.
Error ChangeWords::stoppedError() const
{
    if (!step.canStop) {
        return makeError(ErrorKind::Cancelled, QStringLiteral("change-stopped"),
                         Text::tr("You stopped \"%1\"").arg(change.title));
    }
    if (step.byHand) {
        return makeError(ErrorKind::Cancelled, QStringLiteral("stopped-waiting"),
                         Text::tr("You stopped waiting for %1").arg(whom()),
                         Text::tr("Nothing was sent, so there is nothing to undo. If you had "
                                  "already started, check the node"));
    }
    return makeError(ErrorKind::Cancelled, QStringLiteral("drain-stopped"),
                     Text::tr("You stopped draining %1").arg(whom()),
                     wasSent ? Text::tr("Pods that have already moved stay where they are. %1 "
                                        "accepts no new work until you return it to service")
                                   .arg(whom())
                             : Text::tr("Nothing was sent, so there is nothing to undo"));
}

/// Precondition must mean that nothing was sent. Completed steps stay done, and a retry does not
/// repeat them.
Error ChangeWords::explained(Error error) const
{
    const bool isOpen = !step.byHand && (hasBegun || isUnanswered);
    if (error.kind == ErrorKind::Precondition && (isOpen || done > 0)) {
        error.kind = ErrorKind::Conflict;
        if (isOpen && !hasBegun) {
            error.cure = about(
                Text::tr("An earlier request got no clear response. Check %1 before you try again"),
                Text::tr("An earlier request got no clear response. Check the cluster before you "
                         "try again"));
        }
    }
    if (isUnanswered && !hasBegun && !step.byHand && leavesOutcomeOpen(error)
        && error.code != QLatin1String("limit-passed") && error.code != QLatin1String("not-sent")) {
        error.cure = Text::join({Text::tr("The request got no response, so it may have been "
                                          "carried out. Check the result before you try again"),
                                 error.cure},
                                ". ");
    }
    if (done > 0) {
        const Text where =
            error.kind == ErrorKind::Cancelled
                ? Text::tr("The change stopped after step %1 of %2, \"%3\"")
                      .arg(done, change.steps.size(), change.steps[std::size_t(done) - 1].title)
                : Text::tr("The change stopped at step %1 of %2")
                      .arg(done + 1, change.steps.size());
        error.cure =
            Text::join({where, Text::tr("Completed steps were not rolled back"), error.cure}, ". ");
    }
    if (error.kind != ErrorKind::Precondition && error.kind != ErrorKind::Cancelled) {
        error.cure = Text::join({error.cure, step.remedy}, ". ");
    }
    const bool isNamed = step.title == change.title || error.code == QLatin1String("limit-passed");
    return isNamed ? error : error.withContext(step.title);
}

StepNote ChangeWords::note(const Text& line, store::StepOutcome outcome) const
{
    return {line, {key, outcome}};
}

StepNote ChangeWords::sendNote() const
{
    if (step.byHand) {
        return note(Text::tr("%1: waiting for the operator to do it manually").arg(step.title),
                    store::StepOutcome::Other);
    }
    if (wasSent) {
        return note(Text::tr("%1: sent again").arg(step.title), store::StepOutcome::Other);
    }
    return step.logsTitleOnly
               ? note(Text::layout("%1").arg(step.title), store::StepOutcome::Other)
               : note(Text::tr("%1: sent").arg(step.title), store::StepOutcome::Sent);
}

StepNote ChangeWords::doneNote() const
{
    return note(Text::tr("%1: done").arg(step.title), store::StepOutcome::Done);
}

StepNote ChangeWords::endNote(const Error& error) const
{
    const auto say = [&](const Text& line, store::StepOutcome outcome) {
        return note(line.arg(step.title, error.message), outcome);
    };
    if (!wasSent || error.kind == ErrorKind::Precondition) {
        return say(Text::tr("%1: refused, nothing was sent: %2"), store::StepOutcome::Refused);
    }
    if (step.byHand) {
        return say(Text::tr("%1: completion not confirmed, nothing was sent: %2"),
                   store::StepOutcome::Other);
    }
    return error.kind == ErrorKind::Cancelled
               ? say(Text::tr("%1: stopped: %2"), store::StepOutcome::Stopped)
               : say(Text::tr("%1: failed: %2"), store::StepOutcome::Failed);
}

} // namespace quorate::service
