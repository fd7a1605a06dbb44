// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/Support.h"

#include "core/base/Background.h"
#include "core/log/LogFile.h"
#include "core/service/SupportBundle.h"

#include <QCoreApplication>
#include <QDesktopServices>
#include <QPointer>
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
                SupportWords::tr("The logs, versions and settings are in %1. Passwords and keys "
                                 "are left out, but host names and user names are not. Review "
                                 "the files before you share them.")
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
                        .text = SupportWords::tr("A support bundle contains the logs and versions "
                                                 "that help to find the cause."),
                        .options = {SupportWords::tr("Save support bundle…")}},
                       onChoice);
    });
}

void openLogFolder(Dialogs& dialogs, const QString& home)
{
    const QString folder = log::folderOf(home);
    if (!QDesktopServices::openUrl(QUrl::fromLocalFile(folder))) {
        dialogs.showMessage(
            {.title = SupportWords::tr("The log folder could not be opened"),
             .text = SupportWords::tr("Open %1 in a file manager or terminal.").arg(folder)},
            {});
    }
}

} // namespace quorate::ui
