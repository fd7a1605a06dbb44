// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ClusterFile.h"
#include "core/net/TrustStore.h"

namespace quorate::service {

/// How a cluster file changes a known cluster's trust: who vouches for its nodes and who signs its
/// packages.
struct TrustChange {
    struct Addition {
        net::CertificateInfo certificate{};
        Text role{}; ///< "new CA of lab"
    };
    std::vector<Addition> added{}; ///< a person has to accept each of them
    TextList notes{};              ///< for the activity log, one sentence per difference
};
/// Fills in what `file` omits from `known`, and returns the differences.
TrustChange adoptTrust(const ClusterFile& known, ClusterFile& file, TimePoint now);
/// Describes the change in one sentence and says what to do.
Error trustChangeError(const TrustChange& change, const QString& clusterName);

} // namespace quorate::service
