// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/certificates/ExchangeController.h"
#include "ui/common/widget/ActionBar.h"

#include <QDialog>

#include <map>

class QCheckBox;
class QComboBox;
class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class AttentionList;
class Fold;
class InputList;
class KeyValueList;
class ProblemCard;
class RequestList;
class TextLabel;

/// Replaces or rolls back a cluster's certificate, and shows the progress and the result. A window
/// keeps one for each cluster, so that closing it during an installation loses nothing.
class ExchangeDialog final : public QDialog {
    Q_OBJECT

public:
    ExchangeDialog(const UiContext& context, const ClusterId& cluster, QWidget* window);
    /// The one in the window around `place`; null if there is none yet.
    [[nodiscard]] static ExchangeDialog* existing(const QWidget& place, const ClusterId& cluster);
    [[nodiscard]] ExchangeController& controller() { return m_work; }
    [[nodiscard]] bool isInstalling() const;
    /// Whether an installation is under way, or has a result that has not been dismissed.
    [[nodiscard]] bool hasOutcome() const;
    [[nodiscard]] QSize sizeHint() const override;
    void done(int result) override;
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override; ///< also handles drops on the list

Q_SIGNALS:
    void linkChosen(const QString& target);

private:
    [[nodiscard]] QWidget* makeBody();
    [[nodiscard]] QWidget* makeDropZone();
    [[nodiscard]] QWidget* makeChecks();
    [[nodiscard]] QLayout* makeFooter();
    [[nodiscard]] BarActions bannerActions();
    [[nodiscard]] QString nameToType() const;
    void showState();
    void showInputs();
    void showChecks();
    void showFooter();
    void fitHeight();
    void chooseFiles();
    void chooseFolder();
    void usePracticeCertificate();
    void saveReport();

    const UiContext& m_context;
    ExchangeController m_work;
    TextLabel* m_title = nullptr;
    ProblemCard* m_banner = nullptr;
    QComboBox* m_pair = nullptr;
    QWidget* m_pairRow = nullptr;
    std::map<QString, QCheckBox*> m_choices;
    InputList* m_inputs = nullptr;
    QWidget* m_dropZone = nullptr;
    QPushButton* m_choose = nullptr;
    QPushButton* m_folder = nullptr;
    RequestList* m_requests = nullptr;
    AttentionList* m_sites = nullptr;
    Fold* m_fold = nullptr;
    AttentionList* m_checks = nullptr;
    KeyValueList* m_details = nullptr;
    QPushButton* m_save = nullptr;
    TextLabel* m_typeLabel = nullptr;
    QLineEdit* m_typed = nullptr;
    QPushButton* m_close = nullptr;
    QPushButton* m_apply = nullptr;
};

} // namespace quorate::ui
