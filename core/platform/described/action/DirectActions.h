// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/described/host/Hosts.h"

namespace quorate::platform::described {

/// Runs actions that cannot be jobs: requests, and commands for a host without a shell. The node
/// keeps no record of them, so once a response is lost only the action's check can prove anything.
class DirectActions {
public:
    explicit DirectActions(Hosts& hosts)
        : m_hosts(hosts)
    {}

    /// Does nothing if the key is known.
    void start(const NodeId& node, const act::Command& command, const QString& key);
    /// NotFound if this process did not start it.
    [[nodiscard]] Result<OperationStatus> status(const QString& key) const;
    [[nodiscard]] Async<ProbeOutcome> probe(const NodeId& node, const act::Command& command,
                                            const QString& key);

private:
    struct Work {
        NodeId node;
        act::Command command;
        QString key;
        std::optional<Error> silence{}; ///< why the action itself got no response
        TimePoint checkUntil{};
    };

    void onResponse(Work work, const Result<Answer>& answer);
    void check(const Work& work);

    Hosts& m_hosts;
    std::map<QString, OperationStatus> m_statuses;
};

} // namespace quorate::platform::described
