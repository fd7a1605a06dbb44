// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/Hosts.h"
#include "core/platform/feature/Certificates.h"

namespace quorate::platform::described {

/// Reads, on the node itself, the certificates that discovery found there. Whatever cannot be read
/// becomes a site with the reason.
[[nodiscard]] Async<std::vector<CertificateSite>> foundSites(Hosts& hosts, const NodeId& node,
                                                             const std::stop_token& stop);

/// Those that a restart would load. A server may still present a certificate that has been replaced
/// on disk, so endpoints are asked only if no file is known.
[[nodiscard]] Async<std::vector<CertificateSite>> sitesOnDisk(Hosts& hosts, const NodeId& node,
                                                              const std::stop_token& stop);

} // namespace quorate::platform::described
