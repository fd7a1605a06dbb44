// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/connect/PromptDialog.h"

#include "core/base/VisibleText.h"
#include "ui/common/dialog/DialogParts.h"
#include "ui/common/widget/CodeView.h"
#include "ui/common/widget/Labels.h"

#include <QCoreApplication>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>

namespace quorate::ui {
namespace {

using PromptAnswer = std::shared_ptr<const Secret>;

struct PromptWords {
    Q_DECLARE_TR_FUNCTIONS(PromptDialog)
};

QString promptTitle(const Prompt& prompt)
{
    if (prompt.host.isEmpty()) {
        return PromptWords::tr("Enter a secret to continue");
    }
    if (prompt.kind == Prompt::Kind::Confirmation) {
        return PromptWords::tr("Continue connecting to %1?").arg(prompt.host);
    }
    return (prompt.kind == Prompt::Kind::Password ? PromptWords::tr("Password for %1")
                                                  : PromptWords::tr("One-time code for %1"))
        .arg(prompt.host);
}

/// Enter declines, so that a key is never trusted by accident.
void addConfirmation(PlainDialog& dialog, const Prompt& prompt, const Theme& theme)
{
    constexpr int kLines = 5;
    constexpr int kWidth = 640; // a fingerprint fits on one line
    auto* question = new CodeView(theme, CodeView::Mode::Text, kLines, &dialog);
    question->setObjectName(QStringLiteral("promptText"));
    question->setAccessibleName(PromptWords::tr("Question from SSH"));
    question->showText(prompt.text.translated());
    dialog.addWidget(question);
    if (prompt.text.english().contains(QLatin1String("fingerprint"))) {
        dialog.addText(PromptWords::tr(
            "Continue only if this fingerprint matches the one on the host's console."));
    }
    dialog.resize(theme.px(kWidth), dialog.sizeHint().height());
    QPushButton* no = dialog.addAnswer(PromptWords::tr("Do not connect"), QDialog::Rejected,
                                       QStringLiteral("cancelButton"));
    dialog.addAnswer(PromptWords::tr("Connect"), QDialog::Accepted, QStringLiteral("acceptButton"));
    no->setDefault(true);
    no->setFocus();
}

QLineEdit* addSecretField(PlainDialog& dialog, const Prompt& prompt, const Theme& theme)
{
    if (prompt.isRetry) {
        dialog.addText(PromptWords::tr("Your last entry was rejected. Try again."), Tone::Bad);
    }

    const bool isPassword = prompt.kind == Prompt::Kind::Password;
    QLineEdit* field = dialog.addField(visibleText(prompt.text.translated().simplified()),
                                       QStringLiteral("promptField"));
    field->setEchoMode(QLineEdit::Password);
    // Such a secret may protect a backup, where a typing error would show only at the restore.
    QLineEdit* again = field;
    if (prompt.host.isEmpty()) {
        again = dialog.addField(PromptWords::tr("Repeat to confirm:"),
                                QStringLiteral("promptRepeatField"));
        again->setEchoMode(QLineEdit::Password);
        auto* mismatch = new TextLabel(theme, TextStyle::Body, {}, &dialog, Tone::Bad);
        mismatch->setObjectName(QStringLiteral("promptMismatch"));
        dialog.addWidget(mismatch);
        for (const QLineEdit* edit : {field, again}) {
            QObject::connect(edit, &QLineEdit::textChanged, mismatch, [=] {
                mismatch->setText(again->text().isEmpty() || field->text() == again->text()
                                      ? QString()
                                      : PromptWords::tr("The two entries do not match."));
            });
        }
    }
    if (isPassword) {
        dialog.addText(
            PromptWords::tr("Quorate keeps it in memory until you quit, and never saves it."),
            Tone::Muted);
    }
    dialog.addAnswer(PromptWords::tr("Cancel"), QDialog::Rejected, QStringLiteral("cancelButton"));
    QPushButton* accept = dialog.addAnswer(PromptWords::tr("Continue"), QDialog::Accepted,
                                           QStringLiteral("acceptButton"));
    accept->setDefault(true);
    for (const QLineEdit* edit : {field, again}) {
        QObject::connect(edit, &QLineEdit::textChanged, accept,
                         [=] { accept->setEnabled(field->text() == again->text()); });
    }
    field->setFocus();
    return field;
}

Error declined(const QString& host)
{
    return makeError(
        ErrorKind::Unauthorized, QStringLiteral("prompt-declined"),
        host.isEmpty()
            ? Text::tr("You declined to enter a secret")
            : Text::tr("You declined a prompt while signing in to %1").arg(visibleText(host)),
        Text::tr("Reconnect to see the prompt again"));
}

Async<PromptAnswer> openPrompt(const Theme& theme, QObject* owner, const Prompt& prompt)
{
    // It has no parent, because any window may be closed while it is open.
    const bool confirms = prompt.kind == Prompt::Kind::Confirmation;
    auto* dialog =
        new PlainDialog(theme, nullptr, promptTitle(prompt), confirms ? Tone::Warn : Tone::Plain);
    dialog->setObjectName(QStringLiteral("promptDialog"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setAttribute(Qt::WA_QuitOnClose, false);
    dialog->setWindowModality(Qt::ApplicationModal);
    QLineEdit* field = confirms ? nullptr : addSecretField(*dialog, prompt, theme);
    if (confirms) {
        addConfirmation(*dialog, prompt, theme);
    }
    const Resolver<PromptAnswer> answer;
    QObject::connect(dialog, &QDialog::finished, dialog,
                     [answer, field, host = prompt.host](int result) {
                         if (result == QDialog::Accepted) {
                             answer.resolve(std::make_shared<const Secret>(
                                 field != nullptr ? field->text().toUtf8() : QByteArray("yes")));
                         } else {
                             answer.resolve(fail(declined(host)));
                         }
                     });
    QObject::connect(owner, &QObject::destroyed, dialog, [dialog] { delete dialog; });
    dialog->show();
    dialog->raise();
    dialog->activateWindow();
    return answer.future();
}

} // namespace

Prompter makePrompter(const Theme& theme, QObject* owner)
{
    return [&theme, alive = QPointer(owner)](const Prompt& prompt) {
        return alive ? openPrompt(theme, alive, prompt)
                     : ready<PromptAnswer>(fail(cancelledError()));
    };
}

} // namespace quorate::ui
