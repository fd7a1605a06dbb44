// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/dialog/WidgetDialogs.h"

#include "core/base/Log.h"
#include "ui/common/ErrorText.h"
#include "ui/common/dialog/ChoiceDialog.h"
#include "ui/common/dialog/DialogParts.h"
#include "ui/common/widget/Labels.h"

#include <QApplication>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QFileInfo>
#include <QLineEdit>
#include <QPushButton>
#include <QVBoxLayout>

namespace quorate::ui {
namespace {

struct DialogWords {
    Q_DECLARE_TR_FUNCTIONS(WidgetDialogs)
};

Message messageOf(const Error& error)
{
    const ErrorText text = errorText(error);
    const QString advice = ErrorText{.unharmed = text.unharmed, .next = text.next}.sentences();
    return {.tone = error.kind == ErrorKind::Precondition || error.kind == ErrorKind::Cancelled
                        ? Tone::Warn
                        : Tone::Bad,
            .title = text.title,
            .text = (text.happened + QLatin1String("\n\n") + advice).trimmed(),
            .details = text.details};
}

} // namespace

WidgetDialogs::WidgetDialogs(const Theme& theme, QWidget* parent)
    : m_theme(theme)
    , m_parent(parent)
{}

WidgetDialogs::~WidgetDialogs() = default;

void WidgetDialogs::open(QDialog* dialog)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowModality(Qt::WindowModal);
    if (m_current) {
        m_waiting.push_back(dialog);
        return;
    }
    m_current = dialog;
    QObject::connect(dialog, &QDialog::finished, &m_life, [this] {
        m_current = nullptr;
        if (QWidget* below = QApplication::activeModalWidget()) {
            below->activateWindow(); // otherwise the focus returns to the window that it blocks
        }
        while (!m_waiting.empty()) {
            const QPointer<QDialog> next = m_waiting.front();
            m_waiting.pop_front();
            if (next) {
                open(next);
                return;
            }
        }
    });
    dialog->open();
}

void WidgetDialogs::showMessage(const Message& message, std::function<void()> closed)
{
    auto* dialog = new PlainDialog(m_theme, m_parent, message.title, message.tone);
    dialog->setObjectName(QStringLiteral("messageDialog"));
    dialog->addText(message.text);
    dialog->addTable(message.table);
    dialog->addDetails(message.details);
    QPushButton* close = dialog->addAnswer(DialogWords::tr("Close"), QDialog::Accepted,
                                           QStringLiteral("closeButton"));
    close->setDefault(true);
    close->setFocus(); // or a long text scrolls down to its Details button
    QObject::connect(dialog, &QDialog::finished, &m_life, [closed = std::move(closed)] {
        if (closed) {
            closed();
        }
    });
    open(dialog);
}

void WidgetDialogs::showError(const Error& error, std::function<void()> closed)
{
    log::failure(error);
    showMessage(messageOf(error), std::move(closed));
}

void WidgetDialogs::askConfirmation(const Confirmation& question,
                                    std::function<void(bool, const QStringList&)> answer)
{
    auto* dialog = makeConfirmDialog(m_theme, m_parent, question);
    QObject::connect(dialog, &QDialog::finished, &m_life,
                     [dialog, answer = std::move(answer)](int result) {
                         if (answer) {
                             answer(result == QDialog::Accepted, givenConsents(*dialog));
                         }
                     });
    open(dialog);
}

void WidgetDialogs::choose(const Choice& question, std::function<void(int)> answer)
{
    if (!question.action.isEmpty()) {
        open(makeChoiceDialog(m_theme, m_parent, question, Choosing::One, m_life,
                              [answer = std::move(answer)](const QList<int>& options) {
                                  answer(options.value(0, -1));
                              }));
        return;
    }
    auto* dialog = new PlainDialog(m_theme, m_parent, question.title, Tone::Plain);
    dialog->setObjectName(QStringLiteral("chooseDialog"));
    dialog->addText(question.text);
    dialog->addAnswer(DialogWords::tr("Cancel"), QDialog::Rejected, QStringLiteral("cancelButton"));
    for (int option = 0; option < int(question.options.size()); ++option) {
        // Options are numbered from 1; 0 is QDialog::Rejected.
        dialog
            ->addAnswer(question.options[option], option + 1,
                        QStringLiteral("option%1Button").arg(option))
            ->setDefault(option == 0);
    }
    QObject::connect(dialog, &QDialog::finished, &m_life, [answer = std::move(answer)](int result) {
        if (answer) {
            answer(result - 1);
        }
    });
    open(dialog);
}

