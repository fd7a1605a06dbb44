// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/feature/Metering.h"
#include "core/platform/nodeadmin/Nodes.h"

namespace quorate::platform::nodeadmin {

/// /metering/pools, /sessions and /denials, from any node.
class NodeMetering final : public Metering {
public:
    explicit NodeMetering(std::shared_ptr<Nodes> nodes)
        : m_nodes(std::move(nodes))
    {}
    [[nodiscard]] Async<std::vector<LiveSession>> sessionsNow(std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<PoolLevel>> poolsNow(std::stop_token stop) override;
    [[nodiscard]] Async<UsageNews> newsSince(QString cursor, std::stop_token stop) override;

private:
    std::shared_ptr<Nodes> m_nodes;
};

/// Protocol errors name the field.
[[nodiscard]] Result<std::vector<LiveSession>> decodeLiveSessions(const QJsonObject& page);
struct NewsPages {
    QJsonObject sessions{};
    QJsonObject denials{};
    QJsonObject pools{};
    /// The sessions that were active just before the pages were fetched. A session in neither has
    /// ended, though the cluster no longer reports when.
    std::vector<LiveSession> inUse{};
};
/// `before` is the cursor that the request used.
[[nodiscard]] Result<UsageNews> decodeNews(const QString& before, const NewsPages& pages);
[[nodiscard]] Result<std::vector<PoolLevel>> decodeLevels(const QJsonObject& pools,
                                                          const std::vector<LiveSession>& sessions);

} // namespace quorate::platform::nodeadmin
