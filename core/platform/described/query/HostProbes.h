// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"
#include "core/platform/feature/ClientProbes.h"

namespace quorate::platform::described {

/// A definition's `probe`. A script repeats on its host, so that neither polls nor the network
/// delay it. A request goes from this computer to every node.
class HostProbes final : public ClientProbes {
public:
    using Attempts = std::vector<ClientAttempt>;

    explicit HostProbes(Hosts& hosts)
        : m_hosts(hosts)
    {}
    [[nodiscard]] bool isOffered() const;
    [[nodiscard]] Text title() const override { return m_hosts.definition()->probe.title; }
    [[nodiscard]] Async<Attempts> collect(const NodeId& source, bool isLast) override;

private:
    struct Loop {
        QByteArray name{};
        TimePoint bootedAt = TimePoint::max(); ///< the host's uptime 0, by our clock
    };
    [[nodiscard]] Async<Attempts> startLoop(const NodeId& source);
    [[nodiscard]] Async<Attempts> sendRequests();

    Hosts& m_hosts;
    std::map<NodeId, std::shared_ptr<Loop>> m_loops;
    TimePoint m_answeredAt{}; ///< of the last request
    bool m_wasRefused = false;
};

} // namespace quorate::platform::described
