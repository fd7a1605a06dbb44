// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Outage.h"
#include "core/service/cluster/ClusterRegistry.h"
#include "core/service/run/RunService.h"

#include <map>
#include <ranges>

namespace quorate::service {

/// What happened to nodes and clusters while a window was open. Compares each status with the
/// previous one and records the changes. Changes caused by our own runs or single acts are marked
/// as planned. Lives on the GUI thread.
class Timeline final : public QObject {
    Q_OBJECT
public:
    /// Storage callbacks. A failed write is logged, and watching continues.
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
    ~Timeline() override; ///< saves when each state was last seen
    Q_DISABLE_COPY_MOVE(Timeline)

    /// The last 24 hours, oldest first.
    [[nodiscard]] const std::vector<store::Incident>& incidents() const { return m_incidents; }
    /// What the node itself last reported, not what its peers say; null if nothing is known.
    [[nodiscard]] const store::LastKnown* lastKnown(const ClusterId& cluster,
                                                    const NodeId& node) const;
    /// The node's current outage; null if the node is healthy or its state is unknown.
    [[nodiscard]] const Outage* outageOf(const ClusterId& cluster, const NodeId& node) const;

Q_SIGNALS:
    void changed();

private:
    using Key = std::pair<ClusterId, NodeId>;
    struct Seen {
        QString state{};
        Text by{};
    };
    struct Known {
        store::LastKnown last{};
        store::LastKnown answer{}; ///< the last state it reported itself
        TimePoint keptAt{};
        std::optional<TimePoint> doubtSince{}; ///< when it became unreachable
        std::optional<Outage> outage{};        ///< the ongoing outage
        // While users are cut off, but a run accounts for that.
        std::optional<TimePoint> excusedSince{};
        TimePoint excusedUntil{};
    };
    struct Order {
        Text what{};
        TimePoint at{};       ///< when it was last under way
        bool underWay = true; ///< as of the last check
        bool wasOut = false;  ///< the node went out; the order is done once it is back
        bool isOfRun = false; ///< a run brings back the nodes it takes out
    };
    struct Leader {
        NodeId node{};
        QString name{};
        TimePoint seenAt{};
        bool wasMissing = false; ///< a status since then had no leader that serves
    };
    using KnownRange = std::ranges::subrange<std::map<Key, Known>::const_iterator>;
    [[nodiscard]] KnownRange knownOf(const ClusterId& cluster) const;
    void seeCluster(const ClusterService& service);
    void seeLeader(const ClusterStatus& status);
    void dropRemovedClusters(); ///< as the store does
    void look(const ClusterId& id);
    void seeNonVoters(const ClusterStatus& status);
    void noteOrders(const ClusterService& service, const ClusterId& id);
    void noteDependents(const ClusterStatus& status);
    void order(const Key& key, const Text& what, bool isOfRun);
    void noteOrderOfOthers(const Key& key);
    void record(const store::Incident& incident);
    void dropOrder(const Key& key); ///< from now on, the node's outage is unplanned
    void judgeOrder(const Key& key, bool isBack);
    void see(const Key& key, const QString& name, const QString& version, const Seen& seen);
    [[nodiscard]] Text plannedBy(const Key& key);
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
    std::map<ClusterId, Leader> m_leaders;
};

/// Callbacks backed by `store`, which must outlive the timeline.
[[nodiscard]] Timeline::Keep keptIn(store::Store& store);

} // namespace quorate::service
