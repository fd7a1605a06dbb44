// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>
#include <QString>

namespace quorate {

/// Makes text from nodes, files and servers safe to display on one line. Terminal controls, line
/// breaks, direction overrides and invisible characters are escaped as "\x1b" or "\u202e". Other
/// text is unchanged, so applying it twice is harmless.
QString visibleText(const QString& text);
/// The same for multi-line text: keeps line breaks and tabs.
QString visibleLines(const QString& text);
/// Serialises `object` as one line of JSON with those characters escaped.
QByteArray visibleJson(const QJsonObject& object);

} // namespace quorate
