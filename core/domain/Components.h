// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Observation.h"

namespace quorate {

/// A program of a system that has a package and a version of its own. The first of a system is its
/// main one, whose version is the node's.
struct Component {
    QString id{};
    Text title{};                  ///< empty: the name of its package stands for it
    ProcedureId procedure{};       ///< upgrades it from the hosts' repositories
    int seriesNumbers = 2;         ///< "latest" keeps this many numbers of the installed version
    Text otherSeries{};            ///< why no upgrade may leave the series; empty: one may
    ProcedureId seriesProcedure{}; ///< upgrades it to a newer series all the same; may be empty
    bool operator==(const Component&) const = default;
};
using Components = std::vector<Component>;

// Among a node's facts: the running version of each further component, and the installed version of
// the main one's package.
inline constexpr QLatin1String kComponentPrefix("component:");
inline constexpr QLatin1String kPackageVersionFact("host:package-version");

/// Empty if the node does not report it.
[[nodiscard]] inline QString factOf(const NodeSelf& self, const QString& name)
{
    const auto found = self.facts.find(name);
    return found == self.facts.end() ? QString() : found->second;
}

/// "4.0.7", or "4.0.7, postgresql 15.4" with further components. May be empty.
[[nodiscard]] inline QString versionsOfNode(const NodeSelf& self)
{
    QStringList parts;
    if (!self.version.isNull()) {
        parts.append(self.version.toString());
    }
    for (const auto& [name, version] : self.facts) {
        if (name.startsWith(kComponentPrefix)) {
            parts.append(name.mid(kComponentPrefix.size()) + u' ' + version);
        }
    }
    return parts.join(QStringLiteral(", "));
}

} // namespace quorate
