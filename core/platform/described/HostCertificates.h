// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/Hosts.h"
#include "core/platform/feature/Certificates.h"

namespace quorate::platform::described {

/// A definition's `tls-endpoints` on every node. Their certificates cannot be replaced from here.
class HostCertificates final : public Certificates {
public:
    explicit HostCertificates(Hosts& hosts)
        : m_hosts(hosts)
    {}

    [[nodiscard]] Async<std::vector<CertificateSite>>
    certificateSites(std::stop_token stop) override;

    [[nodiscard]] Async<std::vector<CertificatePair>> certificatePairs(std::stop_token) override
    {
        return ready<std::vector<CertificatePair>>({});
    }
    [[nodiscard]] Async<std::shared_ptr<const Secret>> readPair(QString, std::stop_token) override
    {
        return ready<std::shared_ptr<const Secret>>(fail(notReplaceable()));
    }
    [[nodiscard]] Async<QStringList> rehearseExchange(CertificateExchange, std::stop_token) override
    {
        return ready<QStringList>(fail(notReplaceable()));
    }
    [[nodiscard]] Async<bool> exchange(CertificateExchange, IdempotencyKey,
                                       std::stop_token) override
    {
        return ready<bool>(fail(notReplaceable()));
    }

private:
    [[nodiscard]] static Error notReplaceable();
    [[nodiscard]] std::vector<CertificateSite> sitesOf(const NodeId& node,
                                                       const QString& address) const;

    Hosts& m_hosts;
};

} // namespace quorate::platform::described
