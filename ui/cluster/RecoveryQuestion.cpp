// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/cluster/RecoveryQuestion.h"

#include "core/service/cluster/CheckVerdict.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/cluster/Environments.h"
#include "ui/cluster/CheckFindings.h"
#include "ui/common/dialog/Dialogs.h"
#include "ui/common/widget/Notices.h"

#include <QPointer>

namespace quorate::ui {
namespace {

void startRecovery(const UiContext& context, NoticeBar& progress, RecoveryQuestion question)
{
    auto* cluster = context.clusters.service(question.cluster);
    if (cluster == nullptr) {
        return;
    }
    const auto say = [bar = QPointer(&progress)](const Text& text) {
        if (bar) {
            bar->setNotice(Glyph::Turning, Tone::Accent, text.translated());
        }
    };
    const Text checking = Text::tr("Checking the nodes before the run starts");
    say(checking);
    question.request.start.startedBy = context.userName;
    question.request.onUpload = [say, checking](const platform::StagingProgress& upload) {
        say(upload.bytesDone == upload.bytesTotal
                ? checking
                : Text::tr("Uploading the backup to %1").arg(upload.node.value));
    };
    const auto checks = std::make_shared<service::CheckResults>();
    question.request.start.onChecked = [checks](const service::CheckResults& found) {
        *checks = found;
    };
    const auto retry = [&context, bar = QPointer(&progress), question,
                        checks](const QStringList& overrides) {
        RecoveryQuestion again = question;
        again.request.start.overrides += overrides;
        auto& shown = again.request.start.shownChecks;
        shown = shown.value_or(service::CheckResults());
        shown->insert(shown->end(), checks->begin(), checks->end());
        if (bar) {
            askRecovery(context, *bar, again); // the state may have changed meanwhile
        }
    };
    const service::Recovery recovery{*cluster, context.upgrades, context.runs};
    deliver(recovery.start(question.request, context.clock.now()), &progress,
            [&context, say, checks, retry, started = question.started](const Result<RunId>& run) {
                say({});
                if (run) {
                    started(*run);
                } else if (!service::checksAllow(*checks)) {
                    askOverrides(context.dialogs, *checks, retry);
                } else {
                    context.dialogs.showError(run.error(), [] {});
                }
            });
}

void askWhetherOff(const UiContext& context, NoticeBar& progress, RecoveryQuestion question,
                   const QString& host)
{
    const Error why = service::missingHostsError({host});
    const QString demand = Text::tr("Type %1 to confirm that it is off.").arg(host).translated();
    question.request.hostsOff.append(host);
    context.dialogs.askText(
        {.title = Text::tr("Is %1 switched off?").arg(host).translated(),
         .label = Text::sentences({why.message}).translated() + u' ' + demand,
         .action = Text::tr("Continue without it").translated(),
         .problem = [host,
                     demand](const QString& typed) { return typed == host ? QString() : demand; }},
        [&context, bar = QPointer(&progress), question, host](const QString& typed) {
            if (bar && typed == host) {
                askRecovery(context, *bar, question);
            }
        });
}

} // namespace

void askRecovery(const UiContext& context, NoticeBar& progress, const RecoveryQuestion& question)
{
    auto* cluster = context.clusters.service(question.cluster);
    if (cluster == nullptr) {
        return;
    }
    const service::Recovery recovery{*cluster, context.upgrades, context.runs};
    const auto shown = recovery.preview(question.request, context.clock.now());
    if (!shown) {
        context.dialogs.showError(shown.error(), [] {});
        return;
    }
    if (!shown->missing.isEmpty()) {
        askWhetherOff(context, progress, question, shown->missing.first());
        return;
    }
    RecoveryQuestion confirmed = question;
    confirmed.request.typedName =
        shown->needsTypedName
                || service::countsAsProduction(cluster->status()->identity.environment)
            ? cluster->status()->identity.name
            : QString();
    context.dialogs.confirm({.title = shown->title.translated(),
                             .action = question.action,
                             .consequence = shown->consequence.translated(),
                             .typedName = confirmed.request.typedName,
                             .destructive = !shown->risks.isEmpty(),
                             .risks = translated(shown->risks)},
                            [&context, bar = QPointer(&progress), confirmed](bool yes) {
                                if (yes && bar) {
                                    startRecovery(context, *bar, confirmed);
                                }
                            });
}

} // namespace quorate::ui
