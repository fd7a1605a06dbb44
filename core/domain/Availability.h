// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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
    bool operator==(const AvailabilityRule&) const = default;

    /// How many of `nodes` must have the role.
    [[nodiscard]] int needed(int nodes) const;
    /// "majority", "at-least 2 front end", "exactly-one primary": for plans and journals.
    [[nodiscard]] QString toString() const;
    [[nodiscard]] static std::optional<AvailabilityRule> parse(const QString& text);
};

/// All rules must hold. A platform without a system definition has none, and needs a majority.
using AvailabilityRules = std::vector<AvailabilityRule>;

/// Whether a majority of voters is all that counts. Only then do texts speak of voters.
[[nodiscard]] bool countsVoters(const AvailabilityRules& rules);
/// The fewest ready nodes, out of `nodes`, with which every rule can hold.
[[nodiscard]] int nodesNeeded(const AvailabilityRules& rules, int nodes);
/// The ExactlyOne rule, or null.
[[nodiscard]] const AvailabilityRule* ownerRule(const AvailabilityRules& rules);

} // namespace quorate
