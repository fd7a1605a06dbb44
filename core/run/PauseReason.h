// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

#include <cstdint>

namespace quorate::run {

/// Why a run waits for a person. Each reason has a row in PauseReason.cpp, in this order.
enum class PauseReason : std::uint8_t {
    Paused,
    Interrupted,
    HandedOver,
    StartHeld,
    StartMissed,
    StartRefused,
    JournalFailed,
    LeaseHeld,
    LeaseLost,
    LeaseUnreachable,
    PlanOutdated,
    GateRefused,
    GateUnknown,
    ChecksFailed,
    PreflightFailed,
    NotWhole,
    InspectionSilent,
    NotRepaired,
    ServiceInterrupted,
    PointOfNoReturn,
    WarningsNotAccepted,
    NodeSilent,
    DrainUndone,
    PackageChanged,
    OperationFailed,
    OutcomeUnknown,
    JobLost,
    StillLeader,
    HostKeyChanged,
    LimitPassed,
    WrongVersion,
    TargetNotReached,
    VerificationFailed,
    ObligationUnverified,
    ObligationOpen,
    NotDone,
    ValueMissing,
    FactMissing,
    WindowClosed,
    OutageRefused,
    ConnectionLost,
    Manual, ///< only in a view: the run is not paused, but waits at a manual step
    Unknown ///< any other code, as in a colleague's record of a run; must be last
};

/// The choices at a pause, apart from overrides and cancelling. Offers.cpp has their texts.
enum class PauseOffers : std::uint8_t {
    Resume,
    NextStep,
    EnterValue,
    OverrunWindow,
    DecideCondition,
    Retry,
    RunAgain,
    AcceptWarnings,
    KeepWaiting,
    SettleOutcome,
    PassNoReturn,
    HandOverAgain,
    CheckVersion
};

struct PauseTraits {
    PauseReason reason = PauseReason::Unknown;
    const char* code = ""; ///< in JSON and in records, so it never changes
    /// %1: the name of the node or the cluster, %2: the step. Empty if the cause is the whole
    /// title.
    const char* title = "";
    const char* next = ""; ///< the safe next step; a manual step has its own instructions
    PauseOffers offers = PauseOffers::Resume;
    /// The work itself went wrong. A run that is ended during such a pause has failed.
    bool isFailure = false;
    bool isPlanned = false; ///< the plan or a person has asked for it
    /// A run that goes on unasked would stop for it again. Otherwise the pause is all that tells.
    bool recurs = true;
    bool goesOnByItself = false;     ///< it needs no operator once the coordinator is back
    bool mayLeaveToOperator = false; ///< a step that restores a node may be left to the operator
    bool isOfLease = false;
};

[[nodiscard]] const PauseTraits& pauseTraits(PauseReason reason);
[[nodiscard]] PauseReason pauseReasonOf(const QString& code);

} // namespace quorate::run
