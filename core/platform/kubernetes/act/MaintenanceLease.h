// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/platform/kubernetes/observe/Servers.h"

namespace quorate::platform::kubernetes {

inline constexpr char kLeaseName[] = "quorate-maintenance";

/// Interprets a Lease object; nullopt if nobody holds it (never acquired, released or expired).
std::optional<Lease> leaseFrom(const LeaseObject& object, const QString& owner,
                               TimePoint serverNow);
/// The request body that acquires or renews the lease. `before`: the current object; empty if none.
QJsonObject leaseBody(const QString& nameSpace, const QJsonObject& before, const QString& owner,
                      const QString& note, TimePoint serverNow, Seconds ttl);
/// The request body that releases the lease by clearing its holder.
QJsonObject releasedBody(const QJsonObject& before, TimePoint serverNow);

/// The right to coordinate, stored as a coordination.k8s.io/v1 Lease. The resourceVersion settles
/// races: the API server accepts only one of two concurrent writes. Stored times use the API
/// server's clock.
class MaintenanceLease final : public QObject {
    Q_OBJECT
public:
    explicit MaintenanceLease(Servers& servers, QObject* parent = nullptr);

    [[nodiscard]] Async<Lease> acquire(QString owner, QString note, std::stop_token stop);
    [[nodiscard]] Async<Lease> renew(QString owner, std::stop_token stop);
    [[nodiscard]] Async<bool> release(QString owner, std::stop_token stop);
    [[nodiscard]] Async<std::optional<Lease>> read(std::stop_token stop);

private:
    struct Found {
        QJsonObject object; ///< empty: there is none
        std::optional<Lease> lease;
    };
    [[nodiscard]] TimePoint now() const { return m_servers.options().clock->now(); }
    [[nodiscard]] std::optional<Lease> leaseOf(const LeaseObject& object) const;
    [[nodiscard]] Async<Found> look(std::stop_token stop);
    [[nodiscard]] Async<Lease> write(const Found& found, const QString& note, std::stop_token stop);
    [[nodiscard]] QString path(bool collection) const;
    [[nodiscard]] Error refused(const KubeAnswer& answer) const;

    Servers& m_servers;
    QString m_owner; ///< who we are
};

} // namespace quorate::platform::kubernetes
