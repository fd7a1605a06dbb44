// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/MembersApi.h"

#include <QJsonDocument>

namespace quorate::platform::nodeadmin {
namespace {

using CandidateList = std::vector<quorum::Candidate>;

Result<CandidateList> decodeCandidates(const QJsonObject& object)
{
    JsonReader in(object);
    CandidateList list;
    for (JsonReader& entry : in.objects("items")) {
        quorum::Candidate candidate;
        candidate.id = NodeId{entry.string("id")};
        candidate.name = candidate.id.value;
        candidate.address = entry.string("address");
        candidate.version = Version::parse(entry.string("version")).value_or(Version());
        candidate.ready = entry.string("state") == QLatin1String("ready");
        candidate.sameProducts = entry.boolean("sameProducts");
        in.absorb(entry);
        list.push_back(std::move(candidate));
    }
    return in.finish(std::move(list));
}

} // namespace

Async<CandidateList> MembersApi::candidates(std::stop_token stop)
{
    auto answer = m_nodes->askAny([stop](const NodeClientPtr& node) {
        return node->send(node->request("GET", QStringLiteral("/cluster/candidates")), stop);
    });
    return andThen(std::move(answer), [nodes = m_nodes](const net::HttpResponse& response) {
        auto list = net::jsonBody(response).and_then(decodeCandidates);
        if (list) {
            std::vector<ClusterFileNode> found;
            for (const quorum::Candidate& each : *list) {
                found.push_back({.id = each.id,
                                 .name = each.name,
                                 .address = QUrl(QStringLiteral("https://") + each.address)});
            }
            nodes->learnCandidates(found);
        }
        return list;
    });
}

Async<OperationStatus> MembersApi::change(QByteArray method, QString path, QByteArray body,
                                          IdempotencyKey key, std::stop_token stop)
{
    return andThen(m_nodes->firstAnswering(stop), [=](const NodeClientPtr& node) {
        auto request = node->request(method, path);
        request.body = body;
        request.idempotencyKey = key.value;
        return andThen(node->sendJson(std::move(request), stop),
                       [node](const QJsonObject& object) -> Result<OperationStatus> {
                           auto answer = decodeAccepted(object);
                           if (!answer) {
                               return fail(answer.error().withContext(node->label()));
                           }
                           answer->status.id.value.prepend(node->id().value + QLatin1Char('/'));
                           return answer->status;
                       });
    });
}

Async<OperationStatus> MembersApi::join(NodeId newcomer, IdempotencyKey key, std::stop_token stop)
{
    const QByteArray body = QJsonDocument(QJsonObject{{QStringLiteral("id"), newcomer.value}})
                                .toJson(QJsonDocument::Compact);
    return change("POST", QStringLiteral("/cluster/members"), body, std::move(key),
                  std::move(stop));
}

Text MembersApi::joinRequests(const NodeId& newcomer) const
{
    return QStringLiteral("POST /cluster/members {\"id\": \"%1\"}").arg(newcomer.value);
}

Text MembersApi::removalRequests(const NodeId& member) const
{
    return QStringLiteral("DELETE /cluster/members/%1").arg(member.value);
}

Async<OperationStatus> MembersApi::removeMember(NodeId member, IdempotencyKey key,
                                                std::stop_token stop)
{
    const QString path = QStringLiteral("/cluster/members/")
                         + QString::fromLatin1(QUrl::toPercentEncoding(member.value));
    return change("DELETE", path, {}, std::move(key), std::move(stop));
}

} // namespace quorate::platform::nodeadmin
