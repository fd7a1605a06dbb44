// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

#include <stop_token>

namespace quorate::simulate {

/// Faults that can be injected into a simulated run.
enum class FaultKind {
    NeverReturns,
    ReturnsOld,
    VerifyFails,
    OperationFails,
    Unreachable, ///< for a while
    DiskFull,
    PeerDies, ///< another voter fails by itself
    LeaderMoves,
    AnswerLost,        ///< the act was performed, but its response was lost
    CoordinatorKilled, ///< at a journal record; resumed from the prefix
    JobLost,      ///< a job ends without recording a result; it may or may not have taken effect
    NotServing,   ///< it comes back ready, but serves no client
    CannotStart,  ///< its configuration on disk is broken, so it would not come back
    LosesService, ///< another service on its host does not come back
    NoOutput      ///< an action does not print the value that is to be captured
};
QString toString(FaultKind kind);

struct Options {
    int runs = 200;
    quint64 seed = 1;
    int faultsMax = 2; ///< per run
    bool enumerate =
        true; ///< up to 7 nodes: every single fault at every step first, then seeded samples
};

struct Violation {
    /// "below-majority", "two-out", "acted-twice" and the others in README.md
    QString invariant;
    quint64 seed = 0;
    QString trace;   ///< the shortest run found that shows it, as text
    Text sentence{}; ///< what would go wrong, and when
    bool operator==(const Violation&) const = default;
};

struct Summary {
    int runs = 0;
    int succeeded = 0;
    int waitedForPerson = 0; ///< ended in a pause that a person has to resolve
    int failed = 0;
    int marginLowest = 0; ///< ready − majority, over all runs in which no other voter fails
    int marginLowestWithFaults = 0;
    Millis durationExpected{0}; ///< of the run without faults
    Millis durationP90{0};
    std::vector<Violation> violations; ///< empty = safe
    Text sentence;                     ///< the result, for people
    Text stop{}; ///< why the run without a fault was not simulated to a success; else empty
    bool cannotSucceed =
        false; ///< that run stops or fails; false if the simulation itself ends early
    bool operator==(const Summary&) const = default;
};

/// Drives core/run against a model cluster and clock. Same plan and seed → same summary. Blocking;
/// for a pool thread.
[[nodiscard]] Summary simulate(const procedure::Plan& plan, const Options& options,
                               std::stop_token stop = {});

/// Simulates the run without a fault, then with an even sample of the single faults that the
/// cluster could report. The amount of work is fixed, so the verdict is the same on every computer,
/// and takes about a second at any cluster size. Blocking.
[[nodiscard]] Summary simulateForAdmission(const procedure::Plan& plan,
                                           const std::stop_token& stop = {});

} // namespace quorate::simulate
