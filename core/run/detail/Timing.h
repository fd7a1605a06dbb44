// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterTraits.h"
#include "core/procedure/Plan.h"

#include <algorithm>

namespace quorate::run::detail {

// Vendor durations shrink with a practice cluster's speed, but network delays do not. So each
// duration has a minimum.

/// A fresh poll of all nodes must be complete and conclusive within this time. Our own choice: four
/// rounds of the 15 s that an answer may take (docs/limits.md).
constexpr Millis kLookLimit = Seconds(60);
constexpr Millis kLookLimitMin = Seconds(20);
/// Minimum time to keep probing for the outcome of an unanswered act. Our own choice: the 5 min
/// that MSS needs to notice a lost node (docs/domain.md).
constexpr Millis kProbeLimit = std::chrono::minutes(5);
constexpr Millis kProbeLimitMin = Seconds(30);
/// For steps whose plan has no limit. Source: docs/limits.md, node wait after reboot.
constexpr Millis kStepLimitDefault = std::chrono::minutes(15);
constexpr Millis kStepLimitMin = Seconds(15);
/// Poll interval for operations, probes and the lease. Source: docs/limits.md, node poll.
constexpr Millis kPoll = Seconds(2);
constexpr Millis kPollMin = Millis(250);

/// How long a connection that cannot be reopened may be silent before the run pauses. Our own
/// choice: three poll timeouts.
constexpr Millis kHeldSilenceMax = Seconds(30);

/// How long the other nodes may take to follow a new leader. Our own choice; below kLookLimit.
constexpr Millis kSettleLimit = Seconds(30);

/// How long a host's inspection may take, and how long its other clusters may take to recover.
constexpr Millis kInspectLimit = std::chrono::minutes(10);
/// How long services, ports and mounts may take to appear once their node is back.
constexpr Millis kSlowStartGrace = Seconds(30);

/// How long before the end of a stabilisation the next host's checks may begin.
constexpr Millis kEarlyCheckLead = Seconds(4);
/// How long after their beginning the result of those checks counts (docs/limits.md).
constexpr Millis kEarlyCheckAgeMax = Seconds(6);
/// How long the lasting checks count in the pause before an outage (docs/limits.md).
constexpr Millis kLastingCheckAgeMax = std::chrono::hours(1);

/// Jobs often take under a second, and a held connection makes a poll cheap.
constexpr Millis kPollOfJobs = Millis(500);

inline Millis scaled(Millis nominal, double speed, Millis least)
{
    return std::max(
        Millis(static_cast<qint64>(static_cast<double>(nominal.count()) / std::max(speed, 1.0))),
        least);
}
inline Millis lookLimit(const procedure::Plan& plan)
{
    return scaled(kLookLimit, plan.speed, kLookLimitMin);
}
inline Millis pollPause(const procedure::Plan& plan)
{
    return traitsOf(plan.cluster).runsJobs ? kPollOfJobs : scaled(kPoll, plan.speed, kPollMin);
}
inline Millis stepLimit(const procedure::Plan& plan, const procedure::PlanStep& step)
{
    return step.limit > Millis(0) ? step.limit
                                  : scaled(kStepLimitDefault, plan.speed, kStepLimitMin);
}

} // namespace quorate::run::detail
