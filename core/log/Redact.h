// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate::log {

/// Replaces whatever looks like a secret with "[redacted]": credentials and queries in URLs,
/// values labelled as passwords or tokens, private keys, and the output of credential plug-ins and
/// alert commands. A safety net for text that quotes servers and users, not a licence to log
/// secrets.
[[nodiscard]] QString redacted(QString text);

} // namespace quorate::log
