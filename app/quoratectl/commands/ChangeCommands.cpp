// SPDX-License-Identifier: GPL-3.0-or-later
// Multi-step changes: preview, progress and result.
#include "app/quoratectl/commands/ChangeCommands.h"

#include "app/quoratectl/Json.h"
#include "app/quoratectl/Signals.h"
#include "core/service/cluster/KnownClusters.h"

#include <QTextStream>

namespace quorate::ctl {
namespace {

void refuseChange(Session& session, const service::Change& change, const Text& sentence,
                  const Error& error)
{
    if (session.arguments().json()) {
        printJson({{QStringLiteral("result"), QStringLiteral("refused")},
                   {QStringLiteral("title"), change.title.english()},
                   {QStringLiteral("sentence"), sentence.english()},
                   {QStringLiteral("error"), toJson(error)}});
    }
    printError(Text::tr("%1: refused. Nothing was sent.").arg(change.title));
    reportError(error);
    session.end(kRefused);
}

/// Returns true if the change may proceed. Otherwise ends the session.
bool mayChange(Session& session, const service::Change& change, bool needsName,
               const ClusterFile& cluster)
{
    const Arguments& arguments = session.arguments();
    if (needsName && !service::isNameOf(cluster, arguments.value("--confirm"))) {
        session.endWith(usage(Text::tr("This cluster is treated as production"),
                              Text::tr("Confirm with --confirm %1").arg(cluster.name)));
        return false;
    }
    return isConfirmed(session, change.title);
}

void followChange(Session& session, service::ClusterService& cluster)
{
    QObject::connect(new Signals(&session), &Signals::interrupted, &session, [&cluster] {
        if (cluster.stopChange()) {
            printError(Text::tr("Stopping after this step"));
        }
    });
    if (session.arguments().json()) {
        return;
    }
    QObject::connect(&cluster, &service::ClusterService::changeProgressed, &session,
                     [last = Text()](const service::ChangeProgress& progress) mutable {
                         const Text line = Text::tr("  Step %1 of %2  %3: %4")
                                               .arg(progress.done + 1)
                                               .arg(progress.steps)
                                               .arg(progress.step, progress.message);
                         if (line != last && !progress.ended && !progress.message.isEmpty()) {
                             last = line;
                             print(line);
                         }
                     });
}

} // namespace

bool isConfirmed(Session& session, const Text& title)
{
    if (session.arguments().has("--yes")) {
        return true;
    }
    if (!isTerminal()) {
        session.endWith(usage(Text::tr("Cannot ask for confirmation without a terminal"),
                              Text::tr("Add --yes to confirm")));
        return false;
    }
    QTextStream in(stdin);
    print(Text::tr("%1? Type yes to continue:").arg(title));
    if (in.readLine().trimmed() == QLatin1String("yes")) {
        return true;
    }
    print(Text::tr("No changes were made."));
    session.end(kRefused);
    return false;
}

void carryOut(Session& session, service::ClusterService& cluster, const service::Change& change,
              const std::function<void(QJsonObject)>& finish)
{
    const service::ChangePreview preview = cluster.previewChange(change);
    if (!session.arguments().json()) {
        printHead(change.title);
        print(preview.sentence);
        for (const Text& risk : change.risks) {
            print(Text::layout("! %1").arg(risk));
        }
        if (!change.consequence.isEmpty()) {
            printLines(change.consequence);
        }
        if (!change.table.rows.empty()) {
            printTable(change.table.head, change.table.rows);
        }
        printLines(preview.whatIsSent);
    }
    if (!preview.refusal.isEmpty()) {
        refuseChange(
            session, change, preview.sentence,
            makeError(ErrorKind::Precondition, QStringLiteral("gate-refused"), preview.refusal));
        return;
    }
    if (!mayChange(session, change, preview.needsTypedName, cluster.clusterFile())) {
        return;
    }
    followChange(session, cluster);
    deliver(cluster.carryOut(change), &session,
            [&session, change, preview, finish](const Result<int>& done) {
                if (!done && done.error().kind == ErrorKind::Precondition) {
                    refuseChange(session, change, preview.sentence, done.error());
                    return;
                }
                if (!done) {
                    session.endWith(done.error());
                    return;
                }
                const QJsonObject result{{QStringLiteral("result"), QStringLiteral("done")},
                                         {QStringLiteral("title"), change.title.english()},
                                         {QStringLiteral("sentence"), preview.sentence.english()},
                                         {QStringLiteral("steps"), *done}};
                if (!session.arguments().json()) {
                    print(Text::tr("%1: done").arg(change.title));
                }
                if (finish) {
                    finish(result);
                    return;
                }
                if (session.arguments().json()) {
                    printJson(result);
                }
                session.end(kDone);
            });
}

} // namespace quorate::ctl
