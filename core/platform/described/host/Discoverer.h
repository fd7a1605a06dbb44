// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"
#include "core/platform/described/host/Throttle.h"
#include "core/platform/feature/Discovery.h"
#include "core/system/Jq.h"

namespace quorate::platform::described {

/// Keeps what was discovered on each host, and decides when to examine the host again.
class Discoverer final : public Discovery {
public:
    Discoverer(Hosts& hosts, const PlatformRequest& request);

    [[nodiscard]] Async<Discovered> examine(NodeId node) override;
    [[nodiscard]] Async<Discovered> discover(NodeId node) override;
    void outdate() override;
    [[nodiscard]] systems::Findings findings(const NodeId& node) const override;

    /// What `findings` has for the setting kind, without a copy of the rest.
    [[nodiscard]] std::optional<QString> foundKind(const NodeId& node) const;

    /// Examines the host if nothing is known about it.
    [[nodiscard]] Async<bool> beforePoll(const NodeId& node);
    /// Examines it again if the findings may be outdated. True if its settings have changed.
    /// If the node has just stopped being ready, that is left to the next poll.
    [[nodiscard]] Async<bool> afterPoll(const NodeId& node, const Trial& trial);
    /// No poll ends before its host has been examined again, unless that has just been done.
    void expire();
    /// Examines the host again, unless that has just been done. If it fails, the findings stay.
    [[nodiscard]] Async<bool> refresh(const NodeId& node);
    [[nodiscard]] bool isBusy() const;
    /// While a job restarts the service, polls do not examine what it has half done.
    void noteRestart(const NodeId& node, bool isUnderWay);

private:
    struct Known {
        QJsonObject output{}; ///< of `discover.jq`
        systems::Findings findings{};
        QString polledKind{};
        QString state{};     ///< stateOf the host when it was examined; empty: the next poll tells
        TimePoint foundAt{}; ///< also by an earlier process
        std::optional<TimePoint> examinedAt{};
        TimePoint restartsUntil{};
        bool isOutdated = false; ///< something may have changed the host since `examinedAt`
        bool isExpired = false;
        bool wasReady = false; ///< at the last poll
        std::vector<Resolver<Discovered>> waiting{};
    };

    [[nodiscard]] Async<Discovered> askHost(const NodeId& node);
    [[nodiscard]] Result<Discovered> take(const NodeId& node, const QJsonObject& answers,
                                          const QJsonObject& output);
    [[nodiscard]] bool wasJustExamined(const Known& known) const;
    [[nodiscard]] Async<bool> waitForKinds();
    void endWaitForKinds();
    /// A hash of what the findings depend on. `instance` is empty unless the node is ready.
    [[nodiscard]] QString stateOf(const NodeId& node, const QString& instance) const;
    void store(const NodeId& node);

    Hosts& m_hosts;
    const PlatformRequest& m_request;
    systems::Jq m_jq;
    std::map<NodeId, Known> m_known;
    std::vector<Resolver<bool>> m_waitingForKinds;
    Throttle m_throttle;
};

} // namespace quorate::platform::described
