// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Inventory.h"
#include "core/store/Activity.h"
#include "ui/common/table/SnapshotTableModel.h"

namespace quorate::ui {

struct WorkloadRow {
    QString id; ///< "deployment shop/web"
    Workload workload;
    bool isStale = false; ///< the latest refresh failed
    bool operator==(const WorkloadRow&) const = default;
};
struct EventRow {
    QString id;
    ClusterEvent event;
    bool operator==(const EventRow&) const = default;
};

[[nodiscard]] std::vector<WorkloadRow> workloadRows(const Inventory& inventory, bool isStale);
/// Whether a service still runs with its old properties on some node.
[[nodiscard]] bool needsRedeploy(const Workload& workload);
/// `warningsOnly` omits informational events.
[[nodiscard]] std::vector<EventRow> eventRows(const Inventory& inventory, bool warningsOnly);
/// An entry of the activity log as an event. The outcome is its reason, since a long message is
/// cut.
[[nodiscard]] ClusterEvent operatorEvent(const store::ActivityEntry& entry);

using WorkloadTableModel = SnapshotTableModel<WorkloadRow>;
using EventTableModel = SnapshotTableModel<EventRow>;
/// For appliances, whose services have no namespace, kind or image.
[[nodiscard]] WorkloadTableModel* makeServiceTableModel(QObject* parent);
[[nodiscard]] WorkloadTableModel* makeWorkloadTableModel(QObject* parent);
[[nodiscard]] EventTableModel* makeEventTableModel(QObject* parent);

} // namespace quorate::ui
