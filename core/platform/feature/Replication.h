// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Secret.h"
#include "core/platform/Platform.h"
#include "core/product/Replication.h"

namespace quorate::platform {

/// The settings that a server needs for its role; the same on all servers.
struct ReplicationSettings {
    QString transport{};                        ///< "http", "https"
    std::shared_ptr<const Secret> passphrase{}; ///< null for a stand-alone server
    int lockSeconds = 180;                      ///< the vendor's default (docs/limits.md)
};

/// Optional interface of a Platform: replication between servers. Each call is one request to one
/// server and is complete when the response arrives.
class Replication {
public:
    virtual ~Replication() = default;
    [[nodiscard]] virtual Async<product::ReplicationState> replication(NodeId node,
                                                                       std::stop_token stop) = 0;
    /// Runs one step of `setUpSteps` or `takeApartSteps`. A failed test is a Conflict with the
    /// test's outcome as its code.
    [[nodiscard]] virtual Async<bool> carryOut(product::ReplicationStep step,
                                               ReplicationSettings settings, IdempotencyKey key,
                                               std::stop_token stop) = 0;
};

} // namespace quorate::platform
