// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/SigningRequests.h"
#include "ui/context/UiContext.h"

#include <QDialog>

class QComboBox;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QRadioButton;
class QVBoxLayout;

namespace quorate::ui {

class NoticeBar;

/// Makes a key and a signing request; the names come from the cluster. Deletes itself when closed.
class RequestDialog final : public QDialog {
    Q_OBJECT

public:
    /// `names`: the first becomes the common name.
    RequestDialog(const UiContext& context, const QStringList& names, QWidget* parent);

Q_SIGNALS:
    void made(const quorate::service::RequestRecord& record);

private:
    void addFields();
    void addKeyPlace();
    void check();
    void chooseFile();
    void make(const QString& requestFile);
    [[nodiscard]] QStringList names() const;

    const UiContext& m_context;
    QVBoxLayout* m_column = nullptr; ///< layout of the scrolling part
    QPlainTextEdit* m_names = nullptr;
    QLineEdit* m_organisation = nullptr;
    QComboBox* m_kind = nullptr;
    QRadioButton* m_inKeychain = nullptr;
    QRadioButton* m_inFile = nullptr;
    QLineEdit* m_passphrase = nullptr;
    QLineEdit* m_again = nullptr;
    NoticeBar* m_notice = nullptr;
    QPushButton* m_make = nullptr;
};

} // namespace quorate::ui
