// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/procedure/Plan.h"

namespace quorate::procedure {

/// What a step does. It is derived from the step and never stored. Journals replay through it, so
/// another answer for an existing step needs an `EngineVersion`.
struct StepEffects {
    bool installs = false; ///< the target version
    /// It says `installs: true`. Other installations follow from their type, or are manual steps
    /// for nodes that are not on the target version, which a plan without a target can have too.
    bool declaresInstall = false;
    bool installsUpdates = false; ///< the online updates that the node has found
    bool restarts = false;        ///< the service or the host; the node is back with a new boot ID
    bool reboots = false;         ///< Quorate, not a person, restarts the host
    bool takesAway = false;       ///< the node, from its users
    bool handsOver = false;       ///< the leader's role
    bool backsUp = false;
    bool operator==(const StepEffects&) const = default;

    [[nodiscard]] bool changesSoftware() const { return installs || installsUpdates; }
};

[[nodiscard]] StepEffects effectsOf(const Act& work);
[[nodiscard]] StepEffects effectsOf(const StepTemplate& step);
[[nodiscard]] StepEffects effectsOf(const PlanStep& step);

} // namespace quorate::procedure
