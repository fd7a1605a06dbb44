// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace quorate {

/// The first line of a script that is linked with the library.
inline constexpr QLatin1String kStrictShell("set -u\n");

/// Returns `text` as a single word that a POSIX shell reads literally. Everything that Quorate
/// passes to a remote shell goes through this function. NUL bytes are dropped, because no shell
/// word can hold them.
[[nodiscard]] inline QByteArray shellQuote(QByteArray text)
{
    return '\'' + text.replace('\0', QByteArrayView()).replace('\'', "'\\''") + '\'';
}

[[nodiscard]] inline QByteArray shellQuote(const QString& text)
{
    return shellQuote(text.toUtf8());
}

} // namespace quorate
