// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/Platform.h"
#include "core/product/Activation.h"

namespace quorate::platform {

/// Optional interface of a Platform: products enabled by activation files, per node. Installing and
/// removing are long-running operations, tracked with `Platform::follow`.
class Products {
public:
    virtual ~Products() = default;
    [[nodiscard]] virtual Async<std::vector<product::Activation>> activations(NodeId node,
                                                                              std::stop_token) = 0;
    /// The file's content, for copying to another node or saving before removal.
    [[nodiscard]] virtual Async<QByteArray> activationContent(NodeId node, QString file,
                                                              std::stop_token stop) = 0;
    /// Installs all files or none. Conflict if the node rejects one.
    [[nodiscard]] virtual Async<OperationStatus>
    activate(NodeId node, std::vector<product::ActivationFile> files, IdempotencyKey key,
             std::stop_token stop) = 0;
    /// Stops the product on the node and removes whatever only it used.
    [[nodiscard]] virtual Async<OperationStatus>
    deactivate(NodeId node, QString file, IdempotencyKey key, std::stop_token stop) = 0;
    /// Certificates that the node trusts besides its system's; nullopt if it does not report them.
    [[nodiscard]] virtual Async<std::optional<std::vector<product::TrustedCertificate>>>
    trusted(NodeId node, std::stop_token stop) = 0;
    /// Adds trusted certificates to the node, with immediate effect.
    [[nodiscard]] virtual Async<bool> trust(NodeId node,
                                            std::vector<product::TrustedCertificate> more,
                                            IdempotencyKey key, std::stop_token stop) = 0;
};

} // namespace quorate::platform
