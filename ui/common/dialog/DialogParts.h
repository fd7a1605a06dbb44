// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/dialog/Dialogs.h"
#include "ui/common/theme/Theme.h"

#include <QDialog>

class QHBoxLayout;
class QLineEdit;
class QPushButton;
class QVBoxLayout;

namespace quorate::ui {

class NoticeBar;

/// The frame for WidgetDialogs and other dialogs: glyph and title, wrapping text, collapsed details
/// that can be copied, and buttons labelled with verbs at the far end.
class PlainDialog final : public QDialog {
    Q_OBJECT

public:
    PlainDialog(const Theme& theme, QWidget* parent, const QString& title, Tone tone);
    void addText(const QString& text, Tone tone = Tone::Plain);
    void addDetails(const QString& details); ///< does nothing if empty
    void addTable(const DialogTable& table); ///< does nothing if it has no rows
    /// A pinned field stays above the buttons while the text scrolls.
    QLineEdit* addField(const QString& label, const QString& objectName, bool isPinned = false);
    void addWidget(QWidget* widget);
    /// Adds a button that closes the dialog with `result`.
    QPushButton* addAnswer(const QString& words, int result, const QString& objectName);
    /// Sets a validator. While it returns a message, accepting shows that message instead of
    /// closing.
    void setCheck(std::function<QString()> problem);
    void done(int result) override;

private:
    const Theme& m_theme;
    QVBoxLayout* m_body = nullptr;
    QVBoxLayout* m_pinned = nullptr;
    QHBoxLayout* m_buttons = nullptr;
    NoticeBar* m_notice = nullptr;
    std::function<QString()> m_problem;
};

/// Creates the confirmation for a change: quorum sentence, consequence, what is sent, and a name to
/// type if the change can do serious damage.
[[nodiscard]] QDialog* makeConfirmDialog(const Theme& theme, QWidget* parent,
                                         const Confirmation& question);
/// The ids of the consents that are ticked in such a dialog.
[[nodiscard]] QStringList givenConsents(const QDialog& dialog);

} // namespace quorate::ui
