// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/upgrade/wizard/WizardPages.h"

class QFormLayout;

namespace quorate::ui {

class CodeView;

/// The package page for a cluster with a system definition: the vendor's files, and what proves
/// that they are genuine.
class VendorFilesPage final : public WizardPage {
    Q_OBJECT

public:
    VendorFilesPage(const UiContext& context, UpgradeController& controller, QWidget* parent);
    void refresh() override;
    [[nodiscard]] QWidget* toDo() override;

protected:
    void dragEnterEvent(QDragEnterEvent* event) override;
    void dropEvent(QDropEvent* event) override;

private:
    QWidget* makeForm();
    QPushButton* addRow(QFormLayout* form, const QString& label, QWidget* field,
                        const QString& button = {});
    void useFiles(QStringList paths);
    void verify();
    void refreshProgress();

    CodeView* m_files = nullptr;
    CodeView* m_sums = nullptr;
    QLineEdit* m_keyring = nullptr;
    QLineEdit* m_version = nullptr;
    QPushButton* m_verify = nullptr;
    QProgressBar* m_bar = nullptr;
    Card* m_card = nullptr;
    KeyValueList* m_facts = nullptr;
    QString m_shownPath; ///< the controller's first file when the page last looked
};

} // namespace quorate::ui
