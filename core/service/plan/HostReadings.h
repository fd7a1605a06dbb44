// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Async.h"
#include "core/domain/ClusterSnapshot.h"
#include "core/domain/Updates.h"

namespace quorate::service {

/// A key for the host of each node that has answered, which is the same in all clusters. If several
/// nodes report one machine, they may be containers, so then their addresses must be equal too.
[[nodiscard]] std::map<NodeId, QString> hostKeys(const ClusterSnapshot& snapshot);

/// Lets requests that are under way at the same time share the list of a host's updates. A request
/// gets only a list that was begun after it was made, so none is older than its own would be.
class HostReadings final {
public:
    using Request = qint64;
    using Answers = std::vector<HostUpdates>; ///< the list comes first

    [[nodiscard]] Request newRequest() { return ++m_lastRequest; }
    /// Passes `answers` on, and offers their list to the other requests.
    [[nodiscard]] Async<Answers> lend(const QString& host, bool refreshesIndex,
                                      Async<Answers> answers);
    /// Nullopt if the request has to ask for itself. A list that failed has a `problem`.
    [[nodiscard]] std::optional<Async<HostUpdates>> borrow(const QString& host, Request request,
                                                           bool refreshesIndex);

private:
    struct Reading {
        Request after = 0;
        bool refreshesIndex = false;
        std::optional<HostUpdates> list{};
        std::vector<Resolver<HostUpdates>> waiting{};
    };

    Request m_lastRequest = 0;
    std::map<QString, std::shared_ptr<Reading>> m_readings;
};

} // namespace quorate::service
