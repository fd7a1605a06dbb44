// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/store/Store.h"

/// Hosts may run several instances of one system. Each is a cluster, and its unit tells them apart.
namespace quorate::service {

/// The unit that the operator has given for the first host, without ".service". Empty: discovered.
[[nodiscard]] QString givenUnit(const ClusterFile& file);

/// The setting of the store that has what discovery found on the host.
[[nodiscard]] QString findingsKey(const ClusterFile& file, const ClusterFileNode& host);
[[nodiscard]] QByteArray storedFindings(store::Store& store, const ClusterFile& file,
                                        const ClusterFileNode& host);

/// What connecting the hosts of `file` means, beside the clusters that are known.
struct Connection {
    ClusterFile file{};               ///< with all that was not given again, and a name of its own
    std::optional<ClusterId> known{}; ///< the cluster that it connects again
};
/// Precondition "cluster-exists" if it is unclear which instance is meant, and "name-taken".
[[nodiscard]] Result<Connection> connectionOf(store::Store& store,
                                              const std::vector<store::ClusterProfile>& known,
                                              const ClusterFile& file);

/// Precondition "name-taken" if another cluster than `own` has this name.
[[nodiscard]] Result<void> checkNameFree(const std::vector<store::ClusterProfile>& known,
                                         const QString& name, const ClusterId& own);

} // namespace quorate::service
