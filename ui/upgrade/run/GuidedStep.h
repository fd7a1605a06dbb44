// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/run/RunView.h"
#include "ui/context/UiContext.h"

#include <QUrl>
#include <QWidget>

class QLineEdit;
class QPushButton;

namespace quorate::ui {

class Card;
class KeyValueList;
class TextLabel;

/// What the operator has to do in the run's current step. Hidden unless that is a guided step, or
/// needs a value.
class GuidedStep final : public QWidget {
    Q_OBJECT

public:
    GuidedStep(const UiContext& context, QWidget* parent);
    void showRun(const run::RunView& view);
    /// What was typed. If that is not valid, says why beside the field and returns nothing.
    [[nodiscard]] std::optional<QString> checkedValue();

private:
    void showField(const run::RunView& view);

    std::optional<procedure::ValueSpec> m_asked;
    QString m_askedAt; ///< the run, step and value that the field is for
    TextLabel* m_valueTitle = nullptr;
    QLineEdit* m_value = nullptr;
    TextLabel* m_valueProblem = nullptr;
    Card* m_card = nullptr;
    KeyValueList* m_text = nullptr;
    QPushButton* m_open = nullptr;
    QUrl m_link;
};

} // namespace quorate::ui
