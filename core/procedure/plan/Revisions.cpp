// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/procedure/plan/Revisions.h"

#include "core/domain/Updates.h"

namespace quorate::procedure {
namespace {

QString mainFileName(const Package& package)
{
    return package.files.empty() ? QString() : package.files.front().name;
}

QString installedPackage(const NodeRecord& node)
{
    return node.last ? factOf(node.last->self, kPackageVersionFact) : QString();
}

bool hasNewerRevision(const Package& package, const NodeRecord& node)
{
    const QString file = mainFileName(package);
    const QString offered = packageVersionInName(file);
    const QString installed = withoutEpoch(installedPackage(node)); // a file's name may lack it
    return !offered.isEmpty() && !installed.isEmpty()
           && std::is_gt(comparePackageVersions(file.endsWith(u".rpm") ? PackageFormat::Rpm
                                                                       : PackageFormat::Deb,
                                                offered, installed));
}

} // namespace

std::vector<NodeId> nodesBehind(const Package& package, const ClusterSnapshot& snapshot)
{
    std::vector<NodeId> nodes;
    for (const NodeRecord& node : snapshot.nodes) {
        if (hasNewerRevision(package, node)) {
            nodes.push_back(node.id);
        }
    }
    return nodes;
}

std::vector<NodeId> setPackageVersions(Plan& plan, const ClusterSnapshot& snapshot,
                                       const Package& package, const HostProfiles& hosts)
{
    std::vector<NodeId> behind;
    if (plan.purpose != Purpose::Maintenance) {
        return behind;
    }
    for (const NodeRecord& node : snapshot.nodes) {
        const auto host = hosts.find(node.id);
        const bool isPinned = package.files.empty() && host != hosts.end()
                              && host->second.variables.contains(kPlannedUpdates)
                              && plan.parameters.contains(kVersionParameter);
        if (!kindOf(plan.kinds, node.id).isUpgraded || !plan.sourceVersions.contains(node.id)
            || (!isPinned && !hasNewerRevision(package, node))) {
            continue;
        }
        behind.push_back(node.id);
        plan.targetPackage = isPinned ? plan.parameters.at(kVersionParameter)
                                      : packageVersionInName(mainFileName(package));
        if (const QString installed = installedPackage(node); !installed.isEmpty()) {
            plan.sourcePackages[node.id.value] = installed;
        }
    }
    return behind;
}

} // namespace quorate::procedure
