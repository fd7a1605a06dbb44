// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/dialog/Dialogs.h"
#include "ui/common/theme/Theme.h"

#include <QDialog>
#include <QDir>
#include <QPointer>

#include <deque>

class QFileDialog;

namespace quorate::ui {

/// The real Dialogs implementation: window-modal dialogs over `parent`, using open(), never exec().
class WidgetDialogs final : public Dialogs {
public:
    WidgetDialogs(const Theme& theme, QWidget* parent);
    ~WidgetDialogs() override;
    /// Sets the parent for future dialogs.
    void setParent(QWidget* parent) { m_parent = parent; }

    void showMessage(const Message& message, std::function<void()> closed) override;
    void showError(const Error& error, std::function<void()> closed) override;
    void askConfirmation(const Confirmation& question,
                         std::function<void(bool, const QStringList&)> answer) override;
    void choose(const Choice& question, std::function<void(int)> answer) override;
    void chooseSeveral(const Choice& question, std::function<void(QList<int>)> answer) override;
    void askText(const TextQuestion& question, std::function<void(QString)> answer) override;
    void askOpenFile(const FileQuestion& question, std::function<void(QString)> answer) override;
    void askOpenFiles(const FileQuestion& question,
                      std::function<void(QStringList)> answer) override;
    void askSaveFile(const FileQuestion& question, std::function<void(QString)> answer) override;
    void askDirectory(const FileQuestion& question, std::function<void(QString)> answer) override;

private:
    void open(QDialog* dialog);
    [[nodiscard]] QFileDialog* makeFileDialog(const FileQuestion& question);
    void openFileDialog(QFileDialog* dialog, std::function<void(QString)> answer);

    const Theme& m_theme;
    QPointer<QWidget> m_parent;
    QPointer<QDialog> m_current;
    QString m_folder = QDir::homePath();     ///< folder of the last chosen file
    std::deque<QPointer<QDialog>> m_waiting; ///< queued while another is open
    QObject m_life;                          ///< context object for connections
};

} // namespace quorate::ui
