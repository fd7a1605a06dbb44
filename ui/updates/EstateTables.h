// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/cluster/UpdateRows.h"

namespace quorate::ui {

struct EstateClusterLine {
    product::ClusterUpdatesRow facts{};
    QString pendingFor{};
    QString activity{}; ///< "Refreshing…"; may be empty
    QString packages{}; ///< with their advisories and CVEs, for the filter
    bool operator==(const EstateClusterLine&) const = default;
};
/// The field `packages` of each cluster that has updates.
[[nodiscard]] std::map<ClusterId, QString> pendingNames(const product::EstateUpdates& estate);
/// The ID of a row is that of its cluster.
[[nodiscard]] SnapshotTableModel<EstateClusterLine>* makeEstateClusterModel(QObject* parent);

struct EstateProductLine {
    product::ProductRow facts{};
    PresenceCells cells{};
    QString action{};
    bool operator==(const EstateProductLine&) const = default;
};
inline constexpr QLatin1String kProductActionColumn("action");
[[nodiscard]] SnapshotTableModel<EstateProductLine>* makeEstateProductModel(QObject* parent);

} // namespace quorate::ui
