// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/ReportedBackup.h"
#include "core/domain/Updates.h"
#include "core/product/Licence.h"
#include "core/run/RunView.h"
#include "core/service/alert/Attention.h"
#include "core/service/alert/Timeline.h"
#include "ui/cluster/StateWords.h"
#include "ui/common/chart/QuorumRing.h"
#include "ui/common/chart/StepChart.h"
#include "ui/common/widget/Lists.h"

namespace quorate::ui {

/// The overview's content, computed without widgets.
[[nodiscard]] RingData ringOf(const service::ClusterStatus& status, const QString& selectedId);
/// Two lines: "Quorum needs 2 of 3", "Leader: node-1".
[[nodiscard]] QString ringCaption(const service::ClusterStatus& status);
/// The history, which ends in a gap if the status is old, as it is just after a sleep.
[[nodiscard]] std::vector<store::HistoryPoint> pointsUntil(TimePoint now,
                                                           const service::ClusterStatus& status);
/// Covers what was recorded, up to 24 hours.
[[nodiscard]] StepChartData historyOf(const service::ClusterStatus& status, TimePoint now);
/// "A node was not ready once, for 11 min."
[[nodiscard]] QString historyCaption(const service::ClusterStatus& status, TimePoint now);
/// "14.1.0 on all nodes", "14.2.0 on node-3 · 14.1.0 on node-1, node-2"
[[nodiscard]] QString versionsText(const ClusterSnapshot& snapshot);
/// Who holds the maintenance lease, for how long, and where it is stored: "ops1@host, for 4 min ·
/// namespace ops". Empty if nobody holds it and it has only one possible location.
[[nodiscard]] QString leaseText(const service::ClusterStatus& status, TimePoint now);
/// What keeps Quorate itself from the cluster.
[[nodiscard]] std::optional<AttentionItem> accessProblem(const service::ClusterStatus& status);
/// Everything that a person should look at, worst first. Ids are link targets of the panes.
[[nodiscard]] std::vector<AttentionItem> attentionOf(const service::ClusterStatus& status,
                                                     TimePoint now);
/// As above, with the needs first. Their ids are the needs' targets.
[[nodiscard]] std::vector<AttentionItem> attentionOf(const service::ClusterStatus& status,
                                                     const std::vector<service::Need>& needs,
                                                     TimePoint now);
/// The licences that have expired, expire soon or are invalid.
[[nodiscard]] std::vector<AttentionItem> attentionOf(const product::LicenceList& list,
                                                     TimePoint now);
/// What was done from here, and what happened to the nodes; newest first.
[[nodiscard]] std::vector<EventItem> eventsOf(const std::vector<store::ActivityEntry>& entries,
                                              const std::vector<service::Outage>& outages,
                                              const ClusterId& cluster, TimePoint now);
/// The line about the last backup, whose tone says whether it is recent.
[[nodiscard]] AttentionItem backupItem(const ReportedBackup& backup, TimePoint now);
/// New versions, security updates and needed reboots.
[[nodiscard]] std::vector<AttentionItem> attentionOf(const UpdateSurvey& hosts, TimePoint now);

} // namespace quorate::ui
