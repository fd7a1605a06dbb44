// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Licence.h"
#include "core/product/Parity.h"
#include "core/service/cluster/ClusterService.h"

namespace quorate::service {

/// The products on every node that has an address, or the error for a node that does not respond.
/// Fails with "not-offered" if the platform has no activation files.
[[nodiscard]] Async<std::vector<product::NodeProducts>> lookAtProducts(ClusterService& cluster);
[[nodiscard]] Async<Inventory> lookAtServices(ClusterService& cluster);
[[nodiscard]] Async<product::LicenceList> lookAtLicences(ClusterService& cluster);

/// Sends the chosen files to the nodes that lack them, node by node.
[[nodiscard]] Change installActivations(const product::ActivationChoice& choice,
                                        const ClusterStatus& status);
/// The same, and then removes the files that the new ones supersede, as `removeActivations` does.
[[nodiscard]] Change replaceActivations(const product::ActivationChoice& choice,
                                        const std::vector<product::NodeProducts>& nodes,
                                        const ClusterStatus& status, const QString& keepIn);
/// Removes the files from the nodes. Each is first saved in `keepIn`, so it can be reinstalled.
[[nodiscard]] Change removeActivations(const std::vector<product::NodeProducts>& nodes,
                                       const QStringList& files, const QString& keepIn);
/// Gives a node that is not yet a member exactly the activation files that `member` has.
[[nodiscard]] Change matchActivations(const product::NodeProducts& newcomer,
                                      const product::NodeProducts& member, const QString& keepIn);
/// Applies the fixes that `parityOf` found, except those done by hand.
[[nodiscard]] Change mendParity(const product::Parity& parity,
                                const std::vector<product::NodeProducts>& nodes,
                                const QString& keepIn);

/// Where removed activation files are kept.
[[nodiscard]] QString activationFolder(const QString& home);

} // namespace quorate::service
