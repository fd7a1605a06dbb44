// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/NodeKind.h"

#include <QStringList>

#include <optional>
#include <vector>

namespace quorate {

/// A condition under which a system serves its users (docs/guide/systems.md).
struct AvailabilityRule {
    enum class Kind { Majority, AtLeast, ExactlyOne };

    Kind kind = Kind::Majority;
    /// The role that is counted; empty: every ready node. For ExactlyOne, which counts leaders, it
    /// is the system's word for one: "primary".
    QString role{};
    int count = 1;       ///< for AtLeast
    QStringList kinds{}; ///< the kinds of host that it counts; empty: every voter
    int hostsMin = 0;    ///< with fewer hosts to count, the rule is void
    bool operator==(const AvailabilityRule&) const = default;

    /// For ExactlyOne: whether such a host can take over.
    [[nodiscard]] bool counts(const NodeKind& host) const;
    /// How many of all `nodes` it counts. A rule that names kinds and counts no node is void.
    [[nodiscard]] int counted(int nodes, const NodeKinds& hosts) const;
    /// How many of `nodes` must have the role.
    [[nodiscard]] int needed(int nodes) const;
    /// "majority", "at-least 2 front end", "exactly-one primary [kinds: member]": for plans and
    /// journals.
    [[nodiscard]] QString toString() const;
    [[nodiscard]] static std::optional<AvailabilityRule> parse(const QString& text);
};

/// All rules must hold. A platform without a system definition has none, and needs a majority.
using AvailabilityRules = std::vector<AvailabilityRule>;

/// Whether a majority of voters is all that counts. Only then do texts speak of voters.
[[nodiscard]] bool countsVoters(const AvailabilityRules& rules);
/// The fewest ready nodes, out of `nodes`, with which every rule can hold. `unlisted` more
/// voters count for `votersRule`.
[[nodiscard]] int nodesNeeded(const AvailabilityRules& rules, int nodes,
                              const NodeKinds& hosts = {}, int unlisted = 0);
/// Without the void rules. If all are void, a majority of voters is needed.
[[nodiscard]] AvailabilityRules rulesInForce(AvailabilityRules rules, int nodes,
                                             const NodeKinds& hosts, int unlisted);
/// The rule that counts the hosts which a poll's `voters` refers to.
[[nodiscard]] AvailabilityRule votersRule(const AvailabilityRules& rules);
/// Whether the host is included in "2 of 3 voters ready" or, with other rules, "nodes ready".
[[nodiscard]] bool isInTotal(const AvailabilityRules& rules, const NodeKind& host);
/// The ExactlyOne rule, or null.
[[nodiscard]] const AvailabilityRule* ownerRule(const AvailabilityRules& rules);

} // namespace quorate
