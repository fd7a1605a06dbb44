// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/domain/Act.h"

namespace quorate::platform {

/// The outcome of an operation that was found by its key.
[[nodiscard]] inline ProbeOutcome outcomeOf(OperationStatus::State state)
{
    switch (state) {
    case OperationStatus::State::Running: return ProbeOutcome::Running;
    case OperationStatus::State::Succeeded: return ProbeOutcome::Done;
    case OperationStatus::State::Failed: return ProbeOutcome::Failed;
    }
    return ProbeOutcome::Unknown;
}

/// Turns a failed probe into the outcome `Unknown`. Errors that a person must fix first
/// (certificate, credentials, permissions, a bug) remain errors.
[[nodiscard]] inline Result<ProbeOutcome> softened(Result<ProbeOutcome> outcome)
{
    if (outcome) {
        return outcome;
    }
    switch (outcome.error().kind) {
    case ErrorKind::Transport:
    case ErrorKind::Timeout:
    case ErrorKind::Server:
    case ErrorKind::Protocol:
    case ErrorKind::NotFound:
    case ErrorKind::Conflict: return ProbeOutcome::Unknown;
    case ErrorKind::Tls:
    case ErrorKind::Cancelled:
    case ErrorKind::Unauthorized:
    case ErrorKind::Forbidden:
    case ErrorKind::Validation:
    case ErrorKind::Precondition:
    case ErrorKind::Storage:
    case ErrorKind::Internal: return outcome;
    }
    return outcome;
}

} // namespace quorate::platform
