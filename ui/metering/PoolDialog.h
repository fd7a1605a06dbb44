// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/context/UiContext.h"
#include "ui/metering/MeteringController.h"

#include <QDialog>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace quorate::ui {

class TextLabel;

/// Edits a pool's licence count, effective from now, and its terms. Before saving, shows how that
/// count would have affected past usage.
class PoolDialog final : public QDialog {
    Q_OBJECT

public:
    PoolDialog(const UiContext& context, MeteringController& controller, report::PoolUse use,
               QWidget* parent);

private:
    [[nodiscard]] QWidget* makeFields();
    [[nodiscard]] int licences() const; ///< 0: no number was typed
    void showMeaning();
    void keep();

    const UiContext& m_context;
    MeteringController& m_controller;
    report::PoolUse m_use;
    int m_round = 0; ///< used to drop outdated results
    QLineEdit* m_licences = nullptr;
    QComboBox* m_type = nullptr;
    QLineEdit* m_number = nullptr;
    QLineEdit* m_version = nullptr;
    QComboBox* m_enforcement = nullptr;
    TextLabel* m_meaning = nullptr;
    QPushButton* m_set = nullptr;
};

} // namespace quorate::ui
