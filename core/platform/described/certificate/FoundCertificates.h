// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/certificate/HostFile.h"
#include "core/platform/described/host/Hosts.h"
#include "core/platform/feature/Certificates.h"

namespace quorate::platform::described {

/// What discovery found, without the contents.
[[nodiscard]] std::vector<certificate::HostFile> foundFiles(const Hosts& hosts, const NodeId& node);
/// The same with their current and previous contents.
[[nodiscard]] Async<std::vector<certificate::HostFile>> readFoundFiles(Hosts& hosts,
                                                                       const NodeId& node);

/// Host, port, STARTTLS protocol and server name for a handshake that should show `leaf`. The last
/// two may be empty. `names` are preferred to those of the certificate.
[[nodiscard]] QByteArrayList
handshakeWords(const net::TlsEndpoint& at, const certificate::Certificate& leaf, QStringList names);

/// Reads, on the node itself, the certificates that discovery found there. Whatever cannot be read
/// becomes a site with the reason.
[[nodiscard]] Async<std::vector<CertificateSite>> foundSites(Hosts& hosts, const NodeId& node,
                                                             const std::stop_token& stop);

/// Those that a restart would load. A server may still present a certificate that has been replaced
/// on disk, so endpoints are asked only if no file is known.
[[nodiscard]] Async<std::vector<CertificateSite>> sitesOnDisk(Hosts& hosts, const NodeId& node,
                                                              const std::stop_token& stop);

} // namespace quorate::platform::described
