// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QBoxLayout>

namespace quorate::ui {

/// Gives `owner` a layout without margins. A negative `spacing` is the style's.
template <typename Box>
Box* flushLayout(QWidget* owner, int spacing = -1)
{
    auto* box = new Box(owner);
    box->setContentsMargins(0, 0, 0, 0);
    box->setSpacing(spacing);
    return box;
}

} // namespace quorate::ui
