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
    printHead(package.id().value, QStringLiteral(" · ") + displayName(package.manifest.system));
    print(Text::tr("  version    %1").arg(package.manifest.version.toString()));
    if (package.files.empty()) {
        print(Text::tr("  for        %1").arg(from.join(QStringLiteral(", "))));
    }
    for (const VendorFile& file : package.files) {
        print(Text::tr("  file       %1").arg(file.name));
    }
    print(Text::tr("  size       %1").arg(toBytesText(package.sizeBytes)));
    print(QStringLiteral("  SHA-256    %1").arg(QString::fromLatin1(package.sha256.toHex())));
    print((package.files.empty() ? Text::tr("  signed by  %1")
                                 : Text::tr("  proof      %1"))
              .arg(package.signedBy));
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
        print((staged.size() == 1 ? Text::tr("%1 is on %2 node and verified there")
                                  : Text::tr("%1 is on %2 nodes and verified there"))
                  .arg(package.id().value)
                  .arg(staged.size()));
    }
    session.end(kDone);
}

void stageOn(Session& session, service::ClusterService& cluster, const Package& package)
{
    std::vector<NodeId> nodes;
    for (const NodeRecord& record : cluster.status()->snapshot->nodes) {
        if (!record.address.isEmpty()) {
            nodes.push_back(record.id);
        }
    }
    const auto listener =
        session.arguments().json() ? platform::StagingListener() : progressPrinter();
    session.whenReady<std::vector<StagedPackage>>(
        session.services().upgrades().stage(cluster.status()->identity.id, package, nodes, listener,
                                            {}),
        [&session, package](const std::vector<StagedPackage>& staged) {
            showStaged(session, package, staged);
        });
}

} // namespace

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
        std::vector<QStringList> rows;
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
                     staged.verified ? QStringLiteral("verified") : staged.problem});
            }
        }
        if (session.arguments().json()) {
            printJson({{QStringLiteral("packages"), list}});
        } else {
            printTable({QStringLiteral("NODE"), QStringLiteral("PACKAGE"),
                        QStringLiteral("VERSION"), QStringLiteral("SIZE"), QStringLiteral("STATE")},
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
         Text::tr("Verify a package and show what it is"),
         {kSha256Option, kKeyringOption, kPackageVersionOption},
         inSession(inspectPackage)},
        {"package stage",
         "FILE...",
         Text::tr("Put a package on every node"),
         {kSha256Option, kKeyringOption, kPackageVersionOption},
         inSession(stagePackage)},
        {"package list", "", Text::tr("List the packages on the nodes"), {}, inSession(listPackages)},
    };
}

} // namespace quorate::ctl
