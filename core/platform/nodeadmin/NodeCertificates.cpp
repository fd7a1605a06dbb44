// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/nodeadmin/NodeCertificates.h"

#include "core/base/SecretText.h"

#include <QUuid>

#include <algorithm>

namespace quorate::platform::nodeadmin {
namespace {

const QString kPath = QStringLiteral("/certificates/cluster");

CertificateSite userSite(const QString& name, const QUrl& address)
{
    CertificateSite site;
    site.endpoint = {name, address.port(443), net::Opening::None};
    site.address = address.host();
    site.place.role = Text::tr("cluster certificate");
    site.place.isShared = true;
    return site;
}

[[nodiscard]] Result<CertificatePair> pairFrom(const net::HttpResponse& response)
{
    return net::jsonBody(response).and_then(decodeClusterCertificate);
}

/// {"certificate": …, "privateKey": …, "replaces": …}, or only "replaces" without a key. The result
/// contains the key: wipe it.
QByteArray bodyOf(const CertificateExchange& exchange)
{
    QByteArray body;
    const qsizetype keySize = exchange.keyPem ? exchange.keyPem->reveal().size() : 0;
    body.reserve(6 * (exchange.chainPem.size() + keySize) + 200); // must not reallocate
    body += "{\"replaces\":";
    appendJsonText(body, exchange.version.toUtf8());
    if (exchange.keyPem) {
        body += ",\"certificate\":";
        appendJsonText(body, exchange.chainPem);
        body += ",\"privateKey\":";
        appendJsonText(body, exchange.keyPem->reveal());
    }
    body += '}';
    return body;
}

Error explained(Error error)
{
    if (error.code == QLatin1String("certificate-changed")) {
        error.code = QStringLiteral("pair-changed");
        error.cure = Text::tr("Refresh to see the current certificate, then start again");
    }
    return error;
}

/// Sends to a single reachable node. Another node could not know whether it was already applied.
[[nodiscard]] Async<CertificatePair> sendPair(const std::shared_ptr<Nodes>& nodes,
                                              const QByteArray& method, const QString& path,
                                              const CertificateExchange& exchange,
                                              const QString& key, const std::stop_token& stop)
{
    const Resolver<CertificatePair> out;
    quorate::detail::onAnswer<NodeClientPtr>(
        nodes->firstAnswering(stop), [=](const Result<NodeClientPtr>& node) {
            if (!node) {
                out.resolve(fail(node.error()));
                return;
            }
            net::HttpRequest request = (*node)->request(method, path);
            request.body = bodyOf(exchange);
            request.idempotencyKey = key;
            quorate::detail::onAnswer<net::HttpResponse>(
                (*node)->send(request, stop),
                [out, body = request.body](const Result<net::HttpResponse>& answer) mutable {
                    wipeBytes(body);
                    out.resolve(answer ? pairFrom(*answer) : fail(explained(answer.error())));
                });
        });
    return out.future();
}

} // namespace

Result<CertificatePair> decodeClusterCertificate(const QJsonObject& object)
{
    JsonReader in(object);
    CertificatePair pair{.id = QStringLiteral("cluster")};
    pair.isDefault = true;
    const QString name = in.string("dnsName");
    const bool isBalanced = in.boolean("loadBalancer");
    pair.version = in.string("sha256");
    pair.chainPem = in.string("certificate").toLatin1();
    pair.formerSha256 =
        QByteArray::fromHex(in.optionalString("formerSha256").value_or(QString()).toLatin1());
    pair.keepsFormer = !pair.formerSha256.isEmpty();
    pair.names.push_back(
        {.name = name, .who = Text::tr("all users of the cluster"), .inCommonName = true});
    for (JsonReader& endpoint : in.objects("endpoints")) {
        const QString own = endpoint.string("name");
        const QUrl address(QStringLiteral("https://") + endpoint.string("address"));
        if (!address.isValid() || address.host().isEmpty()) {
            endpoint.reject("address", QStringLiteral("host:port"));
        }
        if (pair.sites.empty()) {
            pair.sites.push_back(userSite(name, address));
        }
        pair.sites.push_back(userSite(own, address));
        pair.names.push_back(
            {.name = own,
             .who = Text::tr("users who open %1 directly").arg(endpoint.string("node")),
             .isRequired = !isBalanced});
        in.absorb(endpoint);
    }
    return in.finish(std::move(pair));
}

Async<std::vector<CertificatePair>> NodeCertificates::certificatePairs(std::stop_token stop)
{
    using Pairs = std::vector<CertificatePair>;
    const Resolver<Pairs> out;
    quorate::detail::onAnswer<net::HttpResponse>(
        m_nodes->askAny([stop](const NodeClientPtr& node) {
            return node->send(node->request("GET", kPath), stop);
        }),
        [out](const Result<net::HttpResponse>& answer) {
            out.resolve(answer.and_then(pairFrom).map(
                [](CertificatePair pair) { return Pairs{std::move(pair)}; }));
        });
    return out.future();
}

Async<std::vector<CertificateSite>> NodeCertificates::certificateSites(std::stop_token stop)
{
    return andThen(certificatePairs(std::move(stop)),
                   [nodes = m_nodes](const std::vector<CertificatePair>& pairs)
                       -> Result<std::vector<CertificateSite>> {
                       std::vector<CertificateSite> sites;
                       for (const CertificatePair& pair : pairs) {
                           sites.insert(sites.end(), pair.sites.begin(), pair.sites.end());
                       }
                       for (const NodeClientPtr& node : nodes->all()) {
                           if (nodes->isRemoved(node)) {
                               continue;
                           }
                           const QUrl address = node->url({});
                           CertificateSite site;
                           site.endpoint = {address.host(), address.port(443), net::Opening::None};
                           site.place.role = Text::tr("node");
                           sites.push_back(std::move(site));
                       }
                       return sites;
                   });
}

Async<std::shared_ptr<const Secret>> NodeCertificates::readPair(QString, std::stop_token)
{
    return ready<std::shared_ptr<const Secret>>(nullptr);
}

Async<TextList> NodeCertificates::rehearseExchange(CertificateExchange exchange,
                                                   std::stop_token stop)
{
    return andThen(certificatePairs(stop), [nodes = m_nodes, exchange,
                                            stop](const std::vector<CertificatePair>& now) {
        const QString key = QUuid::createUuid().toString(QUuid::Id128);
        return andThen(
            sendPair(nodes, "POST", kPath + QStringLiteral("/check"), exchange, key, stop),
            [before = now.front().chainPem](const CertificatePair& after) -> Result<TextList> {
                return certificate::differences(before, after.chainPem);
            });
    });
}

Async<bool> NodeCertificates::exchange(CertificateExchange exchange, IdempotencyKey key,
                                       std::stop_token stop)
{
    const bool isBack = exchange.keyPem == nullptr;
    return andThen(sendPair(m_nodes, isBack ? "POST" : "PUT",
                            isBack ? kPath + QStringLiteral("/restore") : kPath, exchange,
                            key.value, stop),
                   [](const CertificatePair&) -> Result<bool> { return true; });
}

} // namespace quorate::platform::nodeadmin
