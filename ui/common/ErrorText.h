// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"

namespace quorate::ui {

/// A translated, user-facing description of a failure.
struct ErrorText {
    QString title{};    ///< a few words: "The certificate is not trusted"
    QString happened{}; ///< what, to which node, at which step
    QString unharmed{}; ///< what is unaffected
    QString next{};     ///< what to do
    QString details{};  ///< for a report: kind, code, endpoint, request id; no secrets
    [[nodiscard]] QString sentences() const; ///< happened, unharmed and next in one paragraph
};

[[nodiscard]] ErrorText errorText(const Error& error);

} // namespace quorate::ui
