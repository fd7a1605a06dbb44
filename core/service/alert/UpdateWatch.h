// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/product/EstateUpdates.h"
#include "core/service/alert/Attention.h"
#include "core/service/plan/UpgradeService.h"

#include <QSet>

namespace quorate::service {

/// Reads the updates of every cluster's hosts from their own indexes: once an hour, and after each
/// run, restart or refresh. Clusters that share a host are asked together. Lives on the GUI thread.
class UpdateWatch final : public QObject {
    Q_OBJECT
public:
    using RefreshMark = std::function<QString(const ClusterId&)>; ///< see indexRefreshMark
    using Neighbours = std::function<std::vector<ClusterId>(ClusterService&)>; ///< share a host
    enum class Activity : std::uint8_t { Idle, Asking, Refreshing };

    UpdateWatch(ClusterRegistry& clusters, UpgradeService& upgrades, const RunService& runs,
                const Clock& clock, RefreshMark refreshMark = {}, Neighbours neighbours = {});
    /// Empty if they are not known.
    [[nodiscard]] const UpdateSurvey& of(const ClusterId& cluster) const;
    /// Takes what someone else has just read.
    void note(const ClusterId& cluster, const UpdateSurvey& survey);
    /// The updates of all clusters. They are computed again only after `changed`, or after a
    /// minute, so ask as often as you like. Never null.
    [[nodiscard]] std::shared_ptr<const product::EstateUpdates> estate() const;
    /// A sentence on why the cluster's updates cannot be listed; empty if they can.
    [[nodiscard]] Text whyNotCovered(const ClusterId& cluster) const;

    /// Refreshes the package indexes of every covered cluster, each at its own pace. One that is
    /// read-only is only asked again, and one with a run is left alone. Failures show in `estate`.
    void refreshAll();
    [[nodiscard]] Activity activityOf(const ClusterId& cluster) const;
    [[nodiscard]] qsizetype refreshingCount() const; ///< of clusters

    /// For each component with a new version, for security updates, reboots, and unknown lists.
    [[nodiscard]] std::vector<Need> needs(const ClusterId& cluster) const;
    /// The issue about overdue security fixes in production, if there are any. It is no alert.
    [[nodiscard]] std::vector<Need> overdueNeeds(const ClusterId& cluster) const;
    /// Whether the absence of a need proves that it is over.
    [[nodiscard]] bool knows(const ClusterId& cluster) const;

Q_SIGNALS:
    void changed(); ///< `of` and `estate` may differ
    void activityChanged(const quorate::ClusterId& cluster);

private:
    struct Known {
        UpdateSurvey survey{};
        Text failure{};                             ///< why `survey` is empty
        std::vector<product::MissingFix> missing{}; ///< outlasts a failure
        QStringList settings{};                     ///< and silent hosts, which `estate` shows
        TimePoint askedAt{};
        std::optional<TimePoint> partlySince{}; ///< only some of its hosts answer
        QString hostStates{};                   ///< when they were asked
        QString refreshMark{};                  ///< likewise
        Activity activity = Activity::Idle;
        int request = 0; ///< only the answer to the last one counts
    };
    void follow(const ClusterId& cluster);
    void forgetRemoved();
    [[nodiscard]] bool mayAsk(ClusterService& cluster) const;
    [[nodiscard]] bool isDue(const ClusterStatus& status, const Known& known) const;
    void ask(ClusterService& cluster, Activity activity);
    void take(const ClusterId& cluster, const Result<UpdateSurvey>& survey);
    [[nodiscard]] product::EstateCluster inEstate(ClusterService& cluster) const;
    void announceChange();

    ClusterRegistry& m_clusters;
    UpgradeService& m_upgrades;
    const RunService& m_runs;
    const Clock& m_clock;
    RefreshMark m_refreshMark;
    Neighbours m_neighbours;
    std::map<ClusterId, Known> m_known;
    QSet<QString> m_words; ///< names and versions of packages, which most hosts have in common
    int m_requests = 0;
    mutable std::shared_ptr<const product::EstateUpdates> m_estate;
    mutable TimePoint m_estateAt;
};

} // namespace quorate::service
