// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/Machine.h"

namespace quorate::run::detail {

/// The safeguards of a run. Each has a switch, so that the simulator's tests can show that its
/// absence would be detected. Production code calls run::step, which enables them all. Use this
/// header only in core/run, core/simulate and tests.
struct Guards {
    bool gate = true;         ///< a node leaves only after a Yes
    bool gateFresh = true;    ///< … based on observations that were requested for it
    bool gateAgain = true;    ///< … asked again directly before each act that takes a voter away
    bool waitBack = true;     ///< the next node waits until this one is back
    bool versionCheck = true; ///< back means: on the target version
    bool probeBeforeResend = true; ///< an unanswered act is probed, not resent
    bool leaderLast = true;
    bool oneAtATime = true;
    bool journalFirst = true; ///< for drivers: durable before the effect
    bool limits = true;       ///< every wait ends
    bool rules = true;        ///< the gate counts the roles of availability rules
    bool handover = true;     ///< a leader leaves only after its handover has taken effect
    bool outageEnds = true;   ///< the run leaves an outage only when every node is back
    bool restores = true;     ///< a cancelled run closes its obligations
    bool values = true;       ///< a missing value pauses the run
    bool window = true;       ///< nothing is begun outside the maintenance window
    bool service = true;      ///< a node that is ready must also serve
    bool preflight = true;    ///< a node is disturbed only if it can come back
    bool earlyFresh =
        true;            ///< … by an early check only if that is recent, and nothing came between
    bool whole = true;   ///< the next node waits until nothing is missing on this one
    bool inTurn = true;  ///< only an action that allows it starts before its step is reached
    bool records = true; ///< … and is then recorded as started
    bool together = true; ///< the nodes of a batch wait for each other's checks and cordons
    bool undoes = true;   ///< a failure in an outage that can be undone does not wait for a person
};

[[nodiscard]] Transition stepWith(const Guards& guards, const procedure::Plan& plan, RunState state,
                                  const RunEvent& occurred);

/// A Transition without the state.
struct Reaction {
    std::vector<Effect> effects;
    std::optional<RunEvent> record;
    bool accepted = true;
};
/// Like stepWith, but updates the state in place.
Reaction react(const Guards& guards, const procedure::Plan& plan, RunState& state,
               const RunEvent& occurred);

} // namespace quorate::run::detail
