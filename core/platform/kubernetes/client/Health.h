// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/base/Result.h"
#include "core/platform/kubernetes/client/Fields.h"

/// Health reports of API servers and etcd. Pure.
namespace quorate::platform::kubernetes {

struct HealthCheck {
    QString name; ///< "etcd", "poststarthook/rbac/bootstrap-roles"
    bool ok = false;
    QString text; ///< "ok", "failed: reason withheld"
    bool operator==(const HealthCheck&) const = default;
};

/// `/readyz?verbose` or `/livez?verbose`. A plain "ok" has no checks.
struct HealthReport {
    bool ok = false;
    std::vector<HealthCheck> checks;
    bool operator==(const HealthReport&) const = default;

    /// The result of the checks "etcd" and "etcd-readiness"; nullopt if neither is listed.
    [[nodiscard]] std::optional<bool> etcd() const;
    [[nodiscard]] QStringList failed() const; ///< names of the checks that failed
    /// Only start-up hooks fail, so the server is still starting.
    [[nodiscard]] bool isStarting() const;
    [[nodiscard]] bool isShuttingDown() const;
};
/// The HTTP `status` decides; `body` gives the reasons. Never fails: any body yields a report.
HealthReport readHealth(int status, const QByteArray& body);

struct EtcdMember {
    QString id; ///< decimal
    QString name;
    QStringList peerUrls;
    QStringList clientUrls;
    bool isLearner = false;
    bool operator==(const EtcdMember&) const = default;
};

struct EtcdStatus {
    QString memberId;
    QString leaderId; ///< "0" or empty: it knows of no leader
    QString version;
    quint64 raftTerm = 0;
    quint64 appliedIndex = 0;
    bool isLearner = false;
    QStringList errors; ///< alarms: "memberID:7 alarm:NOSPACE"
    bool operator==(const EtcdStatus&) const = default;
    [[nodiscard]] bool knowsLeader() const
    {
        return !leaderId.isEmpty() && leaderId != QLatin1String("0");
    }
};

} // namespace quorate::platform::kubernetes
