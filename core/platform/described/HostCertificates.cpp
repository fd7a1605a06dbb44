// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/described/HostCertificates.h"

#include "core/platform/described/Substitution.h"

namespace quorate::platform::described {

Error HostCertificates::notReplaceable()
{
    return makeError(ErrorKind::Validation, QStringLiteral("not-offered"),
                     QStringLiteral("Quorate cannot replace the certificates of hosts over SSH"),
                     QStringLiteral("Replace them on the nodes"));
}

std::vector<CertificateSite> HostCertificates::sitesOf(const NodeId& node,
                                                       const QString& address) const
{
    // An IPv6 address would need brackets, so the host is filled in after parsing.
    const QString placeholder = QStringLiteral("address.invalid");
    Variables variables = m_hosts.variables(node);
    variables[QStringLiteral("address")] = placeholder;
    std::vector<CertificateSite> sites;
    for (const QString& text : m_hosts.definition()->tlsEndpoints) {
        auto endpoint = bareCommand(text, variables).and_then(net::parseEndpoint);
        if (!endpoint) {
            continue; // an empty setting turns an endpoint off
        }
        endpoint->host.replace(placeholder, address);
        const QString role = QStringLiteral("%1, port %2")
                                 .arg(m_hosts.definition()->title, QString::number(endpoint->port));
        sites.push_back({.place = {.role = role, .isPublic = false}, .endpoint = *endpoint});
    }
    return sites;
}

Async<std::vector<CertificateSite>> HostCertificates::certificateSites(std::stop_token)
{
    using Sites = std::vector<CertificateSite>;
    std::vector<Async<QString>> addresses;
    for (const ClusterFileNode& node : m_hosts.file().nodes) {
        addresses.push_back(m_hosts.address(node.id));
    }
    return m_hosts.thenAll<Sites>(
        std::move(addresses), [this](const std::vector<Result<QString>>& found) -> Result<Sites> {
            Sites sites;
            auto address = found.begin();
            for (const ClusterFileNode& node : m_hosts.file().nodes) {
                for (CertificateSite& site :
                     sitesOf(node.id, (address++)->value_or(node.address.host()))) {
                    if (std::ranges::count(sites, site.endpoint, &CertificateSite::endpoint) == 0) {
                        sites.push_back(std::move(site));
                    }
                }
            }
            return sites;
        });
}

} // namespace quorate::platform::described
