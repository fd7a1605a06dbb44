// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/Parity.h"
#include "core/product/Properties.h"
#include "core/service/ClusterService.h"

namespace quorate::service {

/// What every node with an address has; of those that do not answer, why. "not-offered" where the
/// platform has no activation files.
[[nodiscard]] Async<std::vector<product::NodeProducts>> lookAtProducts(ClusterService& cluster);

/// Sends the chosen files to the nodes that lack them, node by node.
[[nodiscard]] Change installActivations(const product::ActivationChoice& choice,
                                        const ClusterStatus& status);
/// Takes the files from the nodes. Each is saved in `keepIn` first, so that it can be installed
/// again.
[[nodiscard]] Change removeActivations(const std::vector<product::NodeProducts>& nodes,
                                       const QStringList& files, const QString& keepIn);
/// Carries out what `parityOf` found, but for what is done by hand.
[[nodiscard]] Change mendParity(const product::Parity& parity,
                                const std::vector<product::NodeProducts>& nodes,
                                const QString& keepIn);

/// Starts the service anew: node by node where it has one instance a node, the leader's last.
[[nodiscard]] Change redeployService(const product::ServiceId& service,
                                     const ClusterStatus& status);
/// Changes properties, and then redeploys when that is wanted and needed.
[[nodiscard]] Change changeProperties(const product::ServiceId& service,
                                      const product::PropertySet& set,
                                      const std::vector<product::PropertyChange>& changes,
                                      bool redeploy, const ClusterStatus& status);

/// Where removed activation files are kept.
[[nodiscard]] QString activationFolder(const QString& home);

} // namespace quorate::service
