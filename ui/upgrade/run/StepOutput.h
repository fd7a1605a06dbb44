// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"
#include "ui/common/theme/Theme.h"

#include <QWidget>

namespace quorate::ui {

class Card;
class CodeView;

/// The command of a run's step and what it has printed. Hidden if the run has no commands.
class StepOutput final : public QWidget {
    Q_OBJECT

public:
    StepOutput(const Theme& theme, QWidget* parent);
    /// For a step without a command, such as a wait, shows the last command that ran before it.
    void showStep(const run::RunView& view, const StepId& step);

private:
    Card* m_card = nullptr;
    CodeView* m_command = nullptr;
    CodeView* m_output = nullptr;
};

} // namespace quorate::ui
