// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"

namespace quorate::procedure {

/// A value that a run captures from an action's output or from the operator.
struct ValueSpec {
    QString id{};
    Text title{};
    QString
        format{}; ///< a regular expression for the whole value; empty: any text that is not empty
    bool operator==(const ValueSpec&) const = default;
};

inline constexpr int kCapturedMax = 4000; ///< characters; docs/limits.md

/// What stands for a captured secret in the journal, and so in all that is made from it.
[[nodiscard]] QString secretPlaceholder(qsizetype number);
[[nodiscard]] bool isSecretPlaceholder(const QString& text);

/// A sentence that says why `text` is not acceptable; empty if it is.
[[nodiscard]] Text valueProblem(const ValueSpec& spec, const QString& text);
/// False for an empty text, "no" and "false".
[[nodiscard]] bool isAffirmative(const QString& text);

} // namespace quorate::procedure
