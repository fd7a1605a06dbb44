// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/Change.h"

namespace quorate::service {

// What an error means for a change (ChangeRun), and how its end is put to a person.

bool isNoAnswer(const Error& error);
bool isByGap(const Error& error);
/// No use in looking again: a person must mend it first. Anything else says nothing of the step,
/// which goes on.
bool endsLooking(const Error& error);
/// Of taking the lease: it may be granted in a moment. Whoever has just lost its leader elects
/// another.
bool mayPass(const Error& error);
/// Of taking the lease. Contended is what our own renewal may have changed just then.
bool isHeldByAnother(const Error& error);
/// Of what may have been begun, by a program that has gone or before a gap.
Error cutShortError();

/// How far a change has come, and the words for ending there.
struct ChangeWords {
    const Change& change;
    const ChangeStep& step;
    int done = 0; ///< steps before this one
    bool wasSent = false;
    bool hasBegun = false;     ///< the node has named an operation
    bool isUnanswered = false; ///< the last request got no certain answer

    [[nodiscard]] QString whom() const;
    [[nodiscard]] Error stoppedError() const;
    [[nodiscard]] Error explained(Error error) const;
    [[nodiscard]] QString endText(const Error& error) const; ///< for the activity
};

} // namespace quorate::service
