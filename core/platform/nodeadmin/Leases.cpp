// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/Leases.h"

#include <QJsonDocument>
#include <QUuid>

namespace quorate::platform::nodeadmin {
namespace {

/// Each call gets a new key, so that a node never replays the response for an expired lease.
QString freshKey() { return QUuid::createUuid().toString(QUuid::WithoutBraces); }

Error withOwner(Error error, const Lease& lease, TimePoint now)
{
    const Text age = toDurationText(now - lease.acquiredAt);
    error.message = lease.note.isEmpty()
                        ? Text::tr("%1 has held the maintenance lease for %2").arg(lease.owner, age)
                        : Text::tr("%1 has held the maintenance lease for %2 (%3)")
                              .arg(lease.owner, age, lease.note);
    error.cure =
        Text::tr("Contact the holder, or wait. Unless it is renewed, the lease expires in %1")
            .arg(toDurationText(lease.expiresAt - now));
    return error;
}

} // namespace

Leases::Leases(std::shared_ptr<Nodes> nodes, Seconds ttl)
    : m_nodes(std::move(nodes))
    , m_ttl(ttl)
{}

Result<std::optional<Lease>> Leases::decode(const net::HttpResponse& response) const
{
    auto lease = net::jsonBody(response).and_then(decodeLease);
    if (lease && *lease) {
        (*lease)->ours = (*lease)->owner == m_owner;
        if (const auto theirs = net::serverTime(response.headers)) {
            (*lease)->setClockAhead(*theirs - m_nodes->clock().now());
        }
    }
    return lease;
}

Async<std::optional<Lease>> Leases::read(std::stop_token stop)
{
    auto asked = m_nodes->askAny([stop](const NodeClientPtr& node) {
        return node->send(node->request("GET", QStringLiteral("/cluster/lease")), stop);
    });
    return andThen(std::move(asked),
                   [self = shared_from_this()](const net::HttpResponse& response) {
                       return self->decode(response);
                   });
}

Async<Lease> Leases::take(const QByteArray& method, const QString& owner, const QString& note,
                          std::stop_token stop)
{
    m_owner = owner;
    QJsonObject body{{QStringLiteral("owner"), owner},
                     {QStringLiteral("ttlSeconds"), static_cast<int>(m_ttl.count())}};
    if (!note.isEmpty()) {
        body.insert(QStringLiteral("note"), note);
    }
    const QByteArray text = QJsonDocument(body).toJson(QJsonDocument::Compact);
    auto asked = m_nodes->askAny([method, text, stop](const NodeClientPtr& node) {
        auto request = node->request(method, QStringLiteral("/cluster/lease"));
        request.body = text;
        request.idempotencyKey = freshKey();
        return node->send(std::move(request), stop);
    });
    auto taken = andThen(
        std::move(asked),
        [self = shared_from_this()](const net::HttpResponse& response) -> Result<Lease> {
            auto lease = self->decode(response);
            if (!lease) {
                return fail(lease.error());
            }
            if (!*lease || !(*lease)->ours) {
                return fail(
                    ErrorKind::Protocol, QStringLiteral("lease-not-ours"),
                    Text::tr(
                        "The node granted the maintenance lease but reports a different holder"));
            }
            return **lease;
        });
    Resolver<Lease> out;
    auto future = out.future();
    detail::onAnswer<Lease>(
        std::move(taken), [self = shared_from_this(), out, stop](Result<Lease> result) {
            if (result || result.error().kind != ErrorKind::Conflict) {
                out.resolve(std::move(result));
                return;
            }
            detail::onAnswer<Lease>(self->explainConflict(result.error(), stop),
                                    [out](Result<Lease> told) { out.resolve(std::move(told)); });
        });
    return future;
}

/// Always returns an error, naming the owner and age of the conflicting lease.
Async<Lease> Leases::explainConflict(Error error, std::stop_token stop)
{
    Resolver<Lease> out;
    auto future = out.future();
    detail::onAnswer<std::optional<Lease>>(
        read(std::move(stop)),
        [self = shared_from_this(), out, error](Result<std::optional<Lease>> lease) {
            const bool known = lease && *lease;
            out.resolve(
                fail(known ? withOwner(error, **lease, self->m_nodes->clock().now()) : error));
        });
    return future;
}

Async<Lease> Leases::acquire(QString owner, QString note, std::stop_token stop)
{
    return take("POST", owner, note, std::move(stop));
}

Async<Lease> Leases::renew(QString owner, std::stop_token stop)
{
    return take("PUT", owner, {}, std::move(stop));
}

Async<bool> Leases::release(QString owner, std::stop_token stop)
{
    const QString path = QStringLiteral("/cluster/lease?owner=")
                         + QString::fromLatin1(QUrl::toPercentEncoding(owner));
    auto asked = m_nodes->askAny([path, stop](const NodeClientPtr& node) {
        auto request = node->request("DELETE", path);
        request.idempotencyKey = freshKey();
        return node->send(std::move(request), stop);
    });
    return andThen(std::move(asked),
                   [self = shared_from_this()](const net::HttpResponse&) -> Result<bool> {
                       self->m_owner.clear();
                       return true;
                   });
}

} // namespace quorate::platform::nodeadmin
