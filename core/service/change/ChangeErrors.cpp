// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ChangeErrors.h"

#include "core/base/Refusal.h"

namespace quorate::service {

bool isNoAnswer(const Error& error)
{
    return error.kind == ErrorKind::Transport || error.kind == ErrorKind::Timeout;
}

bool isByGap(const Error& error) { return error.kind == ErrorKind::Cancelled && error.retryable; }

bool endsLooking(const Error& error)
{
    const bool passes = error.kind == ErrorKind::Conflict || error.kind == ErrorKind::Storage;
    return error.kind == ErrorKind::Tls || (error.kind == ErrorKind::Cancelled && !isByGap(error))
           || (isRefusal(error) && !passes);
}

bool mayPass(const Error& error)
{
    return isNoAnswer(error) || error.kind == ErrorKind::Server
           || error.code == QLatin1String("lease-contended");
}

bool isHeldByAnother(const Error& error)
{
    return error.kind == ErrorKind::Conflict && error.code != QLatin1String("lease-contended");
}

OperationStatus succeeded(const std::optional<OperationId>& id, const QString& message)
{
    return {.id = id.value_or(OperationId{}),
            .state = OperationStatus::State::Succeeded,
            .progress = 1,
            .message = message,
            .error = {}};
}

Error undoneError()
{
    return makeError(ErrorKind::Conflict, QStringLiteral("undone"),
                     Text::tr("It was done, but has been undone since"),
                     Text::tr("Find out why before you do it again"));
}

Error cutShortError()
{
    return makeError(ErrorKind::Timeout, QStringLiteral("cut-short"),
                     Text::tr("It was begun before, and cut short"));
}

QString ChangeWords::whom() const
{
    const std::optional<NodeId>& node = step.target.node;
    return !step.whom.isEmpty() ? step.whom : node ? node->value : Text::tr("the cluster");
}

/// Drains are the only acts that a platform can stop.
Error ChangeWords::stoppedError() const
{
    if (!step.canStop) {
        return makeError(ErrorKind::Cancelled, QStringLiteral("change-stopped"),
                         Text::tr("You stopped \"%1\"").arg(change.title));
    }
    if (step.byHand) {
        return makeError(
            ErrorKind::Cancelled, QStringLiteral("stopped-waiting"),
            Text::tr("You stopped waiting for %1").arg(whom()),
            Text::tr("Nothing was sent and nothing has to be undone; look at the node "
                           "yourself if you had begun"));
    }
    return makeError(
        ErrorKind::Cancelled, QStringLiteral("drain-stopped"),
        Text::tr("You stopped draining %1").arg(whom()),
        wasSent ? Text::tr("Pods that have moved stay where they are, and %1 takes no new "
                                 "work until it is resumed")
                      .arg(whom())
                : Text::tr("Nothing was sent and nothing has to be undone"));
}

/// Precondition must mean that nothing was sent. Completed steps stay done, and a retry does not
/// repeat them.
Error ChangeWords::explained(Error error) const
{
    const bool isOpen = !step.byHand && (hasBegun || isUnanswered);
    if (error.kind == ErrorKind::Precondition && (isOpen || done > 0)) {
        error.kind = ErrorKind::Conflict;
        if (isOpen && !hasBegun) {
            error.cure = Text::tr("A request was sent before and got no clear answer; look "
                                        "at %1 before you try again")
                             .arg(whom());
        }
    }
    if (done > 0) {
        const QString before = Text::tr("%1 of %2 steps were done and stay: the last was "
                                              "\"%3\"")
                                   .arg(done)
                                   .arg(change.steps.size())
                                   .arg(change.steps[std::size_t(done) - 1].title);
        error.cure = error.cure.isEmpty() ? before : error.cure + QStringLiteral(". ") + before;
    }
    return step.title == change.title ? error : error.withContext(step.title);
}

QString ChangeWords::endText(const Error& error) const
{
    const QString line = !wasSent || error.kind == ErrorKind::Precondition
                             ? Text::tr("%1: refused, nothing was sent: %2")
                         : step.byHand ? Text::tr("%1: not seen done, nothing was sent: %2")
                         : error.kind == ErrorKind::Cancelled ? Text::tr("%1: stopped: %2")
                                                              : Text::tr("%1: failed: %2");
    return line.arg(step.title, error.message);
}

} // namespace quorate::service
