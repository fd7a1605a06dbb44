// SPDX-License-Identifier: GPL-3.0-or-later
#include "core/net/Certificates.h"
#include "core/net/HttpClient.h"
#include "core/platform/kubernetes/Discover.h"
#include "core/platform/kubernetes/KubeconfigOpening.h"
#include "core/platform/kubernetes/config/EtcdSeal.h"
#include "core/platform/kubernetes/config/KubeSeal.h"

#include <QCryptographicHash>
#include <QTimer>

#include <map>

namespace quorate::platform::kubernetes {
namespace {

/// How long credentials are kept for the next caller; the user may be reading a prompt in between.
/// Our own choice.
constexpr Millis kSignInKept{60'000};
constexpr Millis kFetchMax{5000}; ///< connect timeout from docs/limits.md

[[nodiscard]] Result<SealedContext> contextOf(const std::shared_ptr<const Secret>& sealed)
{
    if (!sealed) {
        return fail(ErrorKind::Unauthorized, QStringLiteral("kubeconfig-needed"),
                    Text::tr("The credentials for this cluster are not stored on this computer"),
                    Text::tr("Reconnect the cluster with its kubeconfig"));
    }
    return openSealed(*sealed);
}

/// What all clusters of this platform share.
struct Shared {
    Surroundings around;
    /// Keyed by the SHA-256 of the access data. Connecting, the first observation and the cluster's
    /// service follow each other. They share one plug-in run, because each run may prompt the user.
    std::map<QByteArray, std::weak_ptr<KubeCredentials>> signedIn{};
};
using SharedPtr = std::shared_ptr<Shared>;

std::shared_ptr<KubeCredentials> credentialsOf(const SharedPtr& shared, const Secret& access,
                                               const SealedContext& sealed)
{
    auto& known =
        shared->signedIn[QCryptographicHash::hash(access.reveal(), QCryptographicHash::Sha256)];
    auto credentials = known.lock();
    if (!credentials) {
        KubeCredentials::Options options;
        options.user = sealed.context.identity;
        options.cluster = sealed.context.execCluster;
        options.approved = sealed.approved;
        options.clock = shared->around.clock;
        options.onSlow = shared->around.sayWaiting;
        credentials = std::make_shared<KubeCredentials>(std::move(options));
        known = credentials;
    }
    QTimer::singleShot(kSignInKept, shared->around.root, [credentials] {});
    return credentials;
}

KubernetesOptions optionsOf(const SharedPtr& shared, const SealedContext& sealed,
                            const PlatformRequest& request)
{
    KubernetesOptions options;
    options.server = sealed.context.server;
    options.nodes = request.file.nodes;
    options.trust = request.trust;
    options.tlsServerName = sealed.context.tlsServerName;
    options.proxy = sealed.context.proxy;
    options.credentials = credentialsOf(shared, *request.password, sealed);
    options.clock = shared->around.clock;
    options.leaseNamespace =
        request.leaseNamespace.isEmpty() ? sealed.context.nameSpace : request.leaseNamespace;
    if (request.etcd) {
        // ClusterLink::findEtcd has reported a secret that cannot be opened.
        if (auto etcd = openEtcd(*request.etcd)) {
            options.etcd = *std::move(etcd);
        }
    }
    return options;
}

std::unique_ptr<Platform> makePlatform(const SharedPtr& shared, const PlatformRequest& request)
{
    const auto sealed = contextOf(request.password);
    if (!sealed) {
        return nullptr; // every call then reports a missing password
    }
    return makeKubernetesPlatform(optionsOf(shared, *sealed, request));
}

/// The route to the server according to its kubeconfig; uses no credentials.
[[nodiscard]] Result<net::HttpRoute> routeOf(const ReachRequest& request)
{
    net::HttpRoute route;
    const auto sealed = contextOf(request.password);
    if (!sealed) {
        return route;
    }
    route.peerName = sealed->context.tlsServerName;
    route.otherPeerName = otherServerName(route.peerName, sealed->context.server, request.address);
    if (sealed->context.proxy.isEmpty()) {
        return route;
    }
    return proxyFrom(sealed->context.proxy).map([&route](const QNetworkProxy& proxy) {
        route.proxy = proxy;
        return route;
    });
}

/// Checks that the server responds and that its certificate is trusted. Any status counts.
Async<bool> reachServer(const SharedPtr& shared, const ReachRequest& request)
{
    if (isEtcdOnly(request.address)) { // etcd has its own authority, and takes no credentials
        return ready<bool>(true);
    }
    const auto route = routeOf(request);
    if (!route) {
        return ready<bool>(fail(route.error()));
    }
    auto* client =
        new net::HttpClient(request.trust, *route, shared->around.clock, shared->around.root);
    net::HttpRequest question;
    question.url = request.address;
    question.url.setPath(request.address.path() + QStringLiteral("/livez"));
    question.anyStatus = true;
    Resolver<bool> out;
    deliver(client->send(std::move(question), {}), client,
            [client, out](const Result<net::HttpResponse>& answer) {
                client->deleteLater();
                if (answer) {
                    out.resolve(true);
                } else {
                    out.resolve(fail(answer.error()));
                }
            });
    return out.future();
}

/// Discovers the control plane through the server named in the kubeconfig.
Async<ClusterFile> lookUp(const SharedPtr& shared, const PlatformRequest& request)
{
    const auto sealed = contextOf(request.password);
    if (!sealed) {
        return ready<ClusterFile>(fail(sealed.error()));
    }
    return andThen(discoverKubernetes(optionsOf(shared, *sealed, request), {}),
                   [file = request.file](const KubernetesCluster& found) mutable {
                       file.nodes = found.nodes;
                       return Result<ClusterFile>(file);
                   });
}

} // namespace

Registration registration(const Surroundings& around)
{
    const auto shared = std::make_shared<Shared>(Shared{.around = around});
    Registration out;
    describeAccess(out);
    out.make = [shared](const PlatformRequest& request) { return makePlatform(shared, request); };
    out.reach = [shared](const ReachRequest& request) { return reachServer(shared, request); };
    out.fetchCertificates = [](const ReachRequest& request) {
        const auto route = routeOf(request);
        return route ? net::fetchCertificates(request.address.host(), request.address.port(443), {},
                                              kFetchMax, *route)
                     : ready<QList<QSslCertificate>>(fail(route.error()));
    };
    out.lookUp = [shared](const PlatformRequest& request) { return lookUp(shared, request); };
    return out;
}

} // namespace quorate::platform::kubernetes
