// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"

#include "core/domain/Exclusions.h"

#include <QJsonArray>

namespace quorate::ctl {
namespace {

Result<void> changeExcluded(service::ClusterService& cluster, const QStringList& added,
                            const QStringList& removed)
{
    if (added.isEmpty() && removed.isEmpty()) {
        return {};
    }
    const ClusterFile file = cluster.clusterFile();
    for (const QString& pattern : removed) {
        if (!file.excludedPackages.contains(pattern)) {
            return fail(ErrorKind::NotFound, QStringLiteral("not-excluded"),
                        Text::tr("%1 has no exclusion \"%2\"").arg(file.name, pattern),
                        Text::tr("To list the exclusions, run: quoratectl cluster exclude"));
        }
    }
    return cluster.changeExclusions([&](QStringList saved) {
        saved.removeIf([&removed](const QString& one) { return removed.contains(one); });
        return saved + added;
    });
}

void showExcluded(Session& session, const service::ClusterService& cluster)
{
    const ClusterFile file = cluster.clusterFile();
    if (session.arguments().json()) {
        printJson({{QStringLiteral("cluster"), file.name},
                   {QStringLiteral("excludedPackages"),
                    QJsonArray::fromStringList(file.excludedPackages)}});
    } else if (file.excludedPackages.isEmpty()) {
        print(Text::tr("%1 excludes no packages").arg(file.name));
    } else {
        print(Text::tr("%1 excludes these packages: %2")
                  .arg(file.name, file.excludedPackages.join(QStringLiteral(", "))));
        if (session.services().runs().activeRun(cluster.status()->identity.id)) {
            print(Text::tr("The run that has already begun keeps to its plan."));
        }
    }
    session.end(kDone);
}

void excludePackages(Session& session)
{
    const auto added = checkedExclusions(session.arguments().positionals());
    const auto removed = checkedExclusions(session.arguments().values("--remove"));
    if (!added || !removed) {
        session.endWith(added ? removed.error() : added.error());
        return;
    }
    // "--remove a b" would otherwise exclude b.
    if (!added->isEmpty() && session.arguments().has("--remove")) {
        session.endWith(usage(Text::tr("Either add exclusions or remove them"),
                              Text::tr("To remove several, repeat --remove")));
        return;
    }
    session.withCluster([&session, added, removed](service::ClusterService& cluster) {
        const Result<void> kept = changeExcluded(cluster, *added, *removed);
        kept ? showExcluded(session, cluster) : session.endWith(kept.error());
    });
}

} // namespace

Commands excludeCommands()
{
    return {{"cluster exclude",
             "[PATTERN...]",
             Text::tr("Show or add to the packages that no plan may install on the cluster"),
             {{"--remove", "PATTERN", Text::tr("end this exclusion (may be repeated)")}},
             inSession(excludePackages)}};
}

} // namespace quorate::ctl
