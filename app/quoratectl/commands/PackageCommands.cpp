// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"
#include "app/quoratectl/Json.h"
#include "app/quoratectl/commands/PackageOptions.h"
#include "core/base/Text.h"

namespace quorate::ctl {
namespace {

void showPackage(Session& session, const Package& package)
{
    if (session.arguments().json()) {
        printJson({{QStringLiteral("package"), toJson(package)}});
        return;
    }
    QStringList from;
    for (const VersionRange& range : package.manifest.from) {
        from.append(range.toString());
    }
    const auto printField = [](const Text& label, const QString& value) {
        constexpr qsizetype kLabelWidth = 12;
        print(QStringLiteral("  %1 %2").arg(label.translated().leftJustified(kLabelWidth), value));
    };
    printHead(package.id().value, Text::layout(" · %1").arg(displayName(package.manifest.system)));
    printField(Text::tr("version"), package.manifest.version.toString());
    if (package.files.empty()) {
        printField(Text::tr("upgrades"), from.join(QStringLiteral(", ")));
    }
    for (const VendorFile& file : package.files) {
        printField(Text::tr("file"), file.name);
    }
    printField(Text::tr("size"), toBytesText(package.sizeBytes));
    printField(QStringLiteral("SHA-256"), QString::fromLatin1(package.sha256.toHex()));
    printField(package.files.empty() ? Text::tr("signed by") : Text::tr("verified by"),
               package.signedBy);
}

/// Prints one line per 10% of progress, to keep logs readable.
platform::StagingListener progressPrinter()
{
    auto shown = std::make_shared<std::map<NodeId, int>>();
    return [shown](const platform::StagingProgress& progress) {
        const int tenth =
            progress.bytesTotal > 0 ? int(progress.bytesDone * 10 / progress.bytesTotal) : 0;
        int& last = (*shown)[progress.node];
        if (tenth > last) {
            last = tenth;
            printError(Text::tr("  %1: %2 of %3, %4/s")
                           .arg(progress.node.value, toBytesText(progress.bytesDone),
                                toBytesText(progress.bytesTotal),
                                toBytesText(static_cast<qint64>(progress.bytesPerSecond))));
        }
    };
}

void showStaged(Session& session, const Package& package, const std::vector<StagedPackage>& staged)
{
    if (session.arguments().json()) {
        QJsonArray list;
        for (const StagedPackage& one : staged) {
            list.append(toJson(one));
        }
        printJson({{QStringLiteral("package"), toJson(package)}, {QStringLiteral("staged"), list}});
    } else {
        print(Text::tr("%1 is staged and verified on %n nodes",
                       "%1 is staged and verified on %n node", staged.size())
                  .arg(package.id().value));
    }
    session.end(kDone);
}

void stageOn(Session& session, service::ClusterService& cluster, const Package& package)
{
    const auto listener =
        session.arguments().json() ? platform::StagingListener() : progressPrinter();
    session.whenReady<std::vector<StagedPackage>>(
        stageEverywhere(session, *cluster.status(), package, listener),
        [&session, package](const std::vector<StagedPackage>& staged) {
            showStaged(session, package, staged);
        });
}

} // namespace

Async<std::vector<StagedPackage>> stageEverywhere(Session& session,
                                                  const service::ClusterStatus& status,
                                                  const Package& package,
                                                  const platform::StagingListener& listener)
{
    std::vector<NodeId> nodes;
    for (const NodeRecord& record : status.snapshot->nodes) {
        if (!record.address.isEmpty()) {
            nodes.push_back(record.id);
        }
    }
    return session.services().upgrades().stage(status.identity.id, package, nodes, listener, {});
}

Async<Package> inspectGiven(Session& session, const QStringList& paths,
                            const std::optional<ClusterId>& cluster)
{
    const Arguments& given = session.arguments();
    return session.services().upgrades().inspectFiles({paths, given.values("--sha256"),
                                                       given.value("--keyring"),
                                                       given.value("--package-version")},
                                                      cluster, {}, {});
}

namespace {

void inspectPackage(Session& session)
{
    const auto inspect = [&session](const std::optional<ClusterId>& cluster) {
        session.whenReady<Package>(
            inspectGiven(session, session.arguments().positionals(), cluster),
            [&session](const Package& package) {
                showPackage(session, package);
                session.end(kDone);
            });
    };
    if (session.arguments().has("--cluster")) {
        session.withCluster([inspect](service::ClusterService& cluster) {
            inspect(cluster.status()->identity.id);
        });
    } else {
        inspect(std::nullopt);
    }
}

void stagePackage(Session& session)
{
    session.withFreshStatus([&session](service::ClusterService& cluster,
                                       const service::StatusPtr& status) {
        session.whenReady<Package>(
            inspectGiven(session, session.arguments().positionals(), status->identity.id),
            [&session, &cluster](const Package& package) { stageOn(session, cluster, package); });
    });
}

void listPackages(Session& session)
{
    session.withFreshStatus([&session](service::ClusterService&, const service::StatusPtr& status) {
        QJsonArray list;
        std::vector<TextList> rows;
        for (const NodeRecord& record : status->snapshot->nodes) {
            if (!record.isReachable()) {
                continue;
            }
            for (const StagedPackage& staged : record.last->self.stagedPackages) {
                QJsonObject object = toJson(staged);
                object[QStringLiteral("node")] = record.id.value;
                list.append(object);
                rows.push_back(
                    {record.name, staged.id.value, staged.version.toString(),
                     staged.sizeBytes > 0 ? toBytesText(staged.sizeBytes) : QStringLiteral("-"),
                     staged.verified ? Text::tr("verified") : staged.problem});
            }
        }
        if (session.arguments().json()) {
            printJson({{QStringLiteral("packages"), list}});
        } else {
            printTable({Text::tr("NODE"), Text::tr("PACKAGE"), Text::tr("VERSION"),
                        Text::tr("SIZE"), Text::tr("STATE")},
                       rows);
        }
        session.end(status->nodesReachable > 0 ? kDone : kCouldNotTell);
    });
}

} // namespace

Commands packageCommands()
{
    return {
        {"package inspect",
         "FILE...",
         Text::tr("Verify a package and show its details"),
         {kSha256Option, kKeyringOption, kPackageVersionOption},
         inSession(inspectPackage)},
        {"package stage",
         "FILE...",
         Text::tr("Stage a package on every node"),
         {kSha256Option, kKeyringOption, kPackageVersionOption},
         inSession(stagePackage)},
        {"package list",
         "",
         Text::tr("List the packages that are staged on the nodes"),
         {},
         inSession(listPackages)},
    };
}

} // namespace quorate::ctl