void WidgetDialogs::chooseSeveral(const Choice& question, std::function<void(QList<int>)> answer)
{
    open(makeChoiceDialog(m_theme, m_parent, question, Choosing::Several, m_life,
                          std::move(answer)));
}
void WidgetDialogs::askText(const TextQuestion& question, std::function<void(QString)> answer)
{
    auto* dialog = new PlainDialog(m_theme, m_parent, question.title, Tone::Plain);
    dialog->setObjectName(QStringLiteral("textDialog"));
    QLineEdit* field = dialog->addField(question.label, QStringLiteral("textField"));
    field->setText(question.text);
    if (question.secret) {
        field->setEchoMode(QLineEdit::Password);
    }
    if (question.problem) {
        dialog->setCheck([field, problem = question.problem] { return problem(field->text()); });
    }
    dialog->addAnswer(DialogWords::tr("Cancel"), QDialog::Rejected, QStringLiteral("cancelButton"));
    dialog->addAnswer(question.action, QDialog::Accepted, QStringLiteral("acceptButton"))
        ->setDefault(true);
    QObject::connect(dialog, &QDialog::finished, &m_life,
                     [field, answer = std::move(answer)](int result) {
                         if (answer) {
                             answer(result == QDialog::Accepted ? QStringLiteral("") + field->text()
                                                                : QString());
                         }
                     });
    open(dialog);
}

QFileDialog* WidgetDialogs::makeFileDialog(const FileQuestion& question)
{
    auto* dialog = new QFileDialog(m_parent, question.title, m_folder);
    dialog->setNameFilters(question.filters);
    QObject::connect(dialog, &QDialog::accepted, &m_life,
                     [this, dialog] { m_folder = dialog->directory().absolutePath(); });
    return dialog;
}

void WidgetDialogs::openFileDialog(QFileDialog* dialog, std::function<void(QString)> answer)
{
    QObject::connect(
        dialog, &QDialog::finished, &m_life,
        [this, dialog, answer = std::move(answer)](int result) {
            const QStringList files = dialog->selectedFiles();
            if (answer && result == QDialog::Accepted
                && files.size() > 1) { // Qt lets the user type several
                showError(makeError(ErrorKind::Validation, QStringLiteral("several-files"),
                                    DialogWords::tr("Only one file can be opened here"),
                                    DialogWords::tr("Select a single file")),
                          [answer] { answer({}); });
            } else if (answer) {
                answer(result == QDialog::Accepted && !files.isEmpty() ? files.front() : QString());
            }
        });
    open(dialog);
}

void WidgetDialogs::askOpenFile(const FileQuestion& question, std::function<void(QString)> answer)
{
    QFileDialog* dialog = makeFileDialog(question);
    dialog->setFileMode(QFileDialog::ExistingFile);
    openFileDialog(dialog, std::move(answer));
}

void WidgetDialogs::askOpenFiles(const FileQuestion& question,
                                 std::function<void(QStringList)> answer)
{
    QFileDialog* dialog = makeFileDialog(question);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    QObject::connect(
        dialog, &QDialog::finished, &m_life, [dialog, answer = std::move(answer)](int result) {
            answer(result == QDialog::Accepted ? dialog->selectedFiles() : QStringList());
        });
    open(dialog);
}

void WidgetDialogs::askSaveFile(const FileQuestion& question, std::function<void(QString)> answer)
{
    QFileDialog* dialog = makeFileDialog(question);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->selectFile(question.fileName);
    // Not setDefaultSuffix: Qt may add that after a native dialog has checked for an existing file.
    const QString suffix = QFileInfo(question.fileName).suffix();
    openFileDialog(dialog, [this, suffix, answer = std::move(answer)](const QString& typed) {
        const bool isBare =
            !typed.isEmpty() && !suffix.isEmpty() && QFileInfo(typed).suffix().isEmpty();
        const QString path = isBare ? QString(typed + u'.' + suffix) : typed;
        if (!isBare || !QFileInfo::exists(path)) {
            answer(path);
            return;
        }
        confirm({.title = DialogWords::tr("Replace file"),
                 .action = DialogWords::tr("Replace file"),
                 .consequence =
                     DialogWords::tr("%1 already exists. Its contents will be lost.").arg(path),
                 .destructive = true},
                [answer, path](bool yes) { answer(yes ? path : QString()); });
    });
}

void WidgetDialogs::askDirectory(const FileQuestion& question, std::function<void(QString)> answer)
{
    QFileDialog* dialog = makeFileDialog(question);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    openFileDialog(dialog, std::move(answer));
}

} // namespace quorate::ui
