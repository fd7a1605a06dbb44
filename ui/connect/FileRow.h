// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"

class QLineEdit;
class QWidget;

namespace quorate::ui {

/// The field, with a button that chooses a file for it. The row gets the field's parent.
[[nodiscard]] QWidget* makeFileRow(const UiContext& context, QLineEdit* field,
                                   const QString& buttonName, const QString& title,
                                   const QStringList& filters = {});

} // namespace quorate::ui
