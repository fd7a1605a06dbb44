// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/service/alert/Attention.h"
#include "core/service/plan/UpgradeService.h"

namespace quorate::service {

/// Reads the updates of every cluster's hosts from their own indexes: once an hour, and after each
/// run, restart or refresh. Lives on the GUI thread.
class UpdateWatch final : public QObject {
    Q_OBJECT
public:
    using RefreshMark = std::function<QString(const ClusterId&)>; ///< see indexRefreshMark

    UpdateWatch(ClusterRegistry& clusters, UpgradeService& upgrades, const RunService& runs,
                const Clock& clock, RefreshMark refreshMark = {});
    /// Empty if they are not known.
    [[nodiscard]] const UpdateSurvey& of(const ClusterId& cluster) const;
    /// Takes what someone else has just read.
    void note(const ClusterId& cluster, const UpdateSurvey& survey);
    /// For each component with a new version, for security updates, reboots, and unknown lists.
    [[nodiscard]] std::vector<Need> needs(const ClusterId& cluster) const;
    /// Whether the absence of a need proves that it is over.
    [[nodiscard]] bool knows(const ClusterId& cluster) const;

Q_SIGNALS:
    void changed();

private:
    struct Known {
        UpdateSurvey survey{};
        TimePoint askedAt{};
        QString hostStates{};  ///< when they were asked
        QString refreshMark{}; ///< likewise
        bool isAsking = false;
    };
    void askIfDue(const ClusterId& cluster);

    ClusterRegistry& m_clusters;
    UpgradeService& m_upgrades;
    const RunService& m_runs;
    const Clock& m_clock;
    RefreshMark m_refreshMark;
    std::map<ClusterId, Known> m_known;
};

} // namespace quorate::service
