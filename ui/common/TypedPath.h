// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDir>
#include <QLineEdit>

namespace quorate::ui {

/// The path in a field, with a leading "~/" expanded as a shell would.
[[nodiscard]] inline QString typedPath(const QLineEdit& field)
{
    const QString path = field.text().trimmed();
    return path.startsWith(QLatin1String("~/")) ? QDir::homePath() + path.mid(1) : path;
}

} // namespace quorate::ui
