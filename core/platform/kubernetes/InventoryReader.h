// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/domain/Inventory.h"
#include "core/platform/kubernetes/Servers.h"
#include "core/platform/kubernetes/Workloads.h"

#include <QHash>

namespace quorate::platform::kubernetes {

constexpr int kEventsMax = 500; ///< our own bound: the latest; etcd keeps events for an hour

/// Makes an inventory of objects that come one by one, in any order, and keeps of each only what is
/// shown. Pods belong to the workloads of their namespace whose selector they match. Pure.
class InventoryBuilder {
public:
    /// `kind`: that of a workload, "pod" or "event". What cannot be decoded is left out: one odd
    /// object must not hide all others.
    void add(const QString& kind, const QJsonObject& object);
    void forget(const QString& kind); ///< its list begins anew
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

/// Lists workloads, pods and events. What the user may not list is left out, unless nothing is
/// left: then its error.
[[nodiscard]] Async<Inventory>
readInventory(Servers& servers, const std::shared_ptr<const Clock>& clock, std::stop_token stop);

} // namespace quorate::platform::kubernetes
