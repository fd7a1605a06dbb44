// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/Hosts.h"
#include "core/platform/feature/Licences.h"
#include "core/platform/feature/Metering.h"

namespace quorate::platform::described {

/// A definition's `licences` and `sessions`. Only active sessions are known, so a session is
/// recorded as ended when it is no longer listed.
class HostLists final : public Licences, public Metering {
public:
    explicit HostLists(Hosts& hosts)
        : m_hosts(hosts)
    {}

    [[nodiscard]] Async<product::LicenceList> licences() override;
    [[nodiscard]] Async<std::vector<LiveSession>> sessionsNow(std::stop_token stop) override;
    [[nodiscard]] Async<std::vector<PoolLevel>> poolsNow(std::stop_token) override
    {
        return ready<std::vector<PoolLevel>>(std::vector<PoolLevel>());
    }
    /// The cursor lists the pools seen so far, so that the last sessions of a pool can end.
    [[nodiscard]] Async<UsageNews> newsSince(QString cursor, std::stop_token stop) override;

private:
    /// Returns {"items": the output of the query's jq program}.
    [[nodiscard]] Async<QJsonObject> ask(const NodeId& node, const systems::Query& query);
    /// Asks the nodes from `index` on, until one answers.
    [[nodiscard]] Async<QJsonObject> askAny(const systems::Query& query, std::size_t index);

    Hosts& m_hosts;
};

} // namespace quorate::platform::described
