// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/upgrade/SaveReport.h"

#include "ui/cluster/EvidenceText.h"
#include "ui/upgrade/RunPage.h"

namespace quorate::ui {
namespace {

void showSavedReport(const UiContext& context, const QStringList& files, QObject* owner)
{
    deliver(context.evidence(), owner,
            [&context, files](const Result<service::EvidenceIdentity>& identity) {
                const QString evidence =
                    identity ? evidenceText(*identity) : describe(identity.error());
                context.dialogs.showMessage(
                    {.tone = Tone::Ok,
                     .title = RunPage::tr("The report is saved"),
                     .text = files.join(u'\n') + QStringLiteral("\n\n") + evidence},
                    [] {});
            });
}

} // namespace

void saveReport(const UiContext& context, const RunId& id, QObject* owner)
{
    context.dialogs.askDirectory({.title = RunPage::tr("Folder for the report")},
                                 [&context, id, owner](const QString& folder) {
                                     if (folder.isEmpty()) {
                                         return;
                                     }
                                     deliver(context.runs.exportReport(id, folder), owner,
                                             [&context, owner](const Result<QStringList>& files) {
                                                 if (files) {
                                                     showSavedReport(context, *files, owner);
                                                 } else {
                                                     context.dialogs.showError(files.error(),
                                                                               [] {});
                                                 }
                                             });
                                 });
}

} // namespace quorate::ui
