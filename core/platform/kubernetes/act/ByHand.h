// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Act.h"
#include "core/platform/kubernetes/observe/NodeObject.h"

/// Restarting or shutting down a node. Kubernetes has no API for this, so a person does it and we
/// infer from the cluster's state when it is done. Pure.
namespace quorate::platform::kubernetes {

/// The result of polling the node once.
struct NodeGlimpse {
    enum class Own {
        None,
        Silent,
        Ill,
        Well
    };                                  ///< its own API server; None: it has none (a worker)
    bool told = false;                  ///< an API server answered a quorum read
    std::optional<NodeObject> node;     ///< nullopt despite `told`: the node is no longer listed
    std::optional<TimePoint> renewedAt; ///< of its kubelet's lease; nullopt: absent or forbidden
    Own own = Own::None;
    bool bootIdShared = false; ///< another node has the same boot id, so it proves nothing
};

/// All limits are our own, since we do not control the machine. A node gets as long as in MSS
/// (docs/domain.md: ready within 15 minutes), and the person gets the same time to restart it.
struct ByHandTimes {
    Millis goneLimit = std::chrono::minutes(15); ///< from the act until the node is seen gone
    Millis backLimit = std::chrono::minutes(15); ///< from then on until it is back
    Millis lateAfter{15'000};  ///< 1.5 times a kubelet's 10 s renewal interval (Merge.h)
    Millis graceAfter{40'000}; ///< node-monitor-grace-period (Merge.h)
};

/// Follows one node through a restart or shutdown. A node has restarted once it is Ready with a new
/// boot id. If the boot id is missing or shared (nodes in containers), the node must have been seen
/// gone and its kubelet must have reported since. A node that returns with its old, unique boot id
/// was unreachable, not restarted. A kubelet's silence counts only while an API server can report
/// on it.
class ByHandWatch {
public:
    ByHandWatch(QString node, bool isReboot, QString bootId, ByHandTimes times, TimePoint now);

    void look(const NodeGlimpse& seen, TimePoint now);
    [[nodiscard]] OperationStatus::State state() const { return m_state; }
    /// Text for the user; changes only when something has happened.
    [[nodiscard]] const Text& text() const { return m_text; }
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; } ///< set when failed
    [[nodiscard]] double progress() const;
    /// The node is back with its old boot id; the caller should check whether others share it.
    [[nodiscard]] bool needsBootIds() const { return m_needsBootIds; }

private:
    [[nodiscard]] bool isGone(const NodeGlimpse& seen, TimePoint now) const;
    [[nodiscard]] Text whyGone(const NodeGlimpse& seen) const;
    void noteGone(const NodeGlimpse& seen, TimePoint now);
    void lookBack(const NodeGlimpse& seen);
    void end(const Text& text);
    void checkLimit(TimePoint now);
    [[nodiscard]] Text request() const;

    QString m_node;
    bool m_isReboot;
    QString m_bootId; ///< before the act
    ByHandTimes m_times;
    TimePoint m_since;   ///< start of the current timeout
    TimePoint m_heardAt; ///< the kubelet's last heartbeat, or when we began to listen
    std::optional<TimePoint> m_renewedAt;
    std::optional<TimePoint> m_renewedBefore; ///< the last renewal before the node went away
    OperationStatus::State m_state = OperationStatus::State::Running;
    Text m_text;
    Text m_goneText;
    std::optional<Error> m_error;
    bool m_gone = false;
    bool m_needsBootIds = false;
};

} // namespace quorate::platform::kubernetes
