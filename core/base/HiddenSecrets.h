// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate {

/// Replaces private keys, credentials in URLs, and whatever is labelled as a password or token.
/// JSON stays valid, and other lines stay intact. What a host prints passes through here before it
/// reaches a journal, an alert or a log.
[[nodiscard]] QString hiddenSecrets(QString text);

} // namespace quorate
