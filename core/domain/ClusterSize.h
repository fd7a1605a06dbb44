// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"
#include "core/base/Time.h"

#include <algorithm>

/// What is done differently in a cluster of many nodes (docs/limits.md).
namespace quorate {

inline constexpr std::size_t kSmallClusterMax = 16;

[[nodiscard]] constexpr bool isLargeCluster(std::size_t nodes) { return nodes > kSmallClusterMax; }

/// The least time between two routine polls of a host. It keeps a large cluster at about 30 polls a
/// second, but is short enough for the next response to arrive while the last one counts.
[[nodiscard]] constexpr Millis routinePollInterval(std::size_t nodes)
{
    constexpr Millis kPerNode{30};
    constexpr Millis kLongest = Seconds(9);
    return isLargeCluster(nodes) ? std::min(Millis(kPerNode * qint64(nodes)), kLongest) : Millis(0);
}

/// For how long the responses of a large cluster are collected, because judging them takes a walk
/// through all nodes.
[[nodiscard]] constexpr Millis collectingTime(std::size_t nodes)
{
    constexpr int kJudgementsPerRound = 10;
    return routinePollInterval(nodes) / kJudgementsPerRound;
}

/// "a, b, c". Of many nodes, it names the first and counts the rest.
[[nodiscard]] inline Text nodeSequence(const TextList& names)
{
    constexpr qsizetype kNamed = 5;
    if (!isLargeCluster(std::size_t(names.size()))) {
        return Text::join(names, ", ");
    }
    return Text::tr("%1 and %2 more")
        .arg(Text::join(names.first(kNamed), ", "), names.size() - kNamed);
}

[[nodiscard]] inline Text nodeSequence(const QStringList& names)
{
    return nodeSequence(verbatim(names));
}

/// "a, b and c", shortened in the same way.
[[nodiscard]] inline Text nodeList(const QStringList& names)
{
    return isLargeCluster(std::size_t(names.size())) ? nodeSequence(names) : Text::list(names);
}

} // namespace quorate
