// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/platform/kubernetes/act/KubeCertificates.h"

#include "core/platform/kubernetes/Discover.h"
#include "core/platform/kubernetes/act/TlsSecret.h"

#include <QPointer>

namespace quorate::platform::kubernetes {
namespace {

constexpr int kKubeletPort = 10250;
constexpr int kEtcdPort = 2379;
const QString kIngresses = QStringLiteral("/apis/networking.k8s.io/v1/ingresses");

CertificateSite siteOf(const QString& host, int port, const Text& role, bool isPublic)
{
    CertificateSite site;
    site.endpoint = {host, port, net::Opening::None};
    site.place.role = role;
    site.place.isPublic = isPublic;
    return site;
}

/// Kubelets and etcd are usually behind a firewall and have their own authorities.
CertificateSite innerSite(const QString& host, int port, const char* role)
{
    CertificateSite site = siteOf(host, port, QString::fromLatin1(role), false);
    site.mayBeShut = true;
    return site;
}

CertificateSite ingressSite(const QString& host, const IngressUse& use)
{
    CertificateSite site = siteOf(host, 443, Text::tr("ingress"), true);
    const auto found = use.addresses.find(host);
    site.address = found == use.addresses.end() ? QString() : found->second;
    site.mayBeShut = true;
    return site;
}

std::vector<CertificateSite> controlPlane(const KubernetesOptions& options)
{
    std::vector<CertificateSite> sites;
    for (const ClusterFileNode& node : options.nodes) {
        if (!isEtcdOnly(node.address)) {
            sites.push_back(
                siteOf(node.address.host(), node.address.port(443), Text::tr("API server"), true));
        }
        if (!isGateway(node.address) && node.id.value != kManagedNode) {
            sites.push_back(innerSite(node.address.host(), kEtcdPort, "etcd"));
        }
    }
    if (!namesANode(options) && options.server.isValid()) {
        sites.push_back(
            siteOf(options.server.host(), options.server.port(443), Text::tr("API server"), true));
    }
    return sites;
}

void addKubelets(const QJsonArray& nodes, std::vector<CertificateSite>& sites)
{
    for (const QJsonValue each : nodes) {
        const auto node = decodeNodeObject(each.toObject());
        if (node && !node->internalAddresses.isEmpty()) {
            sites.push_back(innerSite(node->internalAddresses.first(), kKubeletPort, "kubelet"));
        }
    }
}

void addOwn(const KubeCredential& credential, std::vector<CertificateSite>& sites)
{
    if (credential.identity.isEmpty()) {
        return;
    }
    CertificateSite site;
    site.place.role = Text::tr("client certificate");
    site.place.endpoint = QStringLiteral("kubeconfig");
    site.place.isPublic = false;
    for (const QSslCertificate& certificate : credential.identity.chain) {
        site.known += certificate.toDer();
    }
    sites.push_back(std::move(site));
}

QString secretPath(const QString& id)
{
    return QStringLiteral("/api/v1/namespaces")
           + kubePath({id.section(QLatin1Char('/'), 0, 0), QStringLiteral("secrets"),
                       id.section(QLatin1Char('/'), 1)});
}

Error explained(const KubeAnswer& answer)
{
    if (answer.status != 409) {
        return kubeError(statusFrom(answer), answer.endpoint);
    }
    return makeError(ErrorKind::Conflict, QStringLiteral("pair-changed"),
                     Text::tr("This secret has changed since Quorate read it"),
                     Text::tr("Review its current contents, then start again"));
}

[[nodiscard]] Result<TlsSecret> secretFrom(KubeAnswer answer)
{
    return answer.isOk() ? takeTlsSecret(answer.body) : fail(explained(answer));
}

CertificatePair pairOf(const Meta& meta, const std::map<QString, IngressUse>& uses)
{
    CertificatePair pair;
    pair.id = meta.nameSpace + QLatin1Char('/') + meta.name;
    pair.version = meta.resourceVersion;
    if (const auto found = uses.find(pair.id); found != uses.end()) {
        pair.usedBy = found->second.usedBy;
        for (const QString& host : found->second.hosts) {
            pair.names.push_back({.name = host, .who = Text::tr("users of %1").arg(host)});
            if (!host.startsWith(QLatin1Char('*'))) {
                pair.sites.push_back(ingressSite(host, found->second));
            }
        }
    }
    return pair;
}

} // namespace

std::map<QString, IngressUse> ingressUses(const QJsonArray& ingresses)
{
    std::map<QString, IngressUse> uses;
    for (const QJsonValue each : ingresses) {
        const QJsonObject ingress = each.toObject();
        const Meta meta = metaOf(ingress);
        const QJsonObject served =
            listOf(objectOf(objectOf(ingress, "status"), "loadBalancer"), "ingress")
                .at(0)
                .toObject();
        const QString address =
            textOf(served, "ip").isEmpty() ? textOf(served, "hostname") : textOf(served, "ip");
        for (const QJsonValue tls : listOf(objectOf(ingress, "spec"), "tls")) {
            const QString secret = textOf(tls.toObject(), "secretName");
            if (secret.isEmpty()) {
                continue; // the controller's own certificate
            }
            IngressUse& use = uses[meta.nameSpace + QLatin1Char('/') + secret];
            use.usedBy.append(QStringLiteral("ingress %1/%2").arg(meta.nameSpace, meta.name));
            for (const QJsonValue host : listOf(tls.toObject(), "hosts")) {
                if (!use.hosts.contains(host.toString())) {
                    use.hosts.append(host.toString());
                }
                if (!address.isEmpty()) {
                    use.addresses[host.toString()] = address;
                }
            }
        }
    }
    return uses;
}

KubeCertificates::KubeCertificates(Servers& servers, QObject* parent)
    : QObject(parent)
    , m_servers(servers)
{}

Async<std::vector<CertificateSite>> KubeCertificates::certificateSites(std::stop_token stop)
{
    using Sites = std::vector<CertificateSite>;
    const auto sites = std::make_shared<Sites>(controlPlane(m_servers.options()));
    // A user who may not list nodes or ingresses still sees the rest.
    const Resolver<Sites> out;
    std::vector<Async<QJsonArray>> lists;
    lists.push_back(m_servers.list(QStringLiteral("/api/v1/nodes"), {}, stop));
    lists.push_back(m_servers.list(kIngresses, {}, stop));
    const auto credential = m_servers.options().credentials->current(stop);
    all(std::move(lists))
        .then([out, sites, credential](const std::vector<Result<QJsonArray>>& answers) {
            const auto addGap = [&sites](const Text& what, const Error& error) {
                sites->push_back({.place = certificate::labelledPlace(what, error.message)});
            };
            if (answers[0]) {
                addKubelets(*answers[0], *sites);
            } else {
                addGap(Text::tr("kubelets"), answers[0].error());
            }
            if (!answers[1] && answers[1].error().kind != ErrorKind::NotFound) {
                addGap(Text::tr("ingresses"), answers[1].error());
            }
            for (const auto& [secret, use] : ingressUses(answers[1] ? *answers[1] : QJsonArray())) {
                for (const QString& host : use.hosts) {
                    if (!host.startsWith(QLatin1Char('*'))) {
                        sites->push_back(ingressSite(host, use));
                    }
                }
            }
            quorate::detail::onAnswer<KubeCredential>(
                credential, [out, sites](const Result<KubeCredential>& own) {
                    if (own) {
                        addOwn(*own, *sites);
                    }
                    out.resolve(std::move(*sites));
                });
        });
    return out.future();
}

Async<std::vector<CertificatePair>> KubeCertificates::certificatePairs(std::stop_token stop)
{
    using Pairs = std::vector<CertificatePair>;
    // Metadata only: reading a whole secret would also fetch its private key.
    const auto listed = m_servers.askAny(
        [stop](KubeClient& client) {
            KubeRequest request;
            request.path = QStringLiteral("/api/v1/secrets");
            request.query.addQueryItem(QStringLiteral("fieldSelector"),
                                       QStringLiteral("type=kubernetes.io/tls"));
            request.accept = "application/json;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io";
            return client.send(std::move(request), stop);
        },
        stop);
    const QPointer<KubeCertificates> self(this);
    return andThen(listed, [self, stop](const KubeAnswer& answer) -> Async<Pairs> {
        const auto list = answer.isOk() ? parseJsonObject(answer.body, kKubeJson)
                                        : Result<QJsonObject>(fail(explained(answer)));
        if (!list || !self) {
            return ready<Pairs>(fail(list ? cancelledError() : list.error()));
        }
        const Resolver<Pairs> out;
        quorate::detail::onAnswer<QJsonArray>(
            self->m_servers.list(kIngresses, {}, stop),
            [out, items = listOf(*list, "items")](const Result<QJsonArray>& ingresses) {
                const auto uses = ingressUses(ingresses ? *ingresses : QJsonArray());
                Pairs pairs;
                for (const QJsonValue item : items) {
                    pairs.push_back(pairOf(metaOf(item.toObject()), uses));
                }
                if (pairs.size() == 1) {
                    pairs.front().isDefault = true;
                }
                out.resolve(std::move(pairs));
            });
        return out.future();
    });
}

Async<std::shared_ptr<const Secret>> KubeCertificates::readPair(QString id, std::stop_token stop)
{
    using Pair = std::shared_ptr<const Secret>;
    return andThen(
        m_servers.get(secretPath(id), {}, std::move(stop)), [](KubeAnswer answer) -> Result<Pair> {
            return secretFrom(std::move(answer)).map([](const TlsSecret& secret) -> Pair {
                QByteArray pem;
                const QByteArray& key = secret.keyPem->reveal();
                pem.reserve(secret.chainPem.size() + key.size() + 1);
                pem += secret.chainPem;
                pem += '\n';
                pem += key;
                return std::make_shared<const Secret>(std::move(pem));
            });
        });
}

Async<KubeAnswer> KubeCertificates::patch(const CertificateExchange& exchange, bool isTrial,
                                          std::stop_token stop)
{
    KubeRequest request;
    request.method = "PATCH";
    request.path = secretPath(exchange.id);
    request.contentType = "application/merge-patch+json";
    request.body = exchangePatch(exchange);
    if (isTrial) {
        request.query.addQueryItem(QStringLiteral("dryRun"), QStringLiteral("All"));
    }
    const Resolver<KubeAnswer> out;
    quorate::detail::onAnswer<KubeAnswer>(
        m_servers.change(request, std::move(stop)),
        [out, body = request.body](Result<KubeAnswer> answer) mutable {
            wipeBytes(body); // this is the last reference
            out.resolve(std::move(answer));
        });
    return out.future();
}

Async<TextList> KubeCertificates::rehearseExchange(CertificateExchange exchange,
                                                   std::stop_token stop)
{
    const QPointer<KubeCertificates> self(this);
    return andThen(
        m_servers.get(secretPath(exchange.id), {}, stop),
        [self, exchange, stop](KubeAnswer present) -> Async<TextList> {
            const auto now = secretFrom(std::move(present));
            if (!now || !self) {
                return ready<TextList>(fail(now ? cancelledError() : now.error()));
            }
            return andThen(
                self->patch(exchange, true, stop),
                [exchange, lines = certificate::differences(now->chainPem, exchange.chainPem)](
                    KubeAnswer answer) -> Result<TextList> {
                    const auto tried = secretFrom(std::move(answer));
                    if (!tried) {
                        return fail(tried.error());
                    }
                    TextList all = lines;
                    if (tried->chainPem != exchange.chainPem) {
                        all.append(Text::tr("The cluster would modify the submitted certificate "
                                            "(admission webhook)"));
                    }
                    return all;
                });
        });
}

Async<bool> KubeCertificates::exchange(CertificateExchange exchange, IdempotencyKey key,
                                       std::stop_token stop)
{
    Q_UNUSED(key) // the resourceVersion ensures that it is applied only once
    return andThen(patch(exchange, false, std::move(stop)), [](KubeAnswer answer) -> Result<bool> {
        return secretFrom(std::move(answer)).map([](const TlsSecret&) { return true; });
    });
}

} // namespace quorate::platform::kubernetes
