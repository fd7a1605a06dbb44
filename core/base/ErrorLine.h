// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate {

/// The line of a failed command's output that names the cause.
struct ErrorLine {
    QString text{};           ///< empty if there is no output
    bool isOfService = false; ///< a service did not start
    bool isOfHost = false;    ///< such as a full disk, which any version would fail on
};

[[nodiscard]] ErrorLine errorLineIn(const QString& output);

} // namespace quorate
