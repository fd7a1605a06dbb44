// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Support.h"

#include "core/base/Background.h"
#include "core/log/LogFile.h"
#include "core/service/SupportBundle.h"
#include "ui/cluster/EvidenceText.h"
#include "ui/common/dialog/DialogParts.h"
#include "ui/common/widget/PlainLabel.h"

#include <QCoreApplication>
#include <QDesktopServices>
#include <QPointer>
#include <QPushButton>
#include <QUrl>

namespace quorate::ui {
namespace {

struct SupportWords {
    Q_DECLARE_TR_FUNCTIONS(Support)
};

Message bundleSavedMessage(const QString& path, const QStringList& files)
{
    return {.title = SupportWords::tr("Support bundle saved"),
            .text =
                SupportWords::tr(
                    "The logs, versions and settings were saved to %1. They contain host names and "
                    "user names, but no passwords or keys. Review the files before you share them.")
                    .arg(path),
            .details = files.join(u'\n')};
}

} // namespace

void saveSupportBundle(Dialogs& dialogs, const QString& home, QObject* owner,
                       const std::function<void()>& done)
{
    dialogs.askSaveFile({.title = SupportWords::tr("Save support bundle"),
                         .fileName = service::supportBundleName(SystemClock().now()),
                         .filters = {SupportWords::tr("ZIP archives (*.zip)")}},
                        [&dialogs, home, owner = QPointer(owner), done](const QString& path) {
                            if (!owner) {
                                return;
                            }
                            if (path.isEmpty()) {
                                done();
                                return;
                            }
                            const auto write = [home, path] {
                                return service::writeSupportBundle(home, path, SystemClock());
                            };
                            deliver(inBackground<QStringList>(owner, write), owner,
                                    [&dialogs, path, done](const Result<QStringList>& files) {
                                        if (files) {
                                            dialogs.showMessage(bundleSavedMessage(path, *files),
                                                                done);
                                        } else {
                                            dialogs.showError(files.error(), done);
                                        }
                                    });
                        });
}

void showStartFailure(Dialogs& dialogs, const Error& error, const QString& home, QObject* owner,
                      const std::function<void()>& done)
{
    const auto onChoice = [&dialogs, home, owner, done](int option) {
        option == 0 ? saveSupportBundle(dialogs, home, owner, done) : done();
    };
    dialogs.showError(error, [&dialogs, onChoice] {
        dialogs.choose({.title = SupportWords::tr("Quorate cannot start"),
                        .text = SupportWords::tr("You can save a support bundle with the logs and "
                                                 "versions that help to find the cause."),
                        .options = {SupportWords::tr("Save support bundle…")}},
                       onChoice);
    });
}

void openLogFolder(Dialogs& dialogs, const QString& home)
{
    const QString folder = log::folderOf(home);
    if (!QDesktopServices::openUrl(QUrl::fromLocalFile(folder))) {
        dialogs.showMessage(
            {.title = SupportWords::tr("Cannot open the log folder"),
             .text = SupportWords::tr("Open %1 in a file manager or terminal.").arg(folder)},
            {});
    }
}

void showAbout(const UiContext& context, QWidget* window)
{
    deliver(
        context.evidence(), window,
        [&theme = context.theme, window](const Result<service::EvidenceIdentity>& identity) {
            constexpr int kLogoSize = 64;
            auto* dialog = new PlainDialog(
                theme, window, QStringLiteral("Quorate ") + QCoreApplication::applicationVersion(),
                Tone::Plain);
            dialog->setObjectName(QStringLiteral("aboutDialog"));
            dialog->setAttribute(Qt::WA_DeleteOnClose);
            auto* logo = new PlainLabel({}, dialog);
            logo->setObjectName(QStringLiteral("aboutLogo"));
            logo->setAccessibleName(SupportWords::tr("Quorate logo"));
            logo->setPixmap(QIcon(QStringLiteral(":/quorate/icons/application.svg"))
                                .pixmap(theme.px(kLogoSize)));
            dialog->addWidget(logo);
            dialog->addText(
                SupportWords::tr("A console for clustered appliances. Free software under the GNU "
                                 "General Public License, version 3 or later."));
            if (identity && !identity->sha256.isEmpty()) {
                dialog->addText(evidenceText(*identity));
            } else {
                dialog->addText(
                    SupportWords::tr("No key for signing evidence is available on this computer."),
                    Tone::Muted);
                dialog->addDetails(
                    (identity ? identity->reason : describe(identity.error())).translated());
            }
            dialog
                ->addAnswer(SupportWords::tr("Close"), QDialog::Accepted,
                            QStringLiteral("closeButton"))
                ->setDefault(true);
            dialog->open();
        });
}
} // namespace quorate::ui
