// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/VisibleText.h"

#include <QLabel>

namespace quorate::ui {

/// Escapes external text for widgets that treat "&" as a mnemonic: buttons, menus, field labels.
/// Otherwise "R&D" is shown as "RD".
inline QString captionOf(const QString& text)
{
    return visibleText(text).replace(QLatin1Char('&'), QLatin1String("&&"));
}

/// A QLabel that reveals control characters, which could otherwise affect the surrounding text.
class PlainLabel : public QLabel {
public:
    explicit PlainLabel(const QString& text, QWidget* parent = nullptr)
        : QLabel(visibleLines(text), parent)
    {}
    void setText(const QString& text) { QLabel::setText(visibleLines(text)); }
};

} // namespace quorate::ui
