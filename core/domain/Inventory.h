// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Text.h"
#include "core/base/Time.h"

#include <QStringList>

#include <optional>
#include <vector>

namespace quorate {

/// Something that the cluster keeps running: a Deployment, StatefulSet or DaemonSet.
struct Workload {
    QString kind{}; ///< "deployment", "statefulset", "daemonset": as act::Redeploy takes it
    QString nameSpace{};
    QString name{};
    int wanted = 0;
    int ready = 0;
    int updated = 0;     ///< instances on the latest revision
    int restarts = 0;    ///< total over all its containers since the instances were created
    QStringList nodes{}; ///< where its instances run; sorted, no duplicates
    QStringList images{};
    Text progress{}; ///< "2 of 3 new instances are available"; empty when nothing is under way
    std::optional<TimePoint> since{}; ///< start time of its newest running instance
    bool operator==(const Workload&) const = default;
};

/// An event that the cluster recorded for one of its objects, usually about a failure.
struct ClusterEvent {
    TimePoint lastAt{};
    bool warning = false;
    QString reason{}; ///< "FailedScheduling"
    QString object{}; ///< "pod shop/web-1"
    QString message{};
    QString source{};
    int count = 1;
    bool operator==(const ClusterEvent&) const = default;
};

/// What runs on a cluster, at one moment.
struct Inventory {
    TimePoint takenAt{};
    std::vector<Workload> workloads{};  ///< by namespace, then name
    std::vector<ClusterEvent> events{}; ///< newest first
    bool operator==(const Inventory&) const = default;
};

} // namespace quorate
