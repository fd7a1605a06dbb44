// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"
#include "core/base/Time.h"
#include "core/domain/Enums.h"

#include <QStringList>

namespace quorate::quorum::detail {

/// A phrase in singular and plural: "is down" / "are down".
struct Predicate {
    QString one{};
    QString many{};
    bool operator==(const Predicate&) const = default;
};

/// What a node in this state is doing. `word` is the raw state, shown if it is unrecognised.
Predicate predicateOf(NodeState state, const QString& word);
/// Uses the same text for singular and plural.
Predicate same(const QString& text);

/// Why we get no data from a node. One that responds but rejects us is not called unreachable.
struct Silence {
    Predicate predicate{};
    QString ofAll{}; ///< the sentence for when it is true of every node
};
[[nodiscard]] Silence silenceOf(const std::optional<Error>& error);

/// "10:41:20 UTC": absolute, so that a text stays the same from one reading to the next.
QString clockText(TimePoint time);
/// "a", "a and b", "a, b and c".
QString joined(const QStringList& parts);
/// "one" … "seven", then digits. Seven: the most voters that are supported (etcd).
QString countWord(int count);
/// Capitalises the first letter.
QString capital(QString text);

} // namespace quorate::quorum::detail
