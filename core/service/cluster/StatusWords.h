// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/TrustStore.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

ClusterIdentity identityOf(const store::ClusterProfile& profile);

/// The CA of the cluster file and the pins of the store.
[[nodiscard]] Result<net::TrustPolicy> trustPolicyOf(store::Store& store, const ClusterFile& file);

[[nodiscard]] Error readOnlyError();

/// Finds a node by id or name; returns `text` itself if none matches. An ambiguous name fails with
/// Validation "several-nodes", which lists the matches.
[[nodiscard]] Result<NodeId> nodeCalled(const ClusterSnapshot& snapshot, const QString& text);

/// Adds members that the nodes report but the cluster file does not list. They have no address and
/// no observation.
void addUnlistedMembers(ClusterSnapshot& snapshot);

/// An untrusted certificate on any node blocks all changes until a person has decided.
std::optional<Error> tlsRefusal(const std::vector<NodeRecord>& records);

[[nodiscard]] QStringList nodeNamesIf(const ClusterSnapshot& snapshot,
                                      bool (*test)(const NodeRecord&));

/// "No response from node-3, so this list is incomplete"; empty when all nodes answer. For every
/// list that is put together from their answers.
[[nodiscard]] Text silenceText(const ClusterStatus& status);

} // namespace quorate::service
