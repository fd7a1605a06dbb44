// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/Signals.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "app/quoratectl/commands/StopWish.h"
#include "core/service/cluster/StatusWords.h"

#include <QTextStream>

namespace quorate::ctl {
namespace {

constexpr int kDaySeconds = 24 * 3600; ///< the limit that act::Drain accepts

void sayRefused(Session& session, const QString& title, const QString& sentence, const Error& error)
{
    if (session.arguments().json()) {
        printJson({{QStringLiteral("result"), QStringLiteral("refused")},
                   {QStringLiteral("title"), title},
                   {QStringLiteral("sentence"), sentence},
                   {QStringLiteral("error"), toJson(error)}});
    }
    printError(Text::tr("%1: refused. Nothing was sent.").arg(title));
    reportError(error);
    session.end(kRefused);
}

/// Returns true if the act may proceed. Otherwise ends the session.
bool confirm(Session& session, const service::ActPreview& preview, Environment environment,
             const QString& nodeName)
{
    const Arguments& arguments = session.arguments();
    if (preview.needsTypedName && arguments.value("--confirm") != nodeName) {
        const QString cure = Text::tr("Confirm with --confirm %1").arg(nodeName);
        session.endWith(
            environment == Environment::Production
                ? usage(Text::tr("This cluster is in production"), cure)
                : usage(Text::tr("Nobody has said what this cluster is for, so it counts as "
                                       "production"),
                        cure
                            + Text::tr(", or say what it is for: quoratectl cluster "
                                             "environment NAME")));
        return false;
    }
    if (arguments.has("--yes")) {
        return true;
    }
    if (!isTerminal()) {
        session.endWith(
            usage(Text::tr("Cannot prompt for input here"), Text::tr("Say --yes")));
        return false;
    }
    QTextStream in(stdin);
    print(Text::tr("%1? Type yes to continue:").arg(preview.title));
    if (in.readLine().trimmed() == QLatin1String("yes")) {
        return true;
    }
    print(Text::tr("Nothing was sent."));
    session.end(kRefused);
    return false;
}

/// Ctrl-C releases the lease and explains the consequences.
void stopOnInterrupt(Session& session, service::ClusterService& cluster, const NodeId& node)
{
    auto* wish = new StopWish(cluster, node, &session);
    QObject::connect(new Signals(&session), &Signals::interrupted, &session, [&session, wish] {
        if (wish->stop() && !session.arguments().json()) {
            print(QStringLiteral("Stopping"));
        }
    });
}

void perform(Session& session, service::ClusterService& cluster, const NodeId& node, const Act& act,
             const service::ActPreview& preview)
{
    if (!session.arguments().json()) {
        QObject::connect(&cluster, &service::ClusterService::actChanged, &session,
                         [last = QString()](const service::ActProgress& progress) mutable {
                             if (progress.message != last && !progress.ended) {
                                 last = progress.message;
                                 print(QStringLiteral("  ") + progress.message);
                             }
                         });
    }
    if (preview.canStop) {
        stopOnInterrupt(session, cluster, node);
    }
    deliver(cluster.perform(node, act), &session,
            [&session, preview](const Result<OperationStatus>& status) {
                if (!status && status.error().kind == ErrorKind::Precondition) {
                    sayRefused(session, preview.title, preview.gate.sentence, status.error());
                    return;
                }
                if (!status) {
                    session.endWith(status.error());
                    return;
                }
                if (session.arguments().json()) {
                    printJson({{QStringLiteral("result"), QStringLiteral("done")},
                               {QStringLiteral("title"), preview.title},
                               {QStringLiteral("sentence"), preview.gate.sentence},
                               {QStringLiteral("operation"), status->id.value}});
                } else {
                    print(Text::tr("%1: done").arg(preview.title));
                }
                session.end(kDone);
            });
}

/// `name` is the node's name, or empty for an act on the whole cluster.
void actOn(Session& session, const QString& name, const Act& act)
{
    session.withFreshStatus(
        [&session, name, act](service::ClusterService& cluster, const service::StatusPtr& status) {
            const auto named = service::nodeCalled(*status->snapshot, name);
            if (!named) {
                session.endWith(named.error());
                return;
            }
            const NodeId& node = *named;
            const service::ActPreview preview = cluster.preview(node, act);
            if (!session.arguments().json()) {
                printHead(preview.title);
                print(preview.gate.sentence);
                for (const QString& line : preview.consequence.split(u'\n', Qt::SkipEmptyParts)) {
                    print(line);
                }
            }
            if (preview.gate.verdict != quorum::Verdict::Yes) {
                sayRefused(session, preview.title, preview.gate.sentence,
                           makeError(ErrorKind::Precondition, QStringLiteral("gate-refused"),
                                     preview.gate.refusal));
                return;
            }
            const NodeRecord* record = status->snapshot->node(node);
            if (confirm(session, preview, status->identity.environment,
                        record ? record->name : node.value)) {
                perform(session, cluster, node, act, preview);
            }
        });
}

Handler onNode(const Act& act)
{
    return inSession(
        [act](Session& session) { actOn(session, session.arguments().positional(0), act); });
}

void drainNode(Session& session)
{
    const Arguments& arguments = session.arguments();
    act::Drain drain;
    drain.unmanagedToo = arguments.has("--unmanaged-too");
    drain.localDataToo = arguments.has("--local-data-too");
    for (const char* option : {"--grace", "--limit"}) {
        if (!arguments.has(option)) {
            continue;
        }
        bool isNumber = false;
        const int seconds = arguments.value(option).toInt(&isNumber);
        if (!isNumber || seconds < 0 || seconds > kDaySeconds) {
            session.endWith(usage(Text::tr("%1 needs a number of seconds, 0 to %2")
                                      .arg(QLatin1String(option))
                                      .arg(kDaySeconds)));
            return;
        }
        if (qstrcmp(option, "--grace") == 0) {
            drain.graceSeconds = seconds;
        } else {
            drain.limitSeconds = seconds;
        }
    }
    actOn(session, arguments.positional(0), drain);
}

} // namespace

void actOnCluster(Session& session, const Act& act) { actOn(session, {}, act); }

Commands nodeCommands()
{
    return {
        {"node cordon",
         "NODE",
         Text::tr("Let a node take no new work"),
         {kYesOption, kConfirmOption},
         onNode(act::Cordon{})},
        {"node uncordon",
         "NODE",
         Text::tr("Let a cordoned node take work again"),
         {kYesOption, kConfirmOption},
         onNode(act::Resume{})},
        {"node drain",
         "NODE",
         Text::tr("Take a node out of service"),
         {kYesOption,
          kConfirmOption,
          {"--unmanaged-too", "", Text::tr("drain: also pods that won't be recreated elsewhere")},
          {"--local-data-too", "", Text::tr("drain: also pods whose data on the node (emptyDir) is lost")},
          {"--grace", "SECONDS", Text::tr("drain: time each pod gets to stop (default: what it asks for)")},
          {"--limit", "SECONDS", Text::tr("drain: how long all of it may take (default 10 minutes)")}},
         inSession(drainNode)},
        {"node resume",
         "NODE",
         Text::tr("Let a drained node work again"),
         {kYesOption, kConfirmOption},
         onNode(act::Resume{})},
        {"node reboot",
         "NODE",
         Text::tr("Restart a node; if Quorate can't, you do it while it watches"),
         {kYesOption, kConfirmOption},
         onNode(act::Reboot{})},
        {"node shutdown",
         "NODE",
         Text::tr("Shut a node down; if Quorate can't, you do it while it watches"),
         {kYesOption, kConfirmOption},
         onNode(act::Shutdown{})},
        {"node clear-logs",
         "NODE",
         Text::tr("Clear the service logs of a node"),
         {kYesOption, kConfirmOption},
         onNode(act::ClearLogs{})},
    };
}

} // namespace quorate::ctl
