// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/platform/feature/Certificates.h"

/// For products whose certificates cannot be installed by a program: prepares the files for a
/// person to install. Also reads and writes the files of a pair.
namespace quorate::service {

inline constexpr char kByHand[] = "by-hand"; ///< CertificatePair::id

/// The pair that the nodes serve to users, inferred from the cluster file alone: on port 443, or at
/// an endpoint in `typed` with the same host.
[[nodiscard]] platform::CertificatePair pairByHand(const ClusterFile& file,
                                                   const std::vector<net::TlsEndpoint>& typed);
/// Writes the same files as `writePair`, plus one that holds both key and certificate. Returns the
/// installation steps in order, with `ownSteps` of the product if there are any.
[[nodiscard]] Result<TextList> prepareByHand(const ClusterFile& file, const QString& folder,
                                             const QByteArray& chainPem, const Secret& keyPem,
                                             const TextList& ownSteps);

/// The files that `writePair` wrote, as one PEM text.
[[nodiscard]] Result<std::shared_ptr<const Secret>> readPairFiles(const QString& folder);
[[nodiscard]] Error noFormer(); ///< NotFound "no-former-pair"

} // namespace quorate::service
