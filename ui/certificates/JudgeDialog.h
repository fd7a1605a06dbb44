// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/certificates/JudgeController.h"

#include <QDialog>

class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class ElidedLabel;
class KeyValueList;
class NoticeBar;

/// Checks any certificate, even if no cluster is known. Accepts dropped files.
class JudgeDialog final : public QDialog {
    Q_OBJECT

public:
    JudgeDialog(const UiContext& context, QWidget* parent);
    [[nodiscard]] JudgeController& controller() { return m_controller; }

protected:
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    void addSource(QVBoxLayout* column);
    void addQuestion(QVBoxLayout* column);
    void chooseFiles();
    void chooseAuthorities();
    void showState();

    const UiContext& m_context;
    JudgeController m_controller;
    ElidedLabel* m_source = nullptr;
    ElidedLabel* m_authorities = nullptr;
    QPushButton* m_onlySystem = nullptr;
    NoticeBar* m_notice = nullptr;
    KeyValueList* m_facts = nullptr;
};

} // namespace quorate::ui
