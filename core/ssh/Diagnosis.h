// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"

namespace quorate::ssh {

/// Why ssh ended, from what it printed to standard error.
[[nodiscard]] Error diagnose(const QString& host, const QString& messages, bool wasConnected);

/// Why sudo did not start a shell, from what it printed.
[[nodiscard]] Error diagnoseSudo(const QString& host, const QString& messages);

/// The last lines of a program's output, short enough for a message.
[[nodiscard]] QString lastLines(const QString& output, qsizetype count = 1);

} // namespace quorate::ssh
