// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate {

/// "12.0 GB", "512 MB", "2.1 TB": powers of ten, as disk makers and the vendors' documents count.
QString toBytesText(qint64 bytes);
/// For telling news from counts and times that go on: "3 of 10 pods" and "4 of 10 pods" are the
/// same.
QString withoutNumbers(QString text);

} // namespace quorate
