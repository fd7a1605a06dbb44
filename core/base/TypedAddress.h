// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QRegularExpression>
#include <QString>

namespace quorate {

/// An address as the user typed it, for an error message. A password in it is hidden.
[[nodiscard]] inline QString withoutPassword(QString typed)
{
    static const QRegularExpression password(QStringLiteral("^((?:\\w+://)?+[^:]*:).+(?=@)"));
    return typed.replace(password, QStringLiteral("\\1***"));
}

} // namespace quorate
