// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/certificate/ExchangeService.h"
#include "core/service/cluster/ClusterService.h"

/// A certificate that is sent to each node. A node may restart to load it, so it passes the gate
/// first, and the next one waits until it serves.
namespace quorate::service {

/// A replacement or a rollback that is ready to be sent.
struct ExchangeOrder {
    platform::CertificatePair pair{};
    platform::CertificateExchange exchange{};
    QByteArray sha256{}; ///< of the certificate
    Text title{};
    RestartConsent consent{};
};

/// What users will notice. Empty unless the pair is sent to each node.
[[nodiscard]] TextList restartWarnings(const ClusterStatus& status,
                                       const platform::CertificatePair& pair);

/// Whether no node serves while this pair is replaced.
[[nodiscard]] bool causesOutage(const ClusterStatus& status, const platform::CertificatePair& pair);

/// Precondition error "gate-refused" if the first node may not restart, even with an accepted
/// outage.
[[nodiscard]] std::optional<Error> restartRefusal(ClusterService& cluster,
                                                  const platform::CertificatePair& pair,
                                                  const QStringList& overrides);

/// A cluster that is down has nothing to lose, and may need the certificate on several nodes to
/// recover, so it gets it without the gate and the waits. Errors: Precondition "gate-refused" and
/// "warnings-not-accepted"; Server "not-whole" if a node does not return.
[[nodiscard]] Async<int> exchangeOnNodes(ClusterService& cluster, const ExchangeOrder& order);

} // namespace quorate::service
