// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/observe/Servers.h"

namespace quorate::platform::kubernetes {

/// Asks the cluster what this user may do and caches the answers. Anything not yet checked counts
/// as forbidden.
class AccessBook final : public QObject {
    Q_OBJECT
public:
    explicit AccessBook(Servers& servers, QObject* parent = nullptr);

    [[nodiscard]] Capabilities capabilities() const;
    /// Queries each right and the cluster id. Every call queries again, because rights change.
    [[nodiscard]] Async<bool> ask(std::stop_token stop);

private:
    [[nodiscard]] Async<bool> askRights(const std::stop_token& stop);
    [[nodiscard]] Async<bool> askClusterId(const std::stop_token& stop);

    Servers& m_servers;
    std::map<QString, Access> m_answers; ///< by Right::text
    QString m_clusterId;
};

} // namespace quorate::platform::kubernetes
