// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Error.h"
#include "core/os/Os.h"

#include <optional>

namespace quorate::ssh {

inline constexpr QLatin1String kAccountExpired("account-expired");

/// Why ssh ended, from what it printed to standard error.
[[nodiscard]] Error diagnose(const QString& host, const QString& messages, bool wasConnected,
                             os::Family system = os::family());

/// Why sudo did not start a shell, from what it printed.
[[nodiscard]] Error diagnoseSudo(const QString& host, const QString& messages, bool gotPassword);

/// Whether sudo knows who the user is, but has no rule that allows the shell.
[[nodiscard]] bool isForbiddenBySudo(const QString& messages);
[[nodiscard]] Error limitedSudo(const QString& host);

/// The error, if messages or a prompt say that the password or the account has expired.
[[nodiscard]] std::optional<Error> expiryIn(const QString& host, const QString& messages);

/// Whether the first server on the way closed the connection before a command could be sent, as
/// sshd does beyond MaxStartups.
[[nodiscard]] bool wasDropped(const QString& messages);

/// The last lines of a program's output, short enough for a message.
[[nodiscard]] QString lastLines(const QString& output, qsizetype count = 1);

/// The last `lines` of a failed script's output, after the line that names the cause.
[[nodiscard]] QString failureExcerpt(const QString& output, qsizetype lines);

} // namespace quorate::ssh
