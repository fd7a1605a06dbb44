// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/act/ByHand.h"
#include "core/platform/kubernetes/observe/Servers.h"

#include <QTimer>

#include <functional>

namespace quorate::platform::kubernetes {

/// Watches one node while a person restarts it or shuts it down, until that is done, it times out
/// or `stop` is requested. It changes nothing, so destroying it leaves nothing to undo.
class ByHandAct final : public QObject {
    Q_OBJECT
public:
    /// `before`: the node as it is now.
    ByHandAct(Servers& servers, OperationId id, const NodeObject& before, bool isReboot,
              std::stop_token stop, QObject* parent);

    void start() { look(); }
    [[nodiscard]] OperationStatus status() const;

private:
    void look();
    /// Reads from any API server that responds; `take` is not called if none does.
    void askAny(const QString& path, std::function<void(const KubeAnswer&)> take);
    void askNode();
    void askLease();
    void askOwnServer(KubeClient& client);
    void askBootIds();
    void part();

    Servers& m_servers;
    OperationId m_id;
    NodeId m_node;
    QString m_bootId;
    ByHandWatch m_watch;
    NodeGlimpse m_seen; ///< results of the current poll
    int m_open = 0;     ///< pending requests of the current poll
    bool m_bootIdShared = false;
    bool m_cancelled = false;
    std::stop_token m_stop;
    QTimer m_next;
};

} // namespace quorate::platform::kubernetes
