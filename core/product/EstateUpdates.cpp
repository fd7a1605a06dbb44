// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/EstateUpdates.h"

#include "core/product/EstateHosts.h"
#include "core/product/UpdateBoard.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <set>

namespace quorate::product {
namespace {

using UpdateState = PackageUpdate::State;

/// Kernels, microcode, and what every service uses. A host may find further reasons afterwards.
bool asksForReboot(const QString& package)
{
    static const QRegularExpression names(QStringLiteral(
        "^(linux-image-.*|(proxmox|pve)-kernel-.*|kernel(-core|-default|-rt|-uek)?|.*-microcode|"
        "microcode_ctl|ucode-.*|libc6|glibc|systemd|dbus|dbus-broker)$"));
    return package.contains(names);
}

/// The host does not tell which of the packages since its boot the reboot is needed for.
bool mayAwaitReboot(const HostUpdates& host, const QString& package)
{
    return host.needsReboot()
           && host.installedAt.value(package, TimePoint::max())
                  >= host.bootedAt.value_or(TimePoint());
}

template <typename List, typename Item>
void appendIfNew(List& list, const Item& item)
{
    if (std::ranges::find(list, item) == list.end()) {
        list.push_back(item);
    }
}

void addToPackageRow(PackageRow& row, const EstateHost& host, const PackageUpdate& update)
{
    row.package = update.name;
    row.version = update.to;
    row.fixes.add(*host.reading, update);
    appendIfNew(row.releases, host.release);
    const QStringList excluding = host.excluding(update.name);
    for (const EstateCluster* cluster : host.clusters) {
        appendIfNew(row.clusters, cluster->id);
        if (excluding.contains(cluster->name)) {
            appendIfNew(row.excludedOn, cluster->name);
        } else if (update.state != UpdateState::Ready) {
            appendIfNew(update.state == UpdateState::Held ? row.heldOn : row.blockedOn,
                        cluster->name);
        } else if (excluding.isEmpty()) {
            appendIfNew(row.installable, cluster->id);
        }
    }
}

Presence packageCell(const PackageRow& row, const std::set<const EstateHost*>& pendingOn,
                     const EstateHosts& hosts, Environment environment, TimePoint now)
{
    PresenceCount count(row.version, row.releases, now);
    for (const EstateHost& host : hosts) {
        if (!host.isIn(environment)) {
            continue;
        }
        const HostUpdates& reading = *host.reading;
        const QString installed = reading.installed.value(row.package);
        if (pendingOn.contains(&host)) {
            QStringList names;
            for (const EstateCluster* cluster : host.clusters) {
                if (cluster->environment == environment) {
                    names.append(cluster->name);
                }
            }
            count.addPending(installed, names);
        } else if (reading.installed.isEmpty() || reading.unfinished.contains(row.package)) {
            count.addUnknown();
        } else if (installed == row.version) {
            count.addInstalled(reading, row.package, !mayAwaitReboot(reading, row.package));
        } else if (!installed.isEmpty()) {
            count.addOther(host.release, reading.format, installed);
        }
    }
    return count.result();
}

std::vector<PackageRow> packageRows(const EstateHosts& hosts,
                                    const std::vector<Environment>& environments, TimePoint now)
{
    std::map<std::pair<QString, QString>, std::pair<PackageRow, std::set<const EstateHost*>>>
        byName;
    for (const EstateHost& host : hosts) {
        for (const PackageUpdate& update : host.reading->updates) {
            auto& [row, pendingOn] = byName[{update.name, update.to}];
            addToPackageRow(row, host, update);
            pendingOn.insert(&host);
        }
    }
    std::vector<PackageRow> rows;
    for (auto& entry : byName) {
        auto& [row, pendingOn] = entry.second;
        row.hosts = std::ssize(pendingOn);
        row.needsReboot = asksForReboot(row.package);
        for (const Environment environment : environments) {
            row.cells.push_back(packageCell(row, pendingOn, hosts, environment, now));
        }
        rows.push_back(std::move(row));
    }
    std::ranges::stable_sort(rows, {}, [now](const PackageRow& row) {
        return std::tuple(!row.fixes.isSecurity, row.fixes.severity() != FixSeverity::Critical,
                          row.installable.empty() && !row.fixes.isSecurity,
                          row.fixes.since.value_or(now));
    });
    return rows;
}

ClusterUpdatesRow clusterUpdatesRow(const EstateCluster& cluster,
                                    const std::vector<const EstateHost*>& hosts, TimePoint now)
{
    ClusterUpdatesRow row{cluster.id, cluster.name, cluster.environment, std::ssize(hosts)};
    std::map<QString, Fixes> packages;
    QSet<QString> installable;
    QSet<QString> excluded;
    for (const EstateHost* host : hosts) {
        const HostUpdates& reading = *host->reading;
        row.unknownHosts += doubtAbout(reading, now).isEmpty() ? 0 : 1;
        row.reboots += reading.needsReboot() ? 1 : 0;
        row.isOverdue = row.isOverdue || !overdueText(missingFixes({reading}), now).isEmpty();
        for (const PackageUpdate& update : reading.updates) {
            packages[update.name].add(reading, update);
            if (!host->excluding(update.name).isEmpty()) {
                excluded.insert(update.name);
            } else if (update.state == UpdateState::Ready) {
                installable.insert(update.name);
            }
        }
    }
    for (const auto& [name, fixes] : packages) {
        row.securityFixes += fixes.isSecurity ? 1 : 0;
        row.unclassified += fixes.isUnclassified ? 1 : 0;
        row.severity = std::max(row.severity, fixes.severity());
    }
    for (const auto& [name, fixes] : packages) {
        if (fixes.since && fixes.isSecurity == (row.securityFixes > 0)) {
            row.since = std::min(row.since.value_or(*fixes.since), *fixes.since);
        }
    }
    row.updates = std::ssize(packages);
    row.installable = installable.size();
    row.excluded = excluded.size();
    return row;
}

std::vector<ClusterUpdatesRow> clusterUpdatesRows(const std::vector<const EstateCluster*>& clusters,
                                                  const EstateHosts& hosts, TimePoint now)
{
    std::map<const EstateCluster*, std::vector<const EstateHost*>> hostsOf;
    for (const EstateHost& host : hosts) {
        for (const EstateCluster* cluster : host.clusters) {
            hostsOf[cluster].push_back(&host);
        }
    }
    std::vector<ClusterUpdatesRow> rows;
    rows.reserve(clusters.size());
    for (const EstateCluster* cluster : clusters) {
        rows.push_back(clusterUpdatesRow(*cluster, hostsOf[cluster], now));
    }
    std::ranges::sort(rows, {}, [now](const ClusterUpdatesRow& row) {
        return std::tuple(!row.isOverdue, row.securityFixes == 0, row.unknownHosts == 0,
                          row.updates + row.reboots == 0, row.since.value_or(now), row.name);
    });
    return rows;
}

void addEstateVerdict(EstateUpdates& estate, qsizetype reboots, TimePoint now)
{
    using enum EstateUpdates::Verdict;
    QSet<QString> fixes;
    QSet<QString> unclassified;
    std::optional<TimePoint> oldest;
    for (const PackageRow& row : estate.packages) {
        if (row.fixes.isSecurity) {
            fixes.insert(row.package);
        } else if (row.fixes.isUnclassified) {
            unclassified.insert(row.package);
        }
        if (row.fixes.isSecurity && row.fixes.since) {
            oldest = std::min(oldest.value_or(now), *row.fixes.since);
        }
    }
    estate.securityFixes = fixes.size();
    TextList parts;
    const auto say = [&](bool applies, EstateUpdates::Verdict verdict, const Text& text) {
        if (applies) {
            estate.verdict = parts.isEmpty() ? verdict : estate.verdict;
            parts.append(text);
        }
    };
    const auto lacking = std::ranges::count_if(estate.clusters, &ClusterUpdatesRow::securityFixes);
    const auto pending = std::ranges::count_if(estate.clusters, &ClusterUpdatesRow::updates);
    const auto unknown = estate.unknownHosts.size();
    say(lacking > 0, Security,
        Text::tr("%n clusters lack security fixes", "%n cluster lacks security fixes", lacking));
    say(oldest.has_value(), Security,
        Text::tr("The oldest has been pending for %1").arg(pendingForText(oldest, now)));
    say(unknown > 0, Unknown,
        Text::tr("The updates of %n hosts are not known", "The updates of %n host are not known",
                 unknown));
    say(lacking == 0 && pending > 0, Pending,
        Text::tr("%n clusters have pending updates", "%n cluster has pending updates", pending));
    say(!unclassified.isEmpty(), Pending, unclassifiedText(unclassified.size()));
    say(reboots > 0, Pending,
        Text::tr("%n hosts need a reboot", "%n host needs a reboot", reboots));
    say(estate.clusters.empty(), NothingCovered,
        Text::tr("No cluster has hosts whose updates can be listed"));
    say(parts.isEmpty(), UpToDate,
        estate.notCovered.empty() ? Text::tr("All hosts are up to date")
                                  : Text::tr("All hosts that are covered are up to date"));
    estate.headline = Text::sentences({parts.first()});
    estate.detail = Text::sentences(parts.mid(1));
}

} // namespace

EstateUpdates estateUpdates(const std::vector<EstateCluster>& clusters, TimePoint now)
{
    EstateUpdates estate;
    std::vector<const EstateCluster*> covered;
    using enum Environment;
    for (const Environment environment : {Practice, Test, Staging, Untagged, Production}) {
        for (const EstateCluster& cluster : clusters) {
            if (cluster.environment == environment && cluster.notCovered.isEmpty()) {
                covered.push_back(&cluster);
                appendIfNew(estate.environments, environment);
            }
        }
    }
    for (const EstateCluster& cluster : clusters) {
        if (!cluster.notCovered.isEmpty()) {
            estate.notCovered.push_back({cluster.id, cluster.name, {}, cluster.notCovered});
        }
    }
    const EstateHosts hosts = estateHosts(covered);
    qsizetype reboots = 0;
    for (const EstateHost& host : hosts) {
        const HostUpdates& reading = *host.reading;
        reboots += reading.needsReboot() ? 1 : 0;
        if (const Text doubt = doubtAbout(reading, now); !doubt.isEmpty()) {
            estate.unknownHosts.push_back(
                {host.reader->id, host.reader->name, reading.node, Text::sentences({doubt})});
        }
        if (reading.indexedAt) {
            estate.indexedAt = std::min(estate.indexedAt.value_or(now), *reading.indexedAt);
        }
    }
    estate.packages = packageRows(hosts, estate.environments, now);
    estate.products = productRows(covered, estate.environments, now);
    estate.clusters = clusterUpdatesRows(covered, hosts, now);
    addEstateVerdict(estate, reboots, now);
    return estate;
}

} // namespace quorate::product
