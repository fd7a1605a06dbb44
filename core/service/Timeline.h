// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/ClusterRegistry.h"
#include "core/service/RunService.h"

#include <map>

namespace quorate::service {

/// From the moment at which a node left its good state until it was back; or a whole cluster.
struct Outage {
    ClusterId cluster{};
    QString name{}; ///< of the node; empty: the cluster as a whole
    TimePoint start{};
    std::optional<TimePoint> end{}; ///< nullopt: it lasts
    QString state{};                ///< the worst that it was in
    QString seenBy{};
    QString plannedBy{}; ///< empty: nobody had ordered it
    /// It began at some time after this one, while nobody watched. nullopt: at `start`.
    std::optional<TimePoint> notBefore{};
    [[nodiscard]] bool isOfCluster() const { return name.isEmpty(); }
    bool operator==(const Outage&) const = default;
};
/// By their start. `incidents` are oldest first.
[[nodiscard]] std::vector<Outage> outagesOf(const std::vector<store::Incident>& incidents);
/// "node-2 was down for 12 min, as node-1 and node-3 reported".
[[nodiscard]] QString textOf(const Outage& outage, TimePoint now);

/// What happened to nodes and clusters while a window was open: compares each status with the one
/// before, and keeps what has changed. What we had ordered ourselves, as a run or a single act, is
/// marked as planned. Lives on the GUI thread.
class Timeline final : public QObject {
    Q_OBJECT
public:
    /// Where it is kept. What fails to be written is told in the log; watching goes on.
    struct Keep {
        std::function<std::vector<store::Incident>(TimePoint since)> incidents{};
        std::function<std::vector<store::LastKnown>()> lastKnown{};
        std::function<void(const store::Incident&)> add{};
        std::function<void(const store::LastKnown&)> know{};
        std::function<std::optional<store::OpenAct>(const ClusterId&, const NodeId&)> lastSent{};
    };
    static constexpr Millis kShown = std::chrono::hours(24);

    Timeline(ClusterRegistry& clusters, const RunService& runs, const Clock& clock, Keep keep,
             QObject* parent = nullptr);

    /// Of the last 24 hours, oldest first.
    [[nodiscard]] const std::vector<store::Incident>& incidents() const { return m_incidents; }
    /// What a node said last, not what others say of it; null: nothing is known of it.
    [[nodiscard]] const store::LastKnown* lastKnown(const ClusterId& cluster,
                                                    const NodeId& node) const;
    /// Since when a node is not well, and how it is now; null: it is well, or nobody knows.
    [[nodiscard]] const Outage* outageOf(const ClusterId& cluster, const NodeId& node) const;

Q_SIGNALS:
    void changed();

private:
    using Key = std::pair<ClusterId, NodeId>;
    struct Seen {
        QString state{};
        QString by{};
    };
    struct Known {
        store::LastKnown last{};
        store::LastKnown answer{}; ///< the last that was its own word
        TimePoint keptAt{};
        std::optional<TimePoint> doubtSince{}; ///< since when it cannot be reached
        std::optional<Outage> outage{};        ///< while it lasts
    };
    struct Order {
        QString what{};
        TimePoint at{};       ///< when it was last under way
        bool underWay = true; ///< still, at the last look
        bool wasOut = false;  ///< the node has gone for it: once it is back, the order is done
        bool isOfRun = false; ///< which brings back whom it takes out
    };
    void look(const ClusterId& id);
    void noteOrders(const ClusterService& service, const ClusterId& id);
    void order(const Key& key, const QString& what, bool isOfRun);
    void noteOrderOfOthers(const Key& key);
    void record(const store::Incident& incident);
    void judgeOrder(const Key& key, bool isBack);
    void see(const Key& key, const QString& name, const QString& version, const Seen& seen);
    [[nodiscard]] QString plannedBy(const Key& key);
    [[nodiscard]] static std::optional<Seen> seenOf(const ClusterSnapshot& snapshot,
                                                    const quorum::VoterVerdict& verdict);
    [[nodiscard]] static std::optional<Seen> seenOf(const ClusterStatus& status);

    ClusterRegistry& m_clusters;
    const RunService& m_runs;
    const Clock& m_clock;
    Keep m_keep;
    std::vector<store::Incident> m_incidents;
    std::map<Key, Known> m_known;
    std::map<Key, Order> m_orders;
};

/// In the store; it outlives the timeline.
[[nodiscard]] Timeline::Keep keptIn(store::Store& store);

} // namespace quorate::service
