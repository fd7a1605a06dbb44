// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/quoratectl/Commands.h"

#include "core/domain/Exclusions.h"

#include <QJsonArray>

namespace quorate::ctl {
namespace {

Result<void> changeExcluded(service::ClusterService& cluster, const QStringList& patterns,
                            bool removes)
{
    if (!removes) {
        return patterns.isEmpty() ? Result<void>()
                                  : cluster.changeExclusions([&patterns](const QStringList& saved) {
                                        return saved + patterns;
                                    });
    }
    const ClusterFile file = cluster.clusterFile();
    for (const QString& pattern : patterns) {
        if (!file.excludedPackages.contains(pattern)) {
            return fail(ErrorKind::NotFound, QStringLiteral("not-excluded"),
                        Text::tr("%1 has no exclusion \"%2\"").arg(file.name, pattern),
                        Text::tr("To list the exclusions, run: quoratectl cluster exclude"));
        }
    }
    return cluster.changeExclusions([&patterns](QStringList saved) {
        saved.removeIf([&patterns](const QString& one) { return patterns.contains(one); });
        return saved;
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
    const bool removes = session.arguments().has("--remove");
    const auto patterns = checkedExclusions(session.arguments().positionals());
    if (!patterns || (removes && patterns->isEmpty())) {
        session.endWith(patterns ? usage(Text::tr("--remove needs a pattern")) : patterns.error());
        return;
    }
    session.withCluster(
        [&session, patterns = *patterns, removes](service::ClusterService& cluster) {
            const Result<void> kept = changeExcluded(cluster, patterns, removes);
            kept ? showExcluded(session, cluster) : session.endWith(kept.error());
        });
}

} // namespace

Commands excludeCommands()
{
    return {{"cluster exclude",
             "[PATTERN...]",
             Text::tr("Show or add to the packages that no plan may install on the cluster"),
             {{"--remove", "", Text::tr("end these exclusions")}},
             inSession(excludePackages)}};
}

} // namespace quorate::ctl
