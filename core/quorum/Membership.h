// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/quorum/Quorum.h"

namespace quorate::quorum {

/// A node that could join the cluster, as the cluster sees it.
struct Candidate {
    NodeId id{};
    QString name{};
    QString address{};
    Version version{};
    bool ready = false;
    std::optional<bool> sameProducts{}; ///< and the same version; nullopt: not reported
    bool learns = false; ///< already receives the cluster's data; only needs promotion to voter
    Text difference{};   ///< if the products differ, a clause that says how; may be empty
    bool isHost = false; ///< of a system definition, which checks it and moves its data aside
    bool operator==(const Candidate&) const = default;
};

/// The state of the cluster after one step of a membership change, assuming nothing fails.
struct MemberMoment {
    Text when{}; ///< "After removing node-3"
    int voters = 0;
    int ready = 0;
    int majority = 0;
    [[nodiscard]] int margin() const { return ready - majority; }
    Text sentence{}; ///< as Sentence::text
    bool operator==(const MemberMoment&) const = default;
};

/// The result of checking one caution from the vendor's documentation. No: the change is refused.
/// Unknown: it cannot be checked from here, or a person must decide.
struct MemberCheck {
    Text title{};
    Verdict verdict = Verdict::Yes;
    Text text{};
    bool isRisk = false; ///< data will be lost
    bool operator==(const MemberCheck&) const = default;
};

struct MemberForecast {
    std::vector<MemberMoment> moments{}; ///< the current state first
    std::vector<MemberCheck> checks{};
    /// The texts of the checks that say No, without a final full stop; empty if allowed.
    [[nodiscard]] Text refusal() const;
    bool operator==(const MemberForecast&) const = default;
};

/// Forecasts adding `newcomer` and removing `leaving`. If both are given, the removal comes first,
/// as the vendor requires for replacements. Source: docs/domain.md.
[[nodiscard]] MemberForecast forecastMembers(const ClusterSnapshot& snapshot, TimePoint now,
                                             const std::optional<NodeId>& leaving,
                                             const std::optional<Candidate>& newcomer,
                                             const Policy& policy = {});

/// Forecasts that a member discards its data and copies the leader's.
[[nodiscard]] MemberForecast forecastReinitialising(const ClusterSnapshot& snapshot, TimePoint now,
                                                    const NodeId& node);

} // namespace quorate::quorum
