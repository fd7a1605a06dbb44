// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/platform/kubernetes/client/Fields.h"

#include <QMetaType>

#include <vector>

/// What runs on the nodes: pods, their controllers, disruption budgets, events. Pure.
namespace quorate::platform::kubernetes {

struct Owner {
    QString kind;
    QString name;
    bool operator==(const Owner&) const = default;
};

struct PodObject {
    Meta meta;
    std::map<QString, QString> labels;
    QString node;
    QString phase; ///< "Pending", "Running", "Succeeded", "Failed", "Unknown"
    std::optional<Owner> controller;
    bool ready = false;
    bool isMirror = false; ///< mirrors a static pod, run from a file; the API cannot stop it
    bool emptyDir = false; ///< has data that is lost with the pod
    int restarts = 0;
    QStringList images;
    std::optional<TimePoint> startedAt; ///< start of the newest running container
    std::optional<int> graceSeconds;    ///< terminationGracePeriodSeconds
    bool operator==(const PodObject&) const = default;

    [[nodiscard]] QString fullName() const; ///< "namespace/name"
    [[nodiscard]] bool isFinished() const;  ///< Succeeded or Failed: no container is running
    [[nodiscard]] bool isLeaving() const { return meta.deletedAt.has_value(); }
};
[[nodiscard]] Result<PodObject> decodePod(const QJsonObject& object);

/// A Deployment, StatefulSet or DaemonSet (apps/v1).
struct WorkloadObject {
    QString kind; ///< "deployment", "statefulset", "daemonset"
    Meta meta;
    int wanted = 0;
    int current = 0; ///< existing instances, old and new
    int updated = 0; ///< instances at the latest revision
    int ready = 0;
    int available = 0;
    qint64 observedGeneration = 0;
    bool onDelete = false; ///< does not replace instances automatically
    bool paused = false;
    int partition = 0; ///< a StatefulSet leaves instances below this number as they are
    QString currentRevision;
    QString updateRevision;
    QString progressReason; ///< reason of a Deployment's Progressing condition
    QString restartedAt;    ///< from the template: time of the last redeploy request
    std::map<QString, QString> annotations; ///< only Quorate's own
    std::map<QString, QString> selector;    ///< matchLabels
    QStringList images;
    bool operator==(const WorkloadObject&) const = default;
    [[nodiscard]] QString fullName() const;
};
/// `kind` as in WorkloadObject; Validation error "bad-kind" for any other.
[[nodiscard]] Result<WorkloadObject> decodeWorkload(const QString& kind, const QJsonObject& object);

/// The progress of a redeploy (or any template change), with text for the user.
struct Rollout {
    enum class State { Running, Done, Failed } state = State::Running;
    double progress = 0;
    Text text; ///< "2 of 3 new instances available"
    bool operator==(const Rollout&) const = default;
};
Rollout rolloutOf(const WorkloadObject& workload);

struct DisruptionBudget {
    Meta meta;
    std::map<QString, QString> selector; ///< matchLabels; expressions are not read (`selectsMore`)
    bool selectsMore = false;
    int allowed = 0;
    int healthy = 0;
    int wantedHealthy = 0;
    int expected = 0;
    bool operator==(const DisruptionBudget&) const = default;
    [[nodiscard]] bool covers(const PodObject& pod) const;
    [[nodiscard]] QString fullName() const;
    /// Why the budget blocks evictions.
    [[nodiscard]] Text text() const;
};
[[nodiscard]] Result<DisruptionBudget> decodeBudget(const QJsonObject& object);

struct EventObject {
    Meta meta;
    bool isWarning = false;
    QString reason;
    QString message;
    QString objectKind;
    QString objectName;
    QString source;
    int count = 1;
    std::optional<TimePoint> lastAt;
    bool operator==(const EventObject&) const = default;
};
[[nodiscard]] Result<EventObject> decodeEvent(const QJsonObject& object);

} // namespace quorate::platform::kubernetes
