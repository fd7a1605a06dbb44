// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate::service::states {

// The states of store::Incident that we assign, rather than ones a node reports.
inline constexpr QLatin1String kReady("ready");
inline constexpr QLatin1String kServing("serving");
inline constexpr QLatin1String kDown("down");
inline constexpr QLatin1String kCutOff("cut off");
inline constexpr QLatin1String kLost("lost");
/// Like kLost, where voters do not count.
inline constexpr QLatin1String kRuleBroken("rule broken");
/// The cluster has quorum, but a problem, which is kept as Incident::seenBy.
inline constexpr QLatin1String kNotServing("not serving");
inline constexpr QLatin1String kDegraded("degraded");
inline constexpr QLatin1String kSilent("out of reach");
/// It was reached, but could not be queried.
inline constexpr QLatin1String kUnknown("unknown");
/// Ends the outage of a learner or removed node.
inline constexpr QLatin1String kNoVoter("non-voter");
/// An event, not a state: the node has become the leader. Incident::seenBy is the sentence, and
/// the cluster had no leader from Incident::knownUntil at the earliest.
inline constexpr QLatin1String kNewLeader("new-leader");

inline bool isUncertain(const QString& state) { return state == kSilent || state == kUnknown; }

inline bool cutsUsersOff(const QString& state)
{
    return state == kLost || state == kRuleBroken || state == kNotServing;
}

inline bool isGood(const QString& state)
{
    return state == kReady || state == kServing || state == kNoVoter;
}

/// A cluster may be degraded for days, which must not count as part of another outage.
inline bool endsOutage(const QString& state) { return isGood(state) || state == kDegraded; }

} // namespace quorate::service::states
