// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/net/HttpClient.h"
#include "core/platform/kubernetes/client/KubeStatus.h"
#include "core/platform/kubernetes/config/KubeCredentials.h"

#include <QJsonArray>
#include <QPointer>
#include <QUrlQuery>

#include <initializer_list>

namespace quorate::platform::kubernetes {

struct KubeRequest {
    QByteArray method = "GET";
    QString path; ///< "/api/v1/nodes/node-1", encoded; `kubePath` makes one
    QUrlQuery query;
    QByteArray body;
    QByteArray contentType = "application/json";
    QByteArray accept = "application/json";
    qint64 expectedBytes = 0;              ///< expected response size; see net::HttpRequest
    bool newConnection = false;            ///< do not reuse a pooled connection, which may be dead
    std::optional<net::HttpLimits> limits; ///< nullopt: the client's limits
    net::HttpSink sink;
    std::function<void(int status)> onHead; ///< called when the response headers arrive
};

/// A response with any status.
struct KubeAnswer {
    int status = 0;
    QByteArray body;
    QString endpoint;
    net::HttpHeaders headers;
    [[nodiscard]] bool isOk() const { return status / 100 == 2; }
    [[nodiscard]] Millis retryAfter() const; ///< from Retry-After, at most an hour; 0: none
};

struct KubeListOptions {
    QString labelSelector;
    QString fieldSelector;
    QString resourceVersion; ///< empty: a quorum read; "0": from this server's cache
    int pageSize = 500;      ///< client-go's default; 0: no paging
    QByteArray accept = "application/json";
    bool slim = false;                         ///< apply `withoutBulk` before parsing
    qint64 pageBytesMax = 256LL * 1024 * 1024; ///< 500 maximum-size objects (1.5 MB in etcd) would
                                               ///< be three times this; real pages are a tenth
    Millis pageLimit{60'000};                  ///< the API server's own request timeout
    int itemsMax = 200'000;                    ///< the largest supported cluster has 150,000 pods
};

/// Called for each page in order, on the client's thread. Returning an error fails the listing.
using KubePage = std::function<Result<void>(const QJsonObject& page)>;

struct KubeListEnd {
    QString resourceVersion; ///< to watch from
    int items = 0;
};

/// A client for one API server and one identity. Lives on one thread and never blocks. Errors carry
/// `label` as context; `kubeError` converts statuses to errors. After a 401 it refreshes the
/// credentials and retries once. A safe request that gets 429 or 503 with Retry-After is retried a
/// few times.
class KubeClient final : public QObject {
    Q_OBJECT
public:
    struct Options {
        QString label; ///< context for errors: the node's name
        QUrl server;
        net::TrustPolicy trust;
        QString tlsServerName;
        QUrl proxy; ///< http, https or socks5; empty: the system's proxy settings
        std::shared_ptr<KubeCredentials> credentials;
        std::shared_ptr<const Clock> clock;
        net::HttpLimits limits;
        int busyAttemptsMax = 5; ///< for a safe request that gets 429 or 503
        Millis busyPauseMax{10'000};
        QString otherServerName{}; ///< see net::HttpRoute::otherPeerName
    };
    explicit KubeClient(Options options, QObject* parent = nullptr);
    ~KubeClient() override;

    [[nodiscard]] const Options& options() const { return m_options; }

    /// Succeeds with any status, so the caller can read a refused eviction or a failing readyz.
    [[nodiscard]] Async<KubeAnswer> send(KubeRequest request, std::stop_token stop);
    /// 2xx with a JSON object, or an error.
    [[nodiscard]] Async<QJsonObject> sendJson(KubeRequest request, std::stop_token stop);

    [[nodiscard]] Async<QJsonObject> get(QString path, QUrlQuery query, std::stop_token stop);
    /// For KubeWatch: streams on a dedicated connection (all other requests share six).
    [[nodiscard]] Async<KubeAnswer> stream(KubeRequest request, std::stop_token stop);

    /// Converts a non-2xx response to an Error.
    [[nodiscard]] Error explained(const KubeAnswer& answer) const;

    void shutDown();

private:
    struct Lane;
    struct Attempt;
    using AttemptPtr = std::shared_ptr<Attempt>;
    [[nodiscard]] Async<KubeAnswer> sendOn(bool isStream, KubeRequest request,
                                           std::stop_token stop);
    void authorize(const AttemptPtr& attempt);
    void transmit(const AttemptPtr& attempt, const KubeCredential& credential);
    void answered(const AttemptPtr& attempt, const KubeCredential& used,
                  Result<net::HttpResponse> result);
    [[nodiscard]] Millis pauseOf(const Attempt& attempt, Millis asked) const;
    void later(const AttemptPtr& attempt, Millis pause);
    [[nodiscard]] std::shared_ptr<Lane> laneFor(const KubeCredential& credential, bool isStream);
    [[nodiscard]] net::HttpRequest httpRequest(const KubeRequest& request,
                                               const KubeCredential& credential) const;

    Options m_options;
    std::vector<std::shared_ptr<Lane>> m_lanes;
    std::vector<std::weak_ptr<Lane>> m_retired;
    QSslCertificate m_shown; ///< the client certificate of the latest credential
    bool m_closed = false;
};

/// "/api/v1/namespaces/a/pods/b" from its parts, each percent-encoded.
QString kubePath(std::initializer_list<QString> parts);
/// The Leases that kubelets renew as heartbeats, one per node.
QString kubeletLeasesPath();
/// The Endpoints object that names the API servers' addresses.
QString apiEndpointsPath();
/// resourceVersion=0: read from the server's cache, which needs no etcd quorum.
QUrlQuery anyVersion();
/// Asks readyz for its checks. Each of the two checks of etcd waits 2 s, so one is left out.
QUrlQuery readyzQuery();
/// Converts an http, https or socks5 URL. Validation error "proxy-unsupported" for other schemes.
[[nodiscard]] Result<QNetworkProxy> proxyFrom(const QUrl& url);

/// Reads all pages. Fails with "list-expired" if the continue token has expired (410). The caller
/// must then start over, because the pages delivered so far are not a consistent list.
[[nodiscard]] Async<KubeListEnd> listPages(KubeClient& client, QString path,
                                           KubeListOptions options, KubePage page,
                                           std::stop_token stop);

} // namespace quorate::platform::kubernetes
