// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/client/KubeWatch.h"
#include "core/platform/kubernetes/observe/Merge.h"

namespace quorate::platform::kubernetes {

/// The nodes as one API server sees them, kept current by a watch. The first list is a quorum read.
/// If that fails, the server's cache is used, so that a lost cluster's nodes can still be listed.
class NodeStore final : public QObject {
    Q_OBJECT
public:
    explicit NodeStore(std::shared_ptr<KubeClient> client, QObject* parent = nullptr);

    void start();
    /// Call when the server stops or resumes responding: the watch reconnects at once.
    void suspect(const Error& error);
    /// Call when etcd has no quorum: lists from the server's cache instead of waiting.
    void takeRemembered();
    [[nodiscard]] bool isSynced() const { return m_synced; }
    /// Contact has been lost for longer than a reconnect takes, so the nodes may be outdated.
    [[nodiscard]] bool isStale(TimePoint now) const;
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }
    [[nodiscard]] NodeList nodes();
    /// Stores a newer version of one node that was read outside the watch.
    void put(NodeObject node);
    /// Resolves when the first list is complete, or after `limit`.
    [[nodiscard]] Async<bool> whenSynced(Millis limit);

Q_SIGNALS:
    void synced();

private:
    void open(const QString& resourceVersion);
    void take(const QList<KubeEvent>& events);

    std::shared_ptr<KubeClient> m_client;
    std::unique_ptr<KubeWatch> m_watch;
    std::map<QString, NodePtr> m_byName;
    NodeList m_list; ///< null: must be rebuilt
    std::optional<Error> m_error;
    TextPool m_texts;
    bool m_synced = false;
    bool m_remembered = false;
};

} // namespace quorate::platform::kubernetes
