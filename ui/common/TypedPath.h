// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDir>
#include <QLineEdit>

namespace quorate::ui {

/// The path in a field, without surrounding quotes and with a leading "~/" expanded.
[[nodiscard]] inline QString typedPath(const QString& text)
{
    QString path = text.trimmed();
    if (path.size() > 1 && path.startsWith(u'"') && path.endsWith(u'"')) { // as Windows copies it
        path = path.mid(1).chopped(1);
    }
    return path.startsWith(QLatin1String("~/")) ? QDir::homePath() + path.mid(1) : path;
}

[[nodiscard]] inline QString typedPath(const QLineEdit& field) { return typedPath(field.text()); }

} // namespace quorate::ui
