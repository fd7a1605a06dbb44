// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStyle>
#include <QWidget>

namespace quorate::ui {

/// Sets a property by which the style sheet selects. Qt does not apply the sheet again by itself.
inline void setStyleProperty(QWidget& widget, const char* name, const QString& value)
{
    if (widget.property(name).toString() != value) {
        widget.setProperty(name, value);
        widget.style()->unpolish(&widget);
        widget.style()->polish(&widget);
    }
}

} // namespace quorate::ui
