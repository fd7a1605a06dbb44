// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/ReplicationApi.h"

#include "core/base/SecretText.h"

namespace quorate::platform::nodeadmin {
namespace {

using product::ReplicationStep;

product::ReplicationPeer readReplicationPeer(JsonReader& in)
{
    product::ReplicationPeer peer;
    peer.id = NodeId{in.string("id")};
    peer.testedAt = in.optionalTime("testedAt");
    peer.outcome = in.stringOr("outcome", {});
    peer.text = in.stringOr("text", {});
    return peer;
}

Result<product::ReplicationState> decodeReplication(const QJsonObject& object)
{
    JsonReader in(object);
    product::ReplicationState state;
    const auto role = product::replicationRoleFrom(in.string("role"));
    if (!role) {
        in.reject("role", Text::tr("standalone, primary or replica"));
    }
    state.role = role.value_or(product::ReplicationRole::Standalone);
    state.transport = in.string("transport");
    state.lockSeconds = static_cast<int>(in.integer("lockSeconds"));
    for (JsonReader& peer : in.objects("peers")) {
        state.peers.push_back(readReplicationPeer(peer));
        in.absorb(peer);
    }
    for (JsonReader& file : in.objects("packageData")) {
        state.packageData.emplace(file.string("name"), file.string("sha256"));
        in.absorb(file);
    }
    return in.finish(std::move(state));
}

/// Reserves the body up front, so that reallocation leaves no copy of the passphrase behind.
QByteArray roleBody(const ReplicationStep& step, const ReplicationSettings& settings)
{
    const QByteArray passphrase =
        settings.passphrase ? settings.passphrase->reveal() : QByteArray();
    QByteArray body;
    body.reserve(6 * passphrase.size() + 200);
    body.append("{\"role\":");
    appendJsonText(body, toString(step.role).toUtf8());
    body.append(",\"transport\":");
    appendJsonText(body, settings.transport.toUtf8());
    body.append(",\"lockSeconds\":" + QByteArray::number(settings.lockSeconds));
    if (step.role != product::ReplicationRole::Standalone) {
        body.append(",\"passphrase\":");
        appendJsonText(body, passphrase);
    }
    body.append('}');
    return body;
}

QByteArray peerBody(const ReplicationStep& step)
{
    QByteArray body = "{\"id\":";
    appendJsonText(body, step.peer.value.toUtf8());
    body.append('}');
    return body;
}

net::HttpRequest requestOf(const NodeClient& node, const ReplicationStep& step,
                           const ReplicationSettings& settings)
{
    const QString peer = QStringLiteral("/replication/peers/")
                         + QString::fromLatin1(QUrl::toPercentEncoding(step.peer.value))
                         + QStringLiteral("/test");
    net::HttpRequest request;
    switch (step.kind) {
    case ReplicationStep::Kind::SetRole:
        request = node.request("PUT", QStringLiteral("/replication"));
        request.body = roleBody(step, settings);
        break;
    case ReplicationStep::Kind::AddPeer:
        request = node.request("POST", QStringLiteral("/replication/peers"));
        request.body = peerBody(step);
        break;
    case ReplicationStep::Kind::TestPeer: request = node.request("POST", peer); break;
    case ReplicationStep::Kind::CopyData:
        request = node.request("POST", QStringLiteral("/replication/package-data"));
        request.body = peerBody(step);
        break;
    }
    return request;
}

} // namespace

Async<product::ReplicationState> ReplicationApi::replication(NodeId node, std::stop_token stop)
{
    const auto client = m_nodes->find(node);
    if (!client) {
        return ready<product::ReplicationState>(fail(client.error()));
    }
    return andThen((*client)->getJson(QStringLiteral("/replication"), std::move(stop)),
                   [client = *client](const QJsonObject& object) {
                       return decodeReplication(object).map([&](product::ReplicationState state) {
                           state.node = client->id();
                           state.name = client->label();
                           return state;
                       });
                   });
}

Async<bool> ReplicationApi::carryOut(ReplicationStep step, ReplicationSettings settings,
                                     IdempotencyKey key, std::stop_token stop)
{
    const auto client = m_nodes->find(step.node);
    if (!client) {
        return ready<bool>(fail(client.error()));
    }
    auto request = requestOf(**client, step, settings);
    request.idempotencyKey = key.value;
    const bool isTest = step.kind == ReplicationStep::Kind::TestPeer;
    return andThen((*client)->sendJson(std::move(request), std::move(stop)),
                   [isTest](const QJsonObject& object) -> Result<bool> {
                       JsonReader in(object);
                       const auto peer =
                           isTest ? readReplicationPeer(in) : product::ReplicationPeer{};
                       if (in.error()) {
                           return fail(*in.error());
                       }
                       if (isTest && peer.outcome != QLatin1String("passed")) {
                           return fail(ErrorKind::Conflict, peer.outcome, peer.text,
                                       Text::tr("Fix the problem, then test again"));
                       }
                       return true;
                   });
}

} // namespace quorate::platform::nodeadmin
