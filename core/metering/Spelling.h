// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace quorate::metering {

/// Equal for names that differ only in case, in the form of a character or in a final full stop.
[[nodiscard]] inline QString spellingKey(const QString& name)
{
    const QString key = name.normalized(QString::NormalizationForm_KC).toCaseFolded();
    return key.endsWith(u'.') ? key.chopped(1) : key;
}

} // namespace quorate::metering
