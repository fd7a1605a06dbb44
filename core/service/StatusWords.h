// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/TrustStore.h"
#include "core/service/ClusterService.h"

namespace quorate::service {

ClusterIdentity identityOf(const store::ClusterProfile& profile);

/// The CA of the cluster file and the pins of the store.
[[nodiscard]] Result<net::TrustPolicy> trustPolicyOf(store::Store& store, const ClusterFile& file);

[[nodiscard]] Error readOnlyError();

/// The node for what a person calls it: its id or its name; `text` itself when no node is called
/// so. Validation "several-nodes" names those that are.
[[nodiscard]] Result<NodeId> nodeCalled(const ClusterSnapshot& snapshot, const QString& text);

/// Adds the members that nodes name and the cluster file does not list: no address, no answer of
/// their own.
void addUnlistedMembers(ClusterSnapshot& snapshot);

/// A certificate that is not trusted at any node stops every change until a person has
/// decided.
std::optional<Error> tlsRefusal(const std::vector<NodeRecord>& records);

/// "No answer from node-3, so this list is incomplete"; empty when all nodes answer. For every list
/// that is put together from their answers.
[[nodiscard]] QString silenceText(const ClusterStatus& status);

} // namespace quorate::service
