// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/commands/recovery/RecoveryCommands.h"

#include "app/quoratectl/Commands.h"
#include "app/quoratectl/commands/ChangeCommands.h"
#include "app/quoratectl/commands/Follow.h"
#include "app/quoratectl/commands/PlanFile.h"
#include "core/base/ShellQuote.h"
#include "core/service/cluster/KnownClusters.h"

#include <QRegularExpression>

namespace quorate::ctl {
namespace {

QString asShellWord(const QString& text)
{
    static const QRegularExpression special(QStringLiteral("[^A-Za-z0-9._-]"));
    return text.contains(special) ? QString::fromUtf8(shellQuote(text)) : text;
}

std::vector<service::WayOut> waysOutOf(Session& session, const ClusterId& id)
{
    service::Services& services = session.services();
    return service::waysOut(*services.clusters().service(id), services.upgrades(), services.runs());
}

/// Without --yes, so that it first shows what it would do.
QString commandOfWay(Session& session, const service::WayOut& way)
{
    using Start = service::WayOut::Start;
    if (way.start == Start::ByHand) {
        return {};
    }
    const QString command =
        way.start == Start::WithBackup ? QStringLiteral("quoratectl backup restore latest")
        : way.start == Start::Directly
            ? QStringLiteral("quoratectl recover %1").arg(way.procedure.value)
            : QStringLiteral("quoratectl plan --procedure %1").arg(way.procedure.value);
    const QString cluster = session.arguments().value("--cluster");
    return cluster.isEmpty() ? command
                             : QStringLiteral("%1 --cluster %2").arg(command, asShellWord(cluster));
}

std::optional<Error> missingConfirmation(const Arguments& arguments,
                                         const service::RecoveryPreview& shown,
                                         const ClusterFile& cluster)
{
    if (!shown.missing.isEmpty()) {
        Error error = service::missingHostsError(shown.missing);
        error.cure = Text::layout("%1: --off %2")
                         .arg(error.cure, shown.missing.join(QLatin1String(" --off ")));
        return error;
    }
    if (shown.needsTypedName && !service::isNameOf(cluster, arguments.value("--confirm"))) {
        return usage(Text::tr("A restore must be confirmed with the cluster's name"),
                     Text::tr("Confirm with --yes --confirm %1").arg(asShellWord(cluster.name)));
    }
    if (!arguments.has("--yes")) {
        return usage(Text::tr("No changes were made"), Text::tr("Add --yes to confirm"));
    }
    return std::nullopt;
}

void recoverByProcedure(Session& session)
{
    session.withFreshStatus([&session](service::ClusterService& cluster,
                                       const service::StatusPtr&) {
        recover(session, cluster, {.procedure = ProcedureId{session.arguments().positional(0)}});
    });
}

} // namespace

std::vector<OptionSpec> recoveryOptions()
{
    return {{"--off", "HOST",
             Text::tr("confirm that this host is switched off, and go on without it (may be "
                      "repeated)")},
            {"--param", "NAME=VALUE", Text::tr("set a procedure parameter (may be repeated)")},
            kAcceptOption,
            kOverrideOption,
            kYesOption,
            {"--confirm", "NAME", Text::tr("the name of the cluster, to confirm a restore")},
            kReportOption};
}

void recover(Session& session, service::ClusterService& cluster, service::RecoveryRequest request)
{
    const Arguments& arguments = session.arguments();
    const service::Recovery recovery{cluster, session.services().upgrades(),
                                     session.services().runs()};
    request.hostsOff = arguments.values("--off");
    if (service::isNameOf(cluster.clusterFile(), arguments.value("--confirm"))) {
        request.typedName = cluster.status()->identity.name;
    }
    const auto shown = parametersOf(arguments).and_then([&](const auto& parameters) {
        request.parameters = parameters;
        return recovery.preview(request, session.now());
    });
    if (!shown) {
        session.endWith(shown.error());
        return;
    }
    if (!arguments.json()) {
        printHead(shown->title);
        for (const Text& risk : shown->risks) {
            print(Text::layout("! %1").arg(risk));
        }
        printLines(shown->consequence);
        request.onUpload = [](const platform::StagingProgress& upload) {
            if (upload.phase == platform::StagingProgress::Phase::Waiting) {
                print(Text::tr("Uploading the backup to %1").arg(upload.node.value));
            }
        };
    }
    if (const auto error = missingConfirmation(arguments, *shown, cluster.clusterFile())) {
        session.endWith(*error);
        return;
    }
    request.start = startRequestOf(session, {});
    session.whenReady<RunId>(recovery.start(request, session.now()),
                             [&session](const RunId& id) { followRun(session, id, From::Start); });
}

void printWaysOut(Session& session, const ClusterId& cluster)
{
    int number = 0;
    for (const service::WayOut& way : waysOutOf(session, cluster)) {
        if (++number <= 2) {
            printHead(number == 1 ? Text::tr("What to do:") : Text::tr("Other options:"));
        }
        print(Text::layout("  %1").arg(Text::sentences({way.title, way.text})));
        if (const QString command = commandOfWay(session, way); !command.isEmpty()) {
            print(Text::layout("    %1").arg(command));
        }
    }
}

QJsonArray waysOutJson(Session& session, const ClusterId& cluster)
{
    QJsonArray list;
    for (const service::WayOut& way : waysOutOf(session, cluster)) {
        QJsonArray nodes;
        for (const NodeId& node : way.cause.nodes) {
            nodes.append(node.value);
        }
        list.append(QJsonObject{{QStringLiteral("title"), way.title.english()},
                                {QStringLiteral("cause"), way.cause.id},
                                {QStringLiteral("nodes"), nodes},
                                {QStringLiteral("text"), way.text.english()},
                                {QStringLiteral("procedure"), way.procedure.value},
                                {QStringLiteral("command"), commandOfWay(session, way)}});
    }
    return list;
}

Commands recoveryCommands()
{
    return {{"recover", "PROCEDURE", Text::tr("Run a recovery procedure that status suggests"),
             recoveryOptions(), inSession(recoverByProcedure)}};
}

} // namespace quorate::ctl
