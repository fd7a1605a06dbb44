// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/Change.h"
#include "core/store/Activity.h"

namespace quorate::service {

/// A line for the activity log, with the codes that readers decide by.
struct StepNote : Text {
    store::StepMark mark{};
};

/// How far a change got, and the messages for ending at that point.
struct ChangeWords {
    const Change& change;
    const ChangeStep& step;
    int done = 0; ///< steps before this one
    bool wasSent = false;
    bool hasBegun = false;     ///< the node has returned an operation id
    bool isUnanswered = false; ///< the last request got no definite response
    QString key{};             ///< the idempotency key of `step`

    [[nodiscard]] QString whom() const; ///< empty: the whole cluster
    /// `ofNode` with the name as its argument, or `ofCluster`.
    [[nodiscard]] Text about(const Text& ofNode, const Text& ofCluster) const;
    [[nodiscard]] Error notReceivedError() const;
    [[nodiscard]] Error stoppedError() const;
    [[nodiscard]] Error timeoutError(Millis limit) const;
    [[nodiscard]] Error explained(Error error) const;
    [[nodiscard]] StepNote sendNote() const; ///< before each send
    [[nodiscard]] StepNote doneNote() const;
    [[nodiscard]] StepNote endNote(const Error& error) const;

private:
    [[nodiscard]] StepNote note(const Text& line, store::StepOutcome outcome) const;
};

} // namespace quorate::service
