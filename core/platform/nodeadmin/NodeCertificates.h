// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Certificates.h"
#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

/// The cluster's own certificate, at `/certificates/cluster`. Older nodes without this path yield
/// Validation "not-offered".
class NodeCertificates final : public Certificates {
public:
    explicit NodeCertificates(std::shared_ptr<Nodes> nodes)
        : m_nodes(std::move(nodes))
    {}

    [[nodiscard]] Async<std::vector<CertificateSite>>
    certificateSites(std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<CertificatePair>>
    certificatePairs(std::stop_token stop) override;
    [[nodiscard]] Async<std::shared_ptr<const Secret>> readPair(QString id,
                                                                std::stop_token stop) override;
    [[nodiscard]] Async<TextList> rehearseExchange(CertificateExchange exchange,
                                                   std::stop_token stop) override;
    [[nodiscard]] Async<bool> exchange(CertificateExchange exchange, IdempotencyKey key,
                                       std::stop_token stop) override;

private:
    std::shared_ptr<Nodes> m_nodes;
};

/// Protocol error if the response does not match the API specification.
[[nodiscard]] Result<CertificatePair> decodeClusterCertificate(const QJsonObject& object);

} // namespace quorate::platform::nodeadmin
