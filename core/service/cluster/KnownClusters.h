// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/cluster/ClusterRegistry.h"
#include "core/store/Store.h"

#include <QHash>

#include <vector>

/// Tells clusters apart. Several clusters may share a name, an authority and even addresses, so a
/// cluster is identified by its own id or, if it reports none, by its address. Pure.
namespace quorate::service {

/// An address in the form used to store and compare it: "https://10.0.0.1:6443/k8s".
[[nodiscard]] QString serverText(const QUrl& address);

/// The known cluster that matches `found`, which was just contacted; null if it is new. Ignores
/// `found.id`.
[[nodiscard]] const store::ClusterProfile* knownAs(const std::vector<store::ClusterProfile>& known,
                                                   const store::ClusterProfile& found);

/// The likely match for `found` before any node has responded; null if there is none.
[[nodiscard]] const store::ClusterProfile* meantBy(const std::vector<store::ClusterProfile>& known,
                                                   const store::ClusterProfile& found);

/// An id for a new cluster: its file's or else clusterIdOf, unless another cluster has it.
[[nodiscard]] ClusterId freeId(const std::vector<store::ClusterProfile>& known,
                               const store::ClusterProfile& found);

/// The known cluster that a set of credentials points to (`file` has their server as its only
/// node). Null if there is none, or if that cannot be decided without contacting it.
[[nodiscard]] const store::ClusterProfile*
reachedBy(const std::vector<store::ClusterProfile>& known, const ClusterFile& file);

/// Finds a cluster by id or name; null if there is none. An ambiguous name fails with Validation
/// "several-clusters", which lists the matches.
[[nodiscard]] Result<const store::ClusterProfile*>
called(const std::vector<store::ClusterProfile>& known, const QString& reference);

/// The names of all clusters as of now, for whoever names many of them. Starts no polling.
class DistinctNames {
public:
    explicit DistinctNames(ClusterRegistry& clusters);
    /// The name, with the address if another cluster has the same name.
    [[nodiscard]] QString of(const ClusterIdentity& identity) const;

private:
    QHash<QString, int> m_uses;
};

/// One name of DistinctNames. It walks all clusters, so do not call it for each of them.
[[nodiscard]] QString distinctName(ClusterRegistry& clusters, const ClusterIdentity& identity);

/// Whether this is "SYSTEM@HOST", which names a cluster unless it has a name of its own.
[[nodiscard]] bool isDefaultName(const ClusterFile& file, const QString& name);
/// Scripts may use either name.
[[nodiscard]] bool isNameOf(const ClusterFile& file, const QString& name);

} // namespace quorate::service
