// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/UndoneWork.h"

#include "core/base/TypedAddress.h"
#include "core/service/alert/AlertNews.h"
#include "core/service/plan/SavedPlan.h"
#include "core/service/plan/UpdateNotices.h"

#include <QFileInfo>

#include <algorithm>

namespace quorate::ctl {
namespace {

bool isMistakeInArguments(const Arguments& arguments, const Error& error)
{
    static const QByteArrayList codes{"bad-address",
                                      "bad-parameter",
                                      "component-unknown",
                                      "no-cluster-file",
                                      "node-unknown",
                                      "nodes-not-choosable",
                                      "parameter-unknown",
                                      "procedure-unknown",
                                      "several-clusters",
                                      "several-nodes",
                                      "usage"};
    const QStringList files =
        arguments.values("--plan") + arguments.values("--package") + arguments.values("--keyring");
    return codes.contains(error.code.toLatin1())
           || std::ranges::any_of(files,
                                  [](const QString& file) { return !QFileInfo::exists(file); });
}

/// Empty if the command did not get far enough to know it.
ClusterId clusterOfWork(Session& session)
{
    const Arguments& arguments = session.arguments();
    service::ClusterRegistry& clusters = session.services().clusters();
    if (const auto named = session.namedCluster(); named && *named) {
        return **named;
    }
    if (arguments.has("--cluster") || arguments.access() != nullptr) {
        return {};
    }
    if (!arguments.has("--plan")) {
        return clusters.clusters().size() == 1 ? clusters.clusters().front() : ClusterId();
    }
    const auto plan = service::readPlan(arguments.value("--plan"));
    if (!plan) {
        return {};
    }
    return service::adoptPlan(*plan, clusters, arguments.home()).value_or(*plan).cluster.id;
}

/// A word that names no cluster is tried as a host name, but is more likely to be a typing error.
bool namesNoCluster(const Arguments& arguments)
{
    const QString reference = arguments.value("--cluster");
    return !reference.isEmpty() && !reference.contains(u'.') && !reference.contains(u':');
}

/// Work on chosen nodes says nothing about the others, so it has an ID below the whole cluster's.
QString workId(const ClusterId& cluster, const QString& command, const Arguments& arguments)
{
    QStringList nodes = arguments.values("--nodes").join(u',').split(u',', Qt::SkipEmptyParts);
    nodes.sort();
    QString id = service::undoneWorkId(cluster.value, command);
    if (!nodes.isEmpty()) {
        id += u'/' + nodes.join(u',');
    }
    return id;
}

Text undoneTitle(const QString& command)
{
    return Text::tr("Work left undone by quoratectl %1").arg(command);
}

} // namespace

bool isUnattendedWork(const Arguments& arguments)
{
    const QString command = arguments.command();
    return (command == u"patch" || command == u"upgrade" || command == u"cert renew")
           && arguments.has("--yes") && !arguments.has("--dry-run");
}

service::Need undoneWork(const Arguments& arguments, const std::optional<Error>& error)
{
    return {.clusterName = withoutPassword(arguments.value("--cluster")),
            .title = undoneTitle(arguments.command()),
            .text = Text::sentences(
                {error ? describe(*error) : Text::tr("The command's output has the reason")})};
}

std::optional<service::Need> undoneWorkOf(Session& session, const std::optional<Error>& error)
{
    const Arguments& arguments = session.arguments();
    const ClusterId cluster = clusterOfWork(session);
    if ((error && isMistakeInArguments(arguments, *error))
        || (cluster.isEmpty() && namesNoCluster(arguments))) {
        return std::nullopt;
    }
    service::Need need = undoneWork(arguments, error);
    need.id = workId(cluster, arguments.command(), arguments);
    if (const service::ClusterService* known = session.services().clusters().service(cluster)) {
        need.cluster = cluster;
        const service::StatusPtr status = known->status();
        need.clusterName = status->identity.name;
        // A refusal may only say that nodes are unknown, and not why.
        if (const auto& cause = status->connectionError;
            cause && !need.text.english().contains(cause->message.english())) {
            need.text = Text::sentences({cause->message, need.text});
        }
    }
    return need;
}

std::optional<service::Need> undoneByRun(const Arguments& arguments, const run::RunView& run)
{
    const QString patch = QStringLiteral("patch");
    const bool isReported = arguments.command().startsWith(u"run ")
                            || (arguments.command() == patch && isUnattendedWork(arguments));
    if (!run.hasBlockedFix || !isReported) {
        return std::nullopt;
    }
    return service::Need{.id = workId(run.cluster.id, patch, arguments),
                         .cluster = run.cluster.id,
                         .clusterName = run.cluster.name,
                         .title = undoneTitle(patch),
                         .text = Text::sentences({describe(service::blockedFixError(run.cause))})};
}

QStringList doneWorkOf(Session& session)
{
    const QString command = session.arguments().command();
    // An earlier run may have failed before it knew its cluster.
    return {workId(clusterOfWork(session), command, session.arguments()),
            workId({}, command, session.arguments())};
}

} // namespace quorate::ctl
