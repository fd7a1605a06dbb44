// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Clock.h"
#include "core/base/Secret.h"
#include "core/domain/ClusterFile.h"
#include "core/net/Http.h"
#include "core/net/TrustStore.h"
#include "core/platform/Platform.h"

namespace quorate::platform {

struct Credentials {
    QString user;
    std::shared_ptr<const Secret> password;
};
/// Called before each login. If it returns null, requests fail with Unauthorized "password-needed".
/// A pointer that a node rejected is never offered to it again, so new credentials need a new
/// pointer. A wrong password is thus tried once per node, however often the cluster is polled.
using CredentialsProvider = std::function<std::shared_ptr<const Credentials>()>;

struct NodeAdminOptions {
    /// A node with an empty id adopts the id that it reports (connecting by address). For other
    /// nodes, a response with a different id is Protocol error "wrong-node".
    std::vector<ClusterFileNode> nodes;
    net::TrustPolicy trust;
    std::shared_ptr<const Clock> clock;
    CredentialsProvider credentials;
    net::HttpLimits limits;
    Seconds leaseTtl{180};         ///< docs/limits.md
    std::vector<NodeDoor> doors{}; ///< see Capabilities::doors
    bool offersProbe = false;      ///< a ready node is known to serve its users
};

/// Creates the platform for the Node Admin API v1 (resources/api/node-admin-v1.yaml). It lives on
/// the calling thread. When it is destroyed, pending calls fail with Cancelled.
[[nodiscard]] std::unique_ptr<Platform> makeNodeAdminPlatform(NodeAdminOptions options);

} // namespace quorate::platform
