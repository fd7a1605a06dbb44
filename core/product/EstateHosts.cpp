// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/product/EstateHosts.h"

#include "core/domain/Exclusions.h"

#include <QRegularExpression>

#include <algorithm>

namespace quorate::product {
namespace {

/// A host whose clock was not set yet has installed its packages in 1970.
constexpr std::chrono::sys_days kEarliestInstallation{std::chrono::year(2000) / 1 / 1};

QStringList sortedOnce(QStringList words)
{
    words.removeDuplicates();
    words.sort();
    return words;
}

Presence::State stateOfPresence(const Presence& cell)
{
    using enum Presence::State;
    const qsizetype others = cell.awaitingRestart + cell.unknown + cell.older + cell.newer;
    for (const auto& [count, state] : {std::pair{cell.pending, Pending},
                                       {cell.running, others == 0 ? Runs : Partly},
                                       {cell.awaitingRestart, Installed},
                                       {cell.unknown, Unknown},
                                       {cell.older, Older},
                                       {cell.newer, Newer},
                                       {cell.otherRelease, OtherRelease}}) {
        if (count > 0) {
            return state;
        }
    }
    return NotInstalled;
}

} // namespace

bool EstateHost::isIn(Environment environment) const
{
    return std::ranges::count(clusters, environment, &EstateCluster::environment) > 0;
}

QStringList EstateHost::excluding(const QString& package) const
{
    QStringList names;
    for (const EstateCluster* cluster : clusters) {
        if (isExcluded(package, cluster->excluded)) {
            names.append(cluster->name);
        }
    }
    return names;
}

QString releaseOf(const HostUpdates& host)
{
    static const QRegularExpression untilNumber(QStringLiteral(R"(^\D*\d*)"));
    return untilNumber.match(host.os).captured();
}

EstateHosts estateHosts(const std::vector<const EstateCluster*>& clusters)
{
    const auto worth = [](const HostUpdates& one) {
        return std::pair(one.readAt, one.problem.isEmpty());
    };
    EstateHosts hosts;
    std::map<QString, std::size_t> places;
    for (const EstateCluster* cluster : clusters) {
        for (const HostUpdates& reading : cluster->hosts) {
            const auto machine = cluster->machines.find(reading.node);
            const std::size_t place =
                machine == cluster->machines.end()
                    ? hosts.size()
                    : places.try_emplace(machine->second, hosts.size()).first->second;
            EstateHost& host = place == hosts.size() ? hosts.emplace_back() : hosts[place];
            if (host.reading == nullptr || worth(reading) > worth(*host.reading)) {
                host.reading = &reading;
                host.reader = cluster;
                host.release = releaseOf(reading);
            }
            if (host.clusters.empty() || host.clusters.back() != cluster) {
                host.clusters.push_back(cluster);
            }
        }
    }
    return hosts;
}

PresenceCount::PresenceCount(QString version, QStringList releases, TimePoint now)
    : m_version(std::move(version))
    , m_releases(std::move(releases))
    , m_now(now)
{}

void PresenceCount::addPending(const QString& installed, const QStringList& clusters)
{
    ++m_cell.pending;
    m_cell.clusters += clusters;
    if (!installed.isEmpty()) {
        m_replaced.append(installed);
    }
}

void PresenceCount::addInstalled(const HostUpdates& host, const QString& package, bool isRunning)
{
    if (!isRunning) {
        ++m_cell.awaitingRestart;
        return;
    }
    ++m_cell.running;
    const TimePoint at = host.installedAt.value(package);
    m_isDated = m_isDated && at > kEarliestInstallation && at < m_now + std::chrono::days(1);
    m_cell.since = std::max(m_cell.since.value_or(TimePoint()), std::min(at, m_now));
}

void PresenceCount::addOther(const QString& release, PackageFormat format, const QString& installed)
{
    if (!m_releases.contains(release)) {
        ++m_cell.otherRelease;
        m_foreign.append(installed);
        return;
    }
    ++(std::is_lt(comparePackageVersions(format, installed, m_version)) ? m_cell.older
                                                                        : m_cell.newer);
    m_cell.versions.append(installed);
}

Presence PresenceCount::result() const
{
    Presence cell = m_cell;
    cell.state = stateOfPresence(cell);
    cell.since = m_isDated ? cell.since : std::nullopt;
    if (cell.state == Presence::State::Pending) {
        cell.versions = m_replaced;
    } else if (cell.state == Presence::State::OtherRelease) {
        cell.versions = m_foreign;
    }
    cell.versions = sortedOnce(cell.versions);
    cell.clusters = sortedOnce(cell.clusters);
    return cell;
}

} // namespace quorate::product
