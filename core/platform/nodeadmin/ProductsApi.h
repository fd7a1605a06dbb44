// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Products.h"
#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

/// Activation files, node by node: resources/api/node-admin-products-v1.yaml.
class ProductsApi final : public Products {
public:
    explicit ProductsApi(std::shared_ptr<Nodes> nodes)
        : m_nodes(std::move(nodes))
    {}
    [[nodiscard]] Async<std::vector<product::Activation>>
    activations(NodeId node, std::stop_token stop) override;
    [[nodiscard]] Async<QByteArray> activationContent(NodeId node, QString file,
                                                      std::stop_token stop) override;
    [[nodiscard]] Async<OperationStatus> activate(NodeId node,
                                                  std::vector<product::ActivationFile> files,
                                                  IdempotencyKey key,
                                                  std::stop_token stop) override;
    [[nodiscard]] Async<OperationStatus> deactivate(NodeId node, QString file, IdempotencyKey key,
                                                    std::stop_token stop) override;
    [[nodiscard]] Async<std::optional<std::vector<product::TrustedCertificate>>>
    trusted(NodeId node, std::stop_token stop) override;
    [[nodiscard]] Async<bool> trust(NodeId node, std::vector<product::TrustedCertificate> more,
                                    IdempotencyKey key, std::stop_token stop) override;

private:
    std::shared_ptr<Nodes> m_nodes;
};

/// Pure; for tests.
[[nodiscard]] Result<std::vector<product::Activation>> decodeActivations(const QJsonObject& object);
[[nodiscard]] Result<std::vector<product::TrustedCertificate>>
decodeTrusted(const QJsonObject& object);

} // namespace quorate::platform::nodeadmin
