// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/change/Change.h"

namespace quorate::service {

// Classifies errors for a change (ChangeRun) and words its outcome for the user.

bool isNoAnswer(const Error& error);
bool isByGap(const Error& error);
/// Whether the request may have been carried out despite the error. That includes a node that is
/// temporarily unavailable, since it may have passed the request on.
bool leavesOutcomeOpen(const Error& error);
/// True if further polling is pointless until a person fixes the cause. Other errors say nothing
/// about the step, which continues.
bool endsLooking(const Error& error);
/// True if a failure to acquire the lease may be temporary, as during a leader election.
bool mayPass(const Error& error);
/// For errors from acquiring the lease. Contention does not count: our own renewal may cause it.
bool isHeldByAnother(const Error& error);
/// The error for a step that may have been started before a gap, or by a process that has exited.
Error cutShortError();
[[nodiscard]] Error undoneError(); ///< somebody reversed the act before we saw it end
OperationStatus succeeded(const std::optional<OperationId>& id, const Text& message);
/// Whether the activity entry `earlier` only says that a step was sent, and `later` is about it
/// too.
bool isSupersededBy(const Text& earlier, const Text& later);

/// How far a change got, and the messages for ending at that point.
struct ChangeWords {
    const Change& change;
    const ChangeStep& step;
    int done = 0; ///< steps before this one
    bool wasSent = false;
    bool hasBegun = false;     ///< the node has returned an operation id
    bool isUnanswered = false; ///< the last request got no definite response

    [[nodiscard]] QString whom() const; ///< empty: the whole cluster
    /// `ofNode` with the name as its argument, or `ofCluster`.
    [[nodiscard]] Text about(const Text& ofNode, const Text& ofCluster) const;
    [[nodiscard]] Error notReceivedError() const;
    [[nodiscard]] Error stoppedError() const;
    [[nodiscard]] Error timeoutError(Millis limit) const;
    [[nodiscard]] Text sendNote() const; ///< for the activity log, before each send
    [[nodiscard]] Error explained(Error error) const;
    [[nodiscard]] Text endText(const Error& error) const; ///< for the activity log
};

} // namespace quorate::service
