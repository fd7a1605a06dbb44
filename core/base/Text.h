// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate {

/// "12.0 GB", "512 MB", "2.1 TB": powers of ten, as used by disk makers and vendor documentation.
QString toBytesText(qint64 bytes);
/// For comparing messages while ignoring counters and times: "3 of 10 pods" equals "4 of 10 pods".
QString withoutNumbers(QString text);

} // namespace quorate
