// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/dialog/Dialogs.h"
#include "ui/common/theme/Theme.h"

class QDialog;

namespace quorate::ui {

enum class Choosing { One, Several };

/// A list of options and one button that acts on the selection. Nothing is selected at first,
/// unless there is only one option. `answer` is called in `context`; with no indices if cancelled.
[[nodiscard]] QDialog* makeChoiceDialog(const Theme& theme, QWidget* parent, const Choice& question,
                                        Choosing choosing, const QObject& context,
                                        std::function<void(QList<int>)> answer);

} // namespace quorate::ui
