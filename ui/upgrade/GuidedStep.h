// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"
#include "ui/context/UiContext.h"

#include <QUrl>
#include <QWidget>

class QPushButton;

namespace quorate::ui {

class Card;
class KeyValueList;

/// What the operator has to do in the run's current step. Hidden unless that is a guided step.
class GuidedStep final : public QWidget {
    Q_OBJECT

public:
    GuidedStep(const UiContext& context, QWidget* parent);
    void showRun(const run::RunView& view);

private:
    Card* m_card = nullptr;
    KeyValueList* m_text = nullptr;
    QPushButton* m_open = nullptr;
    QUrl m_link;
};

} // namespace quorate::ui
