// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"
#include "core/base/Time.h"
#include "core/domain/Enums.h"

#include <QStringList>

namespace quorate::quorum::detail {

/// A statement about one node or several. The sources are marked with QT_TRANSLATE_NOOP; "%1"
/// stands for the names and "%2" for `detail`. Cheap to create and compare.
struct Predicate {
    const char* one = "";
    const char* many = "";
    QString detail{};
    [[nodiscard]] Text about(const QStringList& names) const;
    bool operator==(const Predicate&) const = default;
};

/// What a node in this state is doing. `word` is the raw state, shown if it is unrecognised.
Predicate predicateOf(NodeState state, const QString& word);

/// Why we get no data from a node. One that responds but rejects us is not called unreachable.
struct Silence {
    Predicate predicate{};
    const char* ofAll = ""; ///< the source of the sentence for when it is true of every node
};
[[nodiscard]] Silence silenceOf(const std::optional<Error>& error);

/// "10:41:20 UTC": absolute, so that a text stays the same from one reading to the next.
QString clockText(TimePoint time);
/// "3 of 3 voters ready". Unless `isProven`, there may be more voters.
Text votersReady(int ready, int voters, bool isProven);
/// "Quorum needs 2".
Text quorumNeeds(int majority);
/// "The cluster tolerates 1 failure", for a cluster that has quorum.
Text toleranceText(int margin, bool isDegraded);

} // namespace quorate::quorum::detail
