// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/MaintenanceLease.h"

#include "core/platform/LeaseRefusal.h"

#include <QPointer>

namespace quorate::platform::kubernetes {
namespace {

constexpr char kNote[] = "quorate/note";

/// MicroTime, as the API wants it.
QString microTime(TimePoint time)
{
    QString text = toIso(time); // 2026-11-21T10:41:20.123Z
    return text.replace(QLatin1Char('Z'), QLatin1String("000Z"));
}

Error heldError(const Lease& lease, TimePoint now)
{
    return makeError(
        ErrorKind::Conflict, QStringLiteral("lease-held"),
        (lease.note.isEmpty() ? Text::tr("%1 has held the maintenance lease for %2")
                              : Text::tr("%1 has held the maintenance lease for %2 (%3)"))
            .arg(lease.owner, toDurationText(now - lease.acquiredAt), lease.note),
        Text::tr("Contact the holder or wait. The lease expires in %1 unless it is renewed")
            .arg(toDurationText(lease.expiresAt - now)));
}

Error lostError(const QString& owner)
{
    return makeError(ErrorKind::Conflict, QStringLiteral("lease-lost"),
                     Text::tr("%1 no longer holds the maintenance lease").arg(owner),
                     Text::tr("Acquire the lease again before making further changes"));
}

} // namespace

std::optional<Lease> leaseFrom(const LeaseObject& object, const QString& owner, TimePoint serverNow)
{
    if (object.holder.isEmpty() || !object.renewedAt) {
        return std::nullopt;
    }
    Lease lease;
    lease.owner = object.holder;
    lease.expiresAt = *object.renewedAt + Seconds(object.durationSeconds);
    lease.acquiredAt = object.acquiredAt.value_or(*object.renewedAt);
    const auto note = object.annotations.find(QLatin1String(kNote));
    lease.note = note == object.annotations.end() ? QString() : note->second;
    lease.ours = !owner.isEmpty() && lease.owner == owner;
    return serverNow < lease.expiresAt ? std::optional(lease) : std::nullopt;
}

QJsonObject leaseBody(const QString& nameSpace, const QJsonObject& before, const QString& owner,
                      const QString& note, TimePoint serverNow, Seconds ttl)
{
    QJsonObject object = before;
    QJsonObject meta = objectOf(object, "metadata");
    meta.insert(QStringLiteral("name"), QLatin1String(kLeaseName));
    meta.insert(QStringLiteral("namespace"), nameSpace);
    meta.remove(QStringLiteral("managedFields"));
    QJsonObject spec = objectOf(object, "spec");
    const bool renewal = textOf(spec, "holderIdentity") == owner;
    QJsonObject annotations = objectOf(meta, "annotations");
    if (!renewal || !note.isEmpty()) {
        annotations.insert(QLatin1String(kNote), note);
    }
    meta.insert(QStringLiteral("annotations"), annotations);
    if (!renewal) {
        spec.insert(QStringLiteral("acquireTime"), microTime(serverNow));
        if (!before.isEmpty()) {
            spec.insert(QStringLiteral("leaseTransitions"),
                        integerOf(spec, "leaseTransitions").value_or(0) + 1);
        }
    }
    spec.insert(QStringLiteral("holderIdentity"), owner);
    spec.insert(QStringLiteral("renewTime"), microTime(serverNow));
    spec.insert(QStringLiteral("leaseDurationSeconds"), static_cast<int>(ttl.count()));
    object.insert(QStringLiteral("apiVersion"), QStringLiteral("coordination.k8s.io/v1"));
    object.insert(QStringLiteral("kind"), QStringLiteral("Lease"));
    object.insert(QStringLiteral("metadata"), meta);
    object.insert(QStringLiteral("spec"), spec);
    return object;
}

QJsonObject releasedBody(const QJsonObject& before, TimePoint serverNow)
{
    QJsonObject object = before;
    QJsonObject meta = objectOf(object, "metadata");
    meta.remove(QStringLiteral("managedFields"));
    QJsonObject spec = objectOf(object, "spec");
    spec.insert(QStringLiteral("holderIdentity"), QString());
    spec.insert(QStringLiteral("renewTime"), microTime(serverNow));
    object.insert(QStringLiteral("metadata"), meta);
    object.insert(QStringLiteral("spec"), spec);
    return object;
}

MaintenanceLease::MaintenanceLease(Servers& servers, QObject* parent)
    : QObject(parent)
    , m_servers(servers)
{}

QString MaintenanceLease::path(bool collection) const
{
    const QString base = QStringLiteral("/apis/coordination.k8s.io/v1/namespaces")
                         + kubePath({m_servers.options().leaseNamespace})
                         + QStringLiteral("/leases");
    return collection ? base : base + QLatin1Char('/') + QLatin1String(kLeaseName);
}

/// Converts a non-2xx response to an error that names the namespace, which the operator can change.
Error MaintenanceLease::refused(const KubeAnswer& answer) const
{
    const KubeStatus status = statusFrom(answer);
    const QString& nameSpace = m_servers.options().leaseNamespace;
    if (answer.status == 403) {
        Error error = leaseNotPermitted(nameSpace, status.message);
        error.endpoint = answer.endpoint;
        return error;
    }
    if (answer.status == 404) { // a 404 for reading the lease itself is handled earlier
        return makeError(
            ErrorKind::Precondition, QStringLiteral("lease-namespace-absent"),
            Text::tr("The namespace \"%1\" for the maintenance lease does not exist")
                .arg(nameSpace),
            Text::tr("Create the namespace, or choose another one when you reconnect"));
    }
    return kubeError(status, answer.endpoint);
}

std::optional<Lease> MaintenanceLease::leaseOf(const LeaseObject& object) const
{
    const TimePoint serverNow = m_servers.serverNow();
    auto lease = leaseFrom(object, m_owner, serverNow);
    if (lease) {
        lease->setClockAhead(serverNow - now());
    }
    return lease;
}

Async<MaintenanceLease::Found> MaintenanceLease::look(std::stop_token stop)
{
    const QPointer<MaintenanceLease> self(this);
    return andThen(m_servers.get(path(false), {}, std::move(stop)),
                   [self](const KubeAnswer& answer) -> Result<Found> {
                       if (!self) {
                           return fail(cancelledError());
                       }
                       if (answer.status == 404) {
                           return Found{};
                       }
                       if (!answer.isOk()) {
                           return fail(self->refused(answer));
                       }
                       auto object = parseJsonObject(answer.body);
                       auto lease = object.and_then(decodeLeaseObject);
                       if (!lease) {
                           return fail(lease.error());
                       }
                       return Found{*object, self->leaseOf(*lease)};
                   });
}

Async<Lease> MaintenanceLease::write(const Found& found, const QString& note, std::stop_token stop)
{
    const TimePoint now = m_servers.serverNow();
    const QJsonObject body = leaseBody(m_servers.options().leaseNamespace, found.object, m_owner,
                                       note, now, m_servers.options().leaseTtl);
    const bool isNew = found.object.isEmpty();
    const QPointer<MaintenanceLease> self(this);
    return andThen(
        m_servers.change(jsonRequest(isNew ? "POST" : "PUT", path(isNew), body), stop),
        [self, stop](const KubeAnswer& answer) -> Async<Lease> {
            if (!self) {
                return ready<Lease>(fail(cancelledError()));
            }
            if (answer.status == 409) { // we lost the race; find out who won
                return andThen(self->look(stop), [self](const Found& winner) -> Result<Lease> {
                    if (self && winner.lease && !winner.lease->ours) {
                        return fail(heldError(*winner.lease, self->now()));
                    }
                    return fail(
                        ErrorKind::Conflict, QStringLiteral("lease-contended"),
                        Text::tr(
                            "The maintenance lease was changed by another client at the same time"),
                        Text::tr("Repeat the action"));
                });
            }
            if (!answer.isOk()) {
                return ready<Lease>(fail(self->refused(answer)));
            }
            auto object = parseJsonObject(answer.body).and_then(decodeLeaseObject);
            if (!object) {
                return ready<Lease>(fail(object.error()));
            }
            auto lease = self->leaseOf(*object);
            if (!lease || !lease->ours) {
                return ready<Lease>(fail(lostError(self->m_owner)));
            }
            return ready<Lease>(*lease);
        });
}

Async<Lease> MaintenanceLease::acquire(QString owner, QString note, std::stop_token stop)
{
    m_owner = std::move(owner);
    const QPointer<MaintenanceLease> self(this);
    return andThen(look(stop), [self, note = std::move(note), stop](const Found& found) {
        if (!self) {
            return ready<Lease>(fail(cancelledError()));
        }
        if (found.lease && !found.lease->ours) {
            return ready<Lease>(fail(heldError(*found.lease, self->now())));
        }
        return self->write(found, note, stop);
    });
}

Async<Lease> MaintenanceLease::renew(QString owner, std::stop_token stop)
{
    m_owner = std::move(owner);
    const QPointer<MaintenanceLease> self(this);
    return andThen(look(stop), [self, stop](const Found& found) {
        if (!self) {
            return ready<Lease>(fail(cancelledError()));
        }
        if (!found.lease || !found.lease->ours) {
            return ready<Lease>(fail(found.lease ? heldError(*found.lease, self->now())
                                                 : lostError(self->m_owner)));
        }
        return self->write(found, {}, stop);
    });
}

Async<bool> MaintenanceLease::release(QString owner, std::stop_token stop)
{
    m_owner = std::move(owner);
    const QPointer<MaintenanceLease> self(this);
    return andThen(look(stop), [self, stop](const Found& found) -> Async<bool> {
        if (!self) {
            return ready<bool>(fail(cancelledError()));
        }
        if (!found.lease || !found.lease->ours) {
            return ready<bool>(false); // we hold no lease to release
        }
        const QJsonObject body = releasedBody(found.object, self->m_servers.serverNow());
        return andThen(self->m_servers.change(jsonRequest("PUT", self->path(false), body), stop),
                       [](const KubeAnswer& answer) -> Result<bool> {
                           if (answer.status == 409) {
                               return false;
                           }
                           return answer.isOk()
                                      ? Result<bool>(true)
                                      : fail(kubeError(statusFrom(answer), answer.endpoint));
                       });
    });
}

Async<std::optional<Lease>> MaintenanceLease::read(std::stop_token stop)
{
    return andThen(look(std::move(stop)),
                   [](const Found& found) -> Result<std::optional<Lease>> { return found.lease; });
}

} // namespace quorate::platform::kubernetes
