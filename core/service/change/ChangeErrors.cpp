// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/service/change/ChangeErrors.h"

#include "core/base/Refusal.h"

namespace quorate::service {

bool isNoAnswer(const Error& error)
{
    return error.kind == ErrorKind::Transport || error.kind == ErrorKind::Timeout;
}

bool isByGap(const Error& error) { return error.kind == ErrorKind::Cancelled && error.retryable; }

bool leavesOutcomeOpen(const Error& error)
{
    return isNoAnswer(error) || isByGap(error)
           || (error.kind == ErrorKind::Server && error.retryable);
}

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

OperationStatus succeeded(const std::optional<OperationId>& id, const Text& message)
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
                     Text::tr("The action completed, but has since been reverted"),
                     Text::tr("Find out why before you repeat it"));
}

Error cutShortError()
{
    return makeError(ErrorKind::Timeout, QStringLiteral("cut-short"),
                     Text::tr("An earlier attempt was interrupted"));
}

} // namespace quorate::service
