// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Inventory.h"
#include "core/platform/kubernetes/observe/Servers.h"
#include "core/platform/kubernetes/observe/Workloads.h"

#include <QHash>

namespace quorate::platform::kubernetes {

constexpr int kEventsMax = 500; ///< our own limit; the newest are kept (etcd keeps an hour)

/// Builds an inventory from objects that arrive one by one, in any order, keeping only the fields
/// that are shown. A pod belongs to the workloads in its namespace whose selector it matches. Pure.
class InventoryBuilder {
public:
    /// `kind`: a workload kind, "pod" or "event". Objects that cannot be decoded are skipped, so
    /// that one bad object does not hide the others.
    void add(const QString& kind, const QJsonObject& object);
    void forget(const QString& kind); ///< call when the listing of this kind restarts
    [[nodiscard]] Inventory finish(TimePoint now) &&;

private:
    using Labels = std::vector<int>; ///< sorted; a number stands for namespace, key and value
    struct Pod {
        Labels labels;
        QString node;
        int restarts = 0;
        std::optional<TimePoint> startedAt;
    };
    [[nodiscard]] Labels numbersOf(const Meta& meta, const std::map<QString, QString>& labels);
    void matchPods();

    QHash<QString, int> m_numbers;
    TextPool m_texts;
    std::vector<std::pair<Workload, Labels>> m_workloads;
    std::vector<Pod> m_pods;
    std::vector<ClusterEvent> m_events;
};

/// Lists workloads, pods and events. Skips kinds that the user may not list, but fails if all of
/// them are forbidden.
[[nodiscard]] Async<Inventory>
readInventory(Servers& servers, const std::shared_ptr<const Clock>& clock, std::stop_token stop);

} // namespace quorate::platform::kubernetes
