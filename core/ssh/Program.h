// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"

class QProcess;

/// Which ssh program Quorate runs, and the defects of its versions. A `version` is what `ssh -V`
/// prints.
namespace quorate::ssh {

/// The value of QUORATE_SSH, or else "ssh".
[[nodiscard]] QString program();
[[nodiscard]] Error programNotStarted();
/// Whether another ssh leaves enough open files for the rest of this program.
[[nodiscard]] Result<void> checkOpenFiles(bool isUrgent);

/// Before 8.6, the port to Windows waits for all of ConnectTimeout even if the host responds.
[[nodiscard]] bool waitsOutConnectTimeout(const QString& version);
/// For a prompt without its text, which the operator could only answer blindly.
[[nodiscard]] Error promptWithoutText(const QString& host, const QString& version);

/// ssh copies the path after -F into the command for a ProxyJump, without quotes. If the path would
/// need them, `process` is set to start in that folder and to name only the file.
void avoidQuotingOfConfig(QProcess& process);

} // namespace quorate::ssh
