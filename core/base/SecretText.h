// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace quorate {

/// Appends `utf8` to `out` as a quoted JSON string (RFC 8259 section 7). Avoids QString so that
/// every copy of a secret can be wiped. To keep `out` from reallocating and leaving a copy behind,
/// reserve 6 bytes per input byte, plus 2.
void appendJsonText(QByteArray& out, const QByteArray& utf8);

} // namespace quorate
