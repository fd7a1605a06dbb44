// SPDX-License-Identifier: GPL-3.0-or-later
// The new versions of products in EstateUpdates.
#include "core/product/EstateHosts.h"
#include "core/product/VersionOffers.h"

#include <algorithm>

namespace quorate::product {
namespace {

/// A service goes on running the former version until it is restarted.
bool runsInstalledVersion(const EstateCluster& cluster, const HostUpdates& host,
                          const HostPackage& package)
{
    const auto found = cluster.running.find({host.node, package.component.id});
    if (found == cluster.running.end()) {
        return !host.needsRestart;
    }
    constexpr int kEveryNumber = 0;
    const QString running = seriesOf(found->second, kEveryNumber) + u'.';
    const QString installed = seriesOf(package.installed, kEveryNumber) + u'.';
    return !host.needsRestart && (running.startsWith(installed) || installed.startsWith(running));
}

void countProductOn(PresenceCount& count, const ProductRow& row, const EstateCluster& cluster,
                    const HostUpdates& host)
{
    const auto package = std::ranges::find(host.packages, row.component.id,
                                           [](const HostPackage& one) { return one.component.id; });
    if (package == host.packages.end() && !host.installed.isEmpty()) { // a witness
        return;
    }
    if (package == host.packages.end() || package->installed.isEmpty()) {
        count.addUnknown();
        return;
    }
    const bool hasIt = row.isMajor ? startsWithVersion(package->installed, row.version)
                                   : package->installed == row.version;
    const QString shown = row.isMajor ? upstreamOf(package->installed) : package->installed;
    if (hasIt) {
        count.addInstalled(host, package->name, runsInstalledVersion(cluster, host, *package));
    } else if (std::ranges::count(row.clusters, cluster.id) > 0) {
        count.addPending(shown, {cluster.name});
    } else {
        count.addOther(releaseOf(host), package->format, shown);
    }
}

Presence productCell(const ProductRow& row, const std::vector<const EstateCluster*>& clusters,
                     Environment environment, TimePoint now)
{
    QStringList releases;
    for (const EstateCluster* cluster : clusters) {
        if (row.isMajor || std::ranges::count(row.clusters, cluster->id) > 0) {
            std::ranges::transform(cluster->hosts, std::back_inserter(releases), releaseOf);
        }
    }
    releases.removeDuplicates();
    PresenceCount count(row.version, releases, now);
    for (const EstateCluster* cluster : clusters) {
        if (cluster->environment != environment) {
            continue;
        }
        for (const HostUpdates& host : cluster->hosts) {
            countProductOn(count, row, *cluster, host);
        }
    }
    return count.result();
}

} // namespace

std::vector<ProductRow> productRows(const std::vector<const EstateCluster*>& clusters,
                                    const std::vector<Environment>& environments, TimePoint now)
{
    std::map<std::tuple<QString, QString, QString, bool, QString>, ProductRow> sorted;
    std::map<QString, std::vector<const EstateCluster*>> bySystem;
    for (const EstateCluster* cluster : clusters) {
        bySystem[cluster->system].push_back(cluster);
        for (const VersionOffer& offer : versionOffers(cluster->hosts)) {
            const Component& component = offer.component;
            const Text title = component.title.isEmpty() ? Text(offer.package) : component.title;
            QStringList versions{
                offer.latest(), component.otherSeries.isEmpty() ? offer.beyondSeries() : QString()};
            versions.removeAll(QString());
            for (const QString& version : versions + offer.newerSeries) {
                const bool isMajor = !versions.contains(version);
                sorted
                    .try_emplace({title.english().toLower(), cluster->system, component.id, isMajor,
                                  version},
                                 ProductRow{title, cluster->system, component, version, isMajor})
                    .first->second.clusters.push_back(cluster->id);
            }
        }
    }
    std::vector<ProductRow> rows;
    for (auto& [key, row] : sorted) {
        for (const Environment environment : environments) {
            row.cells.push_back(productCell(row, bySystem[row.system], environment, now));
        }
        rows.push_back(row);
    }
    return rows;
}

} // namespace quorate::product
