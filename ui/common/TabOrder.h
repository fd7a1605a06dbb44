// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QWidget;

namespace quorate::ui {

/// Sets a window's tab order to reading order: line by line, finishing each container before the
/// next. The theme calls this on every Tab press, so code that adds or moves widgets need not.
void orderTabs(QWidget& window);

} // namespace quorate::ui
