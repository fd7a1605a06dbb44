// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/ChangeQuestion.h"

#include "core/base/Log.h"

#include <QCoreApplication>

namespace quorate::ui {
namespace {

struct ChangeWords {
    Q_DECLARE_TR_FUNCTIONS(ChangeQuestion)
};

void send(const UiContext& context, QObject* receiver, const ChangeQuestion& question,
          const std::function<void(const Result<int>&)>& ended)
{
    auto* cluster = context.clusters.service(question.cluster);
    if (cluster == nullptr) {
        return;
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
            << QStringLiteral("%1: no. %2").arg(question.change.title, preview.refusal);
        context.dialogs.showMessage(
            {.tone = Tone::Warn,
             .title = ChangeWords::tr("%1 is refused").arg(question.change.title),
             .text = ChangeWords::tr("%1 Nothing was sent.").arg(preview.refusal)},
            [] {});
        return;
    }
    Confirmation asked;
    asked.title = question.change.title;
    asked.action = question.action;
    asked.quorumSentence = preview.sentence;
    asked.quorumTone = Tone::Plain;
    asked.consequence = question.change.consequence;
    asked.whatIsSent = preview.whatIsSent;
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
