// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/ChangeQuestion.h"

#include "core/base/Log.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "ui/common/dialog/Dialogs.h"

#include <QPointer>

namespace quorate::ui {
namespace {

void send(const UiContext& context, QObject* receiver, const ChangeQuestion& question,
          const std::function<void(const Result<int>&)>& ended)
{
    auto* cluster = context.clusters.service(question.cluster);
    if (cluster == nullptr) {
        return;
    }
    if (question.confirmed) {
        question.confirmed();
    }
    const QString name = cluster->status()->identity.name;
    deliver(cluster->carryOut(question.change), receiver,
            [&context, name, ended](const Result<int>& done) {
                if (!done) {
                    context.dialogs.showError(done.error().withContext(name), [] {});
                }
                ended(done);
            });
}

} // namespace

void askChange(const UiContext& context, QObject* receiver, const ChangeQuestion& question,
               std::function<void(const Result<int>& done)> ended)
{
    auto* cluster = context.clusters.service(question.cluster);
    if (cluster == nullptr) {
        return;
    }
    const service::ChangePreview preview = cluster->previewChange(question.change);
    if (!preview.refusal.isEmpty()) {
        qCWarning(log::gate).noquote()
            << QStringLiteral("%1: no. %2")
                   .arg(question.change.title.english(), preview.refusal.english());
        context.dialogs.showMessage(
            {.tone = Tone::Warn,
             .title = question.change.title.translated(),
             .text =
                 Text::sentences({preview.refusal, Text::tr("No changes were made")}).translated()},
            [] {});
        return;
    }
    Confirmation asked;
    asked.title = question.change.title.translated();
    asked.action = question.action;
    asked.quorumSentence = preview.sentence.translated();
    asked.quorumTone = Tone::Plain;
    asked.consequence = question.change.consequence.translated();
    asked.whatIsSent = preview.whatIsSent.translated();
    asked.risks = translated(question.change.risks);
    asked.table.head = translated(question.change.table.head);
    for (const TextList& row : question.change.table.rows) {
        asked.table.rows.push_back(translated(row));
    }
    asked.destructive = question.change.destructive;
    if (preview.needsTypedName) {
        asked.typedName = cluster->status()->identity.name;
    }
    // The answer applies to what the question named, even if the view has changed since.
    context.dialogs.confirm(asked,
                            [&context, guard = QPointer(receiver), question, ended](bool yes) {
                                if (yes && guard) {
                                    send(context, guard, question, ended);
                                }
                            });
}

} // namespace quorate::ui
