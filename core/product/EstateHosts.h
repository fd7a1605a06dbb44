// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/EstateUpdates.h"

// What the parts of `estateUpdates` share. The values point into its argument.

namespace quorate::product {

struct EstateHost {
    const HostUpdates* reading = nullptr;  ///< the latest that any of its clusters has
    const EstateCluster* reader = nullptr; ///< that cluster
    QString release{};
    std::vector<const EstateCluster*> clusters{};

    [[nodiscard]] bool isIn(Environment environment) const;
    /// The names of its clusters that exclude the package, which then holds for all of them.
    [[nodiscard]] QStringList excluding(const QString& package) const;
};
using EstateHosts = std::vector<EstateHost>;

/// Each host of these clusters once.
[[nodiscard]] EstateHosts estateHosts(const std::vector<const EstateCluster*>& clusters);
/// "Rocky Linux 9" for "Rocky Linux 9.4 (Blue Onyx)".
[[nodiscard]] QString releaseOf(const HostUpdates& host);

/// Counts the hosts of one cell.
class PresenceCount final {
public:
    /// `releases` are those that offer the version.
    PresenceCount(QString version, QStringList releases, TimePoint now);

    void addUnknown() { ++m_cell.unknown; }
    void addPending(const QString& installed, const QStringList& clusters);
    /// A host that has the version itself.
    void addInstalled(const HostUpdates& host, const QString& package, bool isRunning);
    void addOther(const QString& release, PackageFormat format, const QString& installed);
    [[nodiscard]] Presence result() const;

private:
    QString m_version;
    QStringList m_releases;
    TimePoint m_now;
    Presence m_cell;
    QStringList m_replaced; ///< the versions of the hosts where it is pending
    QStringList m_foreign;  ///< those of other releases
    bool m_isDated = true;
};

/// `clusters` are in the order of `environments`.
[[nodiscard]] std::vector<ProductRow> productRows(const std::vector<const EstateCluster*>& clusters,
                                                  const std::vector<Environment>& environments,
                                                  TimePoint now);

} // namespace quorate::product
