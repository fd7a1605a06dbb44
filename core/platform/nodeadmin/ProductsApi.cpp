// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/ProductsApi.h"

#include "core/certificate/Read.h"
#include "core/net/TrustStore.h"

#include <QJsonDocument>

namespace quorate::platform::nodeadmin {
namespace {

constexpr std::size_t kActivationsMax = 500; ///< one page; an appliance has a handful
const QString kTrusted = QStringLiteral("/certificates/trusted");

QString encoded(const QString& id) { return QString::fromLatin1(QUrl::toPercentEncoding(id)); }

Async<OperationStatus> accepted(const NodeClientPtr& node, net::HttpRequest request,
                                const IdempotencyKey& key, std::stop_token stop)
{
    request.idempotencyKey = key.value;
    return andThen(node->sendJson(std::move(request), std::move(stop)),
                   [node](const QJsonObject& object) -> Result<OperationStatus> {
                       auto answer = decodeAccepted(object);
                       if (!answer) {
                           return fail(answer.error().withContext(node->label()));
                       }
                       return answer->status;
                   });
}

product::Activation readActivationEntry(JsonReader& in)
{
    product::Activation out;
    out.file = in.string("id");
    out.product = in.string("product");
    out.title = in.string("title");
    out.kind = product::productKindFrom(in.string("kind"));
    out.validUntil = in.optionalTime("validUntil");
    out.answers = in.booleanOr("answers", true);
    const auto version = Version::parse(in.string("version"));
    if (!version) {
        in.reject("version", Text::tr("a version such as 14.2.0"));
        return out;
    }
    out.version = *version;
    return out;
}

} // namespace

Result<std::vector<product::Activation>> decodeActivations(const QJsonObject& object)
{
    JsonReader in(object);
    std::vector<product::Activation> list;
    for (JsonReader& entry : in.objects("items")) {
        if (list.size() == kActivationsMax) {
            in.reject("items", Text::tr("at most %1 elements").arg(kActivationsMax));
            break;
        }
        list.push_back(readActivationEntry(entry));
        in.absorb(entry);
    }
    return in.finish(std::move(list));
}

Result<std::vector<product::TrustedCertificate>> decodeTrusted(const QJsonObject& object)
{
    JsonReader in(object);
    std::vector<product::TrustedCertificate> list;
    for (JsonReader& entry : in.objects("items")) {
        const QByteArray pem = entry.string("certificate").toLatin1();
        const auto read = certificate::readBundle(pem).certificates;
        if (read.size() != 1) {
            entry.reject("certificate", Text::tr("one certificate in PEM format"));
        }
        in.absorb(entry);
        if (in.error() || list.size() == kActivationsMax) {
            break;
        }
        list.push_back({net::fingerprintText(read[0].sha256), read[0].name, read[0].notAfter, pem});
    }
    return in.finish(std::move(list));
}

Async<std::vector<product::Activation>> ProductsApi::activations(NodeId node, std::stop_token stop)
{
    using List = std::vector<product::Activation>;
    const auto client = m_nodes->findWithCandidates(node);
    if (!client) {
        return ready<List>(fail(client.error()));
    }
    const QString path = QStringLiteral("/products?limit=%1").arg(kActivationsMax);
    return andThen((*client)->getJson(path, std::move(stop)),
                   [label = (*client)->label()](const QJsonObject& object) -> Result<List> {
                       auto list = decodeActivations(object);
                       return list ? std::move(list) : fail(list.error().withContext(label));
                   });
}

Async<QByteArray> ProductsApi::activationContent(NodeId node, QString file, std::stop_token stop)
{
    const auto client = m_nodes->findWithCandidates(node);
    if (!client) {
        return ready<QByteArray>(fail(client.error()));
    }
    auto request =
        (*client)->request("GET", QStringLiteral("/products/%1/content").arg(encoded(file)));
    request.limits.bodyBytesMax = product::kActivationBytesMax;
    return andThen(
        (*client)->send(std::move(request), std::move(stop)),
        [](const net::HttpResponse& response) -> Result<QByteArray> { return response.body; });
}

Async<OperationStatus> ProductsApi::activate(NodeId node,
                                             std::vector<product::ActivationFile> files,
                                             IdempotencyKey key, std::stop_token stop)
{
    const auto client = m_nodes->findWithCandidates(node);
    if (!client) {
        return ready<OperationStatus>(fail(client.error()));
    }
    QJsonArray list;
    for (const product::ActivationFile& file : files) {
        list.append(
            QJsonObject{{QStringLiteral("name"), file.what.file},
                        {QStringLiteral("content"), QString::fromLatin1(file.content.toBase64())}});
    }
    auto request = (*client)->request("POST", QStringLiteral("/products"));
    request.body =
        QJsonDocument(QJsonObject{{QStringLiteral("files"), list}}).toJson(QJsonDocument::Compact);
    return accepted(*client, std::move(request), key, std::move(stop));
}

Async<OperationStatus> ProductsApi::deactivate(NodeId node, QString file, IdempotencyKey key,
                                               std::stop_token stop)
{
    const auto client = m_nodes->findWithCandidates(node);
    if (!client) {
        return ready<OperationStatus>(fail(client.error()));
    }
    return accepted(*client,
                    (*client)->request("DELETE", QStringLiteral("/products/") + encoded(file)), key,
                    std::move(stop));
}

Async<std::optional<std::vector<product::TrustedCertificate>>>
ProductsApi::trusted(NodeId node, std::stop_token stop)
{
    using List = std::optional<std::vector<product::TrustedCertificate>>;
    const auto client = m_nodes->find(node);
    if (!client) {
        return ready<List>(fail(client.error()));
    }
    const QString path = kTrusted + QStringLiteral("?limit=%1").arg(kActivationsMax);
    return andThen((*client)->getJson(path, std::move(stop)),
                   [label = (*client)->label()](const QJsonObject& object) -> Result<List> {
                       return decodeTrusted(object).map_error(
                           [&label](const Error& error) { return error.withContext(label); });
                   });
}

Async<bool> ProductsApi::trust(NodeId node, std::vector<product::TrustedCertificate> more,
                               IdempotencyKey key, std::stop_token stop)
{
    const auto client = m_nodes->find(node);
    if (!client) {
        return ready<bool>(fail(client.error()));
    }
    QJsonArray list;
    for (const product::TrustedCertificate& each : more) {
        list.append(QString::fromLatin1(each.pem));
    }
    auto request = (*client)->request("POST", kTrusted);
    request.idempotencyKey = key.value;
    request.body = QJsonDocument(QJsonObject{{QStringLiteral("certificates"), list}})
                       .toJson(QJsonDocument::Compact);
    return andThen((*client)->sendJson(std::move(request), std::move(stop)),
                   [](const QJsonObject&) -> Result<bool> { return true; });
}

} // namespace quorate::platform::nodeadmin
