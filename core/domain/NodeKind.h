// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Ids.h"

#include <map>

namespace quorate {

inline constexpr QLatin1String kOrdinaryKind("member");

/// The HostKind of one node. Observations and plans carry it, so that they need no definition.
struct NodeKind {
    QString id = kOrdinaryKind;
    bool isVoter = true;
    bool isUpgraded = true;
    bool operator==(const NodeKind&) const = default;

    /// "witness not-upgraded", "learner non-voter": for plans and journals.
    [[nodiscard]] QString toString() const
    {
        return id + QLatin1String(isVoter ? "" : " non-voter")
               + QLatin1String(isUpgraded ? "" : " not-upgraded");
    }
    [[nodiscard]] static NodeKind parse(const QString& text)
    {
        return {text.section(u' ', 0, 0), !text.contains(QLatin1String(" non-voter")),
                !text.contains(QLatin1String(" not-upgraded"))};
    }
};
using NodeKinds = std::map<NodeId, NodeKind>; ///< without the ordinary members

[[nodiscard]] inline const NodeKind& kindOf(const NodeKinds& kinds, const NodeId& node)
{
    static const NodeKind ordinary;
    const auto found = kinds.find(node);
    return found == kinds.end() ? ordinary : found->second;
}

} // namespace quorate
