// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/Signals.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "app/quoratectl/commands/StopWish.h"
#include "app/quoratectl/commands/task/TaskCommands.h"
#include "core/service/change/ActChecks.h"
#include "core/service/change/ActWords.h"
#include "core/service/cluster/CheckVerdict.h"
#include "core/service/cluster/StatusWords.h"

#include <QTextStream>

namespace quorate::ctl {
namespace {

constexpr int kDaySeconds = 24 * 3600; ///< the limit that act::Drain accepts

void sayRefused(Session& session, const Text& title, const Text& sentence, const Error& error)
{
    if (session.arguments().json()) {
        printJson({{QStringLiteral("result"), QStringLiteral("refused")},
                   {QStringLiteral("title"), title.english()},
                   {QStringLiteral("sentence"), sentence.english()},
                   {QStringLiteral("error"), toJson(error)}});
    }
    printError(Text::tr("%1: refused. No changes were made.").arg(title));
    reportError(error);
    session.end(kRefused);
}

/// Returns true if the act may proceed. Otherwise ends the session.
bool confirm(Session& session, const service::ActPreview& preview, Environment environment,
             const QString& nodeName)
{
    const Arguments& arguments = session.arguments();
    if (preview.needsTypedName && arguments.value("--confirm") != nodeName) {
        const Text cure = Text::tr("Confirm with --confirm %1").arg(nodeName);
        session.endWith(
            environment == Environment::Production
                ? usage(Text::tr("This is a production cluster"), cure)
                : usage(Text::tr("This cluster has no environment set, so it counts as production"),
                        Text::tr("Confirm with --confirm %1, or set the environment: quoratectl "
                                 "cluster environment NAME")
                            .arg(nodeName)));
        return false;
    }
    return isConfirmed(session, preview.title);
}

/// Ctrl-C releases the lease and explains the consequences.
void stopOnInterrupt(Session& session, service::ClusterService& cluster, const NodeId& node)
{
    auto* wish = new StopWish(cluster, node, &session);
    QObject::connect(new Signals(&session), &Signals::interrupted, &session, [&session, wish] {
        if (wish->stop() && !session.arguments().json()) {
            print(Text::tr("Stopping…"));
        }
    });
}

void perform(Session& session, service::ClusterService& cluster, const NodeId& node, const Act& act,
             const service::ActPreview& preview)
{
    if (!session.arguments().json()) {
        QObject::connect(&cluster, &service::ClusterService::actChanged, &session,
                         [last = Text()](const service::ActProgress& progress) mutable {
                             if (progress.message != last && !progress.ended) {
                                 last = progress.message;
                                 print(Text::layout("  %1").arg(progress.message));
                             }
                         });
    }
    if (preview.canStop) {
        stopOnInterrupt(session, cluster, node);
    }
    deliver(cluster.performDespite(node, act, session.arguments().values("--override")), &session,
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
                               {QStringLiteral("title"), preview.title.english()},
                               {QStringLiteral("sentence"), preview.gate.sentence.english()},
                               {QStringLiteral("operation"), status->id.value}});
                } else {
                    print(Text::tr("%1: done").arg(preview.title));
                }
                session.end(kDone);
            });
}

/// Prints what the operator should know before confirming. Ends the session if a check blocks.
bool passesChecks(Session& session, const service::ActPreview& preview,
                  const service::CheckResults& found)
{
    const auto results = service::withExcused(found, session.arguments().values("--override"));
    if (const auto allowed = service::checksAllow(results); !allowed) {
        sayRefused(session, preview.title, preview.gate.sentence, allowed.error());
        return false;
    }
    for (const procedure::CheckResult& result : results) {
        if (service::isWarning(result)) {
            printError(Text::tr("Warning %1: %2")
                           .arg(result.id, Text::sentences({result.text, result.cure})));
        }
    }
    for (const Text& notice : service::checkNotices(results)) {
        printError(Text::tr("Note: %1").arg(notice));
    }
    return true;
}

/// `name` is the node's name, or empty for an act on the whole cluster.
void actOn(Session& session, const QString& name, const Act& act)
{
    session.withFreshStatus([&session, name, act](service::ClusterService& cluster,
                                                  const service::StatusPtr& status) {
        const auto named = service::nodeCalled(*status->snapshot, name);
        if (!named) {
            session.endWith(named.error());
            return;
        }
        const NodeId& node = *named;
        const service::ActPreview preview = cluster.preview(node, act);
        if (const auto able = cluster.platform().capabilities();
            able.definition && !able.can(act)) {
            refuseTask(session, cluster, {.title = preview.title});
            return;
        }
        if (!session.arguments().json()) {
            printHead(preview.title);
            print(preview.gate.sentence);
            for (const QString& line :
                 preview.consequence.translated().split(u'\n', Qt::SkipEmptyParts)) {
                print(line);
            }
        }
        // The checks say how to accept an outage, which the gate's refusal does not.
        const auto problems = service::overridableProblems(*status, session.now(), node, act);
        const bool isOutage =
            std::ranges::count(problems, service::kOutageCheck, &procedure::CheckResult::id) > 0;
        const bool mayOverride =
            isOutage || (session.arguments().has("--override") && !problems.empty());
        if (preview.gate.verdict != quorum::Verdict::Yes && !mayOverride) {
            sayRefused(session, preview.title, preview.gate.sentence,
                       makeError(ErrorKind::Precondition, QStringLiteral("gate-refused"),
                                 preview.gate.refusal));
            return;
        }
        session.whenReady<service::CheckResults>(
            cluster.checkAct(node, act),
            [&session, &cluster, status, node, act, preview](const service::CheckResults& results) {
                const NodeRecord* record = status->snapshot->node(node);
                if (passesChecks(session, preview, results)
                    && confirm(session, preview, status->identity.environment,
                               record ? record->name : node.value)) {
                    perform(session, cluster, node, act, preview);
                }
            });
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
            session.endWith(usage(Text::tr("%1 must be a number of seconds from 0 to %2")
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
         Text::tr("Stop a node from accepting new work"),
         {kYesOption, kConfirmOption},
         onNode(act::Cordon{})},
        {"node uncordon",
         "NODE",
         Text::tr("Allow a cordoned node to accept work again"),
         {kYesOption, kConfirmOption},
         onNode(act::Resume{})},
        {"node drain",
         "NODE",
         Text::tr("Move work off a node and take it out of service"),
         {kYesOption,
          kConfirmOption,
          kOverrideOption,
          {"--unmanaged-too", "",
           Text::tr("also delete pods that will not be recreated on another node")},
          {"--local-data-too", "",
           Text::tr("also delete pods with local data (emptyDir), which will be lost")},
          {"--grace", "SECONDS", Text::tr("grace period for each pod (default: the pod's own)")},
          {"--limit", "SECONDS", Text::tr("timeout for the whole drain (default: 10 minutes)")}},
         inSession(drainNode)},
        {"node resume",
         "NODE",
         Text::tr("Return a drained node to service"),
         {kYesOption, kConfirmOption},
         onNode(act::Resume{})},
        {"node reboot",
         "NODE",
         Text::tr("Reboot a node, or monitor a manual reboot if Quorate cannot do it"),
         {kYesOption, kConfirmOption, kOverrideOption},
         onNode(act::Reboot{})},
        {"node shutdown",
         "NODE",
         Text::tr("Shut down a node, or monitor a manual shutdown if Quorate cannot do it"),
         {kYesOption, kConfirmOption, kOverrideOption},
         onNode(act::Shutdown{})},
        {"node clear-logs",
         "NODE",
         Text::tr("Clear a node's service logs"),
         {kYesOption, kConfirmOption},
         onNode(act::ClearLogs{})},
    };
}

} // namespace quorate::ctl
